#include "ui/monitor/restore/restore_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/moment_field.h"
#include "ui/monitor/operations/impact_box.h"
#include "ui/monitor/restore/restore_timeline.h"
#include "ui/monitor/restore/target_field.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/forms/fold.h"

#include <gtest/gtest.h>

#include <QButtonGroup>
#include <QCalendarWidget>
#include <QCheckBox>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace howdah::test {
namespace {

class RestoreDialogs : public testing::Test {
protected:
    RestoreDialogs()
    {
        sample_.giveRoom();
        workspace_->monitor.replay(sample_.project, sample_.samples());
        dialog_ = std::make_unique<ui::RestoreDialog>(*workspace_);
        dialog_->findChild<ui::Fold *>()->setChecked(true);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_->open();
        dialog_->replan();
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        const auto labels = dialog_->findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&](const QLabel *label) {
            return label->isVisibleTo(dialog_.get()) && label->text().contains(text);
        });
    }
    /// The one button that begins it.
    [[nodiscard]] bool canBegin() const
    {
        const auto buttons = dialog_->findChildren<QPushButton *>();
        return std::any_of(buttons.begin(), buttons.end(), [&](const QPushButton *button) {
            return button->text().remove('&') == QLatin1String("Restore") && button->isVisibleTo(dialog_.get())
                   && button->isEnabled();
        });
    }

    LiveSample sample_{sampleProject()};
    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    std::unique_ptr<ui::RestoreDialog> dialog_;
};

TEST_F(RestoreDialogs, ACopyComesFirstAndLosesNothing)
{
    EXPECT_TRUE(says("Duration"));
    EXPECT_TRUE(says("and verify the result"));
    EXPECT_FALSE(says("Stop Patroni"));
    EXPECT_TRUE(canBegin());
    EXPECT_FALSE(dialog_->findChild<QLineEdit *>("confirm")->isVisible());
}

TEST_F(RestoreDialogs, ATableNeedsANewNameButNoConfirmation)
{
    auto *table = dialog_->findChild<QLineEdit *>("extractTable");
    EXPECT_FALSE(table->isVisible());
    dialog_->choose(ui::RestoreDialog::Choice::Extract);
    table->setText("orders");
    EXPECT_FALSE(canBegin());
    dialog_->findChild<QLineEdit *>("extractDestination")->setText("orders_old");
    EXPECT_TRUE(says("into the running cluster as public.orders_old"));
    EXPECT_TRUE(canBegin());
    table->setText("a.b.c");
    EXPECT_TRUE(says("is not a table name"));
    EXPECT_FALSE(canBegin());
}

TEST_F(RestoreDialogs, OnlyATableIsRecoveredFromBeforeItsDrop)
{
    auto *target = dialog_->findChild<ui::TargetField *>();
    dialog_->choose(ui::RestoreDialog::Choice::Extract);
    EXPECT_EQ(target->kind(), TargetKind::BeforeDrop);
    dialog_->findChild<QLineEdit *>("extractDestination")->setText("orders");
    EXPECT_FALSE(canBegin());
    dialog_->findChild<QLineEdit *>("extractTable")->setText("orders");
    EXPECT_TRUE(canBegin());
    dialog_->choose(ui::RestoreDialog::Choice::Cluster);
    EXPECT_EQ(target->kind(), TargetKind::Time);
}

TEST_F(RestoreDialogs, ATargetThatWasChosenStaysForATable)
{
    auto *target = dialog_->findChild<ui::TargetField *>();
    target->setKind(TargetKind::Latest);
    dialog_->findChild<QButtonGroup *>()->button(static_cast<int>(ui::RestoreDialog::Choice::Extract))->click();
    EXPECT_EQ(target->kind(), TargetKind::Latest);
}

TEST_F(RestoreDialogs, TheWholeClusterWantsItsName)
{
    dialog_->choose(ui::RestoreDialog::Choice::Cluster);
    EXPECT_TRUE(says("Stop Patroni"));
    EXPECT_TRUE(says("All changes made to"));
    EXPECT_TRUE(dialog_->findChild<QLineEdit *>("confirm")->isVisible());
    EXPECT_FALSE(canBegin());
}

TEST_F(RestoreDialogs, WithoutRoomForACopyItSaysSo)
{
    sample_.host("pg2").mounts[1].available = 0;
    workspace_->monitor.replay(sample_.project, sample_.samples());
    dialog_->choose(ui::RestoreDialog::Choice::Cluster);
    EXPECT_TRUE(says("Not enough disk space for the restore"));
    EXPECT_FALSE(canBegin());
}

TEST_F(RestoreDialogs, InPlaceIsOfferedIfACopyDoesNotFit)
{
    for (const char *member : {"pg1", "pg2", "pg3"})
        sample_.host(member).mounts[1].available = qint64{10} << 30;
    workspace_->monitor.replay(sample_.project, sample_.samples());
    dialog_->replan();
    auto *inPlace = dialog_->findChild<QCheckBox *>("inPlace");
    EXPECT_FALSE(inPlace->isVisible());
    dialog_->choose(ui::RestoreDialog::Choice::Cluster);
    ASSERT_TRUE(inPlace->isVisible());
    inPlace->click();
    EXPECT_TRUE(inPlace->isVisible());
    EXPECT_TRUE(dialog_->findChild<QLineEdit *>("confirm")->isVisible());
}

TEST_F(RestoreDialogs, CorruptPagesAreOfferedOnlyIfABackupHasThem)
{
    auto *allow = dialog_->findChild<QCheckBox *>("allowBadPages");
    EXPECT_FALSE(allow->isVisible());
    sample_.corruptBackups();
    workspace_->monitor.replay(sample_.project, sample_.samples());
    dialog_->replan();
    EXPECT_FALSE(canBegin());
    ASSERT_TRUE(allow->isVisible());
    allow->click();
    EXPECT_TRUE(canBegin());
}

TEST_F(RestoreDialogs, AMomentWithoutABackupIsRefused)
{
    auto *moment = dialog_->findChild<ui::MomentField *>();
    moment->setMoment(moment->moment()->addDays(-30));
    EXPECT_TRUE(says("The oldest backup finished at"));
    EXPECT_FALSE(canBegin());
}

TEST_F(RestoreDialogs, WhatIsNoMomentRestoresNothing)
{
    auto *text = dialog_->findChild<ui::MomentField *>()->findChild<QLineEdit *>();
    const QString before = text->text();
    text->setText("five past two");
    EXPECT_TRUE(says("Enter a time such as"));
    EXPECT_FALSE(canBegin());
    text->setText(before);
    EXPECT_TRUE(canBegin());
}

TEST_F(RestoreDialogs, WhatIsNoMomentIsRed)
{
    const auto *field = dialog_->findChild<ui::MomentField *>();
    field->findChild<QLineEdit *>()->setText("five past two");
    const auto *reading = field->findChild<QLabel *>();
    EXPECT_EQ(reading->palette().color(reading->foregroundRole()),
              ui::tokensOf(field->palette()).of(ui::Tone::Problem).text);
}

TEST_F(RestoreDialogs, TheMomentThatWasTriedComesBackToTheMillisecond)
{
    auto *field = dialog_->findChild<ui::MomentField *>();
    const QDateTime tried = field->moment().value_or(QDateTime()).addMSecs(-331);
    field->setMoment(tried);
    EXPECT_EQ(field->moment(), tried);
}

TEST_F(RestoreDialogs, OnlyARestoreOfTheClusterHasTheRedBanner)
{
    EXPECT_FALSE(dialog_->findChild<ui::ImpactBox *>()->isRed());
    dialog_->choose(ui::RestoreDialog::Choice::Cluster);
    EXPECT_TRUE(dialog_->findChild<ui::ImpactBox *>()->isRed());
    EXPECT_TRUE(says("Space needed"));
    EXPECT_FALSE(dialog_->findChild<QCheckBox *>("inPlace")->isVisible());
}

TEST_F(RestoreDialogs, ATransactionIdIsValidatedAndCanBeExcluded)
{
    auto *field = dialog_->findChild<ui::TargetField *>();
    field->setKind(TargetKind::Xid);
    EXPECT_FALSE(canBegin());
    auto *text = field->findChild<QLineEdit *>(QString(), Qt::FindDirectChildrenOnly);
    text->setText("75x");
    EXPECT_TRUE(says("Invalid transaction ID"));
    text->setText("759");
    field->findChild<QCheckBox *>()->click();
    EXPECT_TRUE(says("The point just before transaction 759"));
    EXPECT_TRUE(canBegin());
    field->setKind(TargetKind::Latest);
    EXPECT_EQ(field->target().value_or(timeTarget({})), RecoveryTarget());
}

TEST_F(RestoreDialogs, TheTimelineZoomsAndSetsTheTarget)
{
    auto *timeline = dialog_->findChild<ui::RestoreTimeline *>();
    auto *field = dialog_->findChild<ui::TargetField *>();
    const auto press = [&](Qt::Key key) {
        QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier);
        QCoreApplication::sendEvent(timeline, &event);
    };
    const qint64 span = timeline->span();
    press(Qt::Key_Plus);
    EXPECT_LT(timeline->span(), span);
    const QDateTime before = field->time();
    press(Qt::Key_Left);
    EXPECT_EQ(field->time().secsTo(before), timeline->span() / 60);
    field->setKind(TargetKind::Backup);
    press(Qt::Key_Home);
    EXPECT_TRUE(says("The end of backup " + workspace_->monitor.status().backups.front().label));
}

TEST_F(RestoreDialogs, TheCalendarSetsTheDay)
{
    auto *field = dialog_->findChild<ui::TargetField *>();
    const QDate yesterday = field->time().toLocalTime().date().addDays(-1);
    field->findChild<QPushButton *>()->click();
    field->findChild<QCalendarWidget *>()->setSelectedDate(yesterday);
    EXPECT_EQ(field->time().toLocalTime().date(), yesterday);
}

} // namespace
} // namespace howdah::test
