#include "ui/monitor/backups/restore_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/moment_field.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/forms/type_to_confirm.h"

#include <gtest/gtest.h>

#include <QCheckBox>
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
        dialog_ = std::make_unique<ui::RestoreDialog>(*workspace_, false);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_->open();
        dialog_->look();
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
    EXPECT_TRUE(says("and verify the result"));
    EXPECT_FALSE(says("Stop Patroni"));
    EXPECT_TRUE(canBegin());
    EXPECT_FALSE(dialog_->findChild<ui::TypeToConfirm *>()->isVisible());
}

TEST_F(RestoreDialogs, TheWholeClusterWantsItsName)
{
    dialog_->findChild<QCheckBox *>()->click();
    EXPECT_TRUE(says("Stop Patroni"));
    EXPECT_TRUE(says("all changes made to"));
    EXPECT_TRUE(dialog_->findChild<ui::TypeToConfirm *>()->isVisible());
    EXPECT_FALSE(canBegin());
}

TEST_F(RestoreDialogs, WithoutRoomForACopyItSaysSo)
{
    sample_.host("pg2").mounts[1].available = 0;
    workspace_->monitor.replay(sample_.project, sample_.samples());
    dialog_->findChild<QCheckBox *>()->click();
    EXPECT_TRUE(says("Not enough disk space for the restored data directory"));
    EXPECT_FALSE(canBegin());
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
    EXPECT_TRUE(says("after the last backup"));
}

} // namespace
} // namespace howdah::test
