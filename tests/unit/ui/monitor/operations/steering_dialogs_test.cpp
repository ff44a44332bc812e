// Dialogs by which a running cluster is steered: what they offer, and what they want before they do it.

#include "core/facts/member/requirements.h"
#include "core/project/availability/failover_preset.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "tests/unit/ui/monitor/scenes.h"
#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/inspector/files_window.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/operations/candidate_table.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/monitor/operations/drift_dialog.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/operations/pause_keeper.h"
#include "ui/monitor/operations/reinitialize_dialog.h"
#include "ui/monitor/operations/restart_dialog.h"
#include "ui/monitor/operations/service_dialog.h"
#include "ui/monitor/operations/switchover_dialog.h"
#include "ui/monitor/operations/when_field.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/viewers/code_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QTreeWidget>

#include <algorithm>

namespace howdah::test {
namespace {

QPushButton *buttonOf(const QWidget &widget, const QString &text)
{
    for (QPushButton *button : widget.findChildren<QPushButton *>()) {
        if (button->text().remove('&') == text)
            return button;
    }
    return nullptr;
}

TEST_F(Monitor, ThePromisedEndOfAPauseOutlivesItsWindow)
{
    ui::PauseKeeper first(*workspace_);
    first.resumeAfter(std::chrono::minutes(30));
    ui::PauseKeeper next(*workspace_);
    sample_.pause();
    show();
    EXPECT_EQ(next.resumesAt().toSecsSinceEpoch(), first.resumesAt().toSecsSinceEpoch());
    next.forget();
    ui::PauseKeeper third(*workspace_);
    show();
    EXPECT_FALSE(third.resumesAt().isValid()) << "somebody has resumed it, or let it be";
}

TEST_F(Monitor, APauseDoesNotEndByItselfWhileASecondMemberAcceptsWrites)
{
    sample_.pause();
    sample_.host("pg2").patroni =
        QJsonObject{{"state", "running"}, {"role", "primary"}, {"xlog", QJsonObject{{"location", 1}}}};
    show();
    ui::PauseKeeper keeper(*workspace_);
    QString told;
    QObject::connect(&keeper, &ui::PauseKeeper::resumed, [&](const QString &text) { told = text; });
    keeper.resumeNow();
    EXPECT_TRUE(told.contains("pg2")) << told.toStdString();
}

TEST_F(Monitor, ASwitchoverNeedsACandidateThatStaysFit)
{
    show();
    ui::SwitchoverDialog dialog(*workspace_);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    QPushButton *action = button(&dialog, "Switch over to pg2");
    ASSERT_NE(action, nullptr);
    EXPECT_TRUE(action->isEnabled());
    EXPECT_FALSE(action->isDefault()) << "Enter moves no leader";
    sample_.member("pg2").insert("state", "start failed");
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_FALSE(action->isEnabled());
    EXPECT_EQ(action->text().remove('&'), "Switch over to pg2"); // nothing is re-chosen silently
}

TEST_F(Monitor, ASwitchoverPreselectsACandidateWithoutCriticalDifferences)
{
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        sample_.host(name).settings.emplace();
        sample_.host(name).member =
            parseMemberFacts("begin\nrequirement\tyes\tlibrary\t$libdir/postgis-3\t\tdatabase app\ncomplete\n");
    }
    sample_.member("pg3").insert("role", "sync_standby");
    sample_.host("pg2").member->requirements[0].found.clear();
    show();
    ui::SwitchoverDialog dialog(*workspace_);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    EXPECT_NE(button(&dialog, "Switch over to pg3"), nullptr);
}

TEST_F(Monitor, AFailoverWantsATickAndTheNameTyped)
{
    sample_.noLeader();
    sample_.setLag("pg3", 780 * 1024);
    show();
    ui::FailoverDialog dialog(*workspace_, "pg3");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    QPushButton *action = button(&dialog, "Fail over to pg3");
    ASSERT_NE(action, nullptr);
    auto *field = dialog.findChild<QLineEdit *>("confirm");
    EXPECT_TRUE(field->text().isEmpty());
    QTest::keyClicks(field, "prod");
    EXPECT_FALSE(action->isEnabled());
    EXPECT_FALSE(dialog.findChild<QCheckBox *>()->isChecked());
    dialog.findChild<QCheckBox *>()->click();
    EXPECT_TRUE(action->isEnabled());
    bool named = false;
    for (const QLabel *label : dialog.findChildren<QLabel *>())
        named = named || label->text().contains("At least 78 KiB");
    EXPECT_TRUE(named) << "a tenth of it was not received; the rest it replays before it leads";
}

TEST_F(Monitor, AFailoverToAMemberThatHadEverythingNamesNoAmount)
{
    sample_.noLeader();
    show();
    ui::FailoverDialog dialog(*workspace_, "pg3");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    const QList<QLabel *> labels = dialog.findChildren<QLabel *>();
    EXPECT_TRUE(std::any_of(labels.begin(), labels.end(), [](const QLabel *label) {
        return label->text().contains("No data loss up to the last sample of pg1");
    }));
}

TEST_F(Monitor, AChangeOfTheConfigurationIsSeenBeforeItIsSent)
{
    show();
    EXPECT_TRUE(page_.actions().configure->isEnabled());
    ui::ConfigDialog dialog(*workspace_);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    const QList<QPlainTextEdit *> texts = dialog.findChildren<QPlainTextEdit *>();
    ASSERT_EQ(texts.size(), 2);
    QPlainTextEdit *editor = texts[0]->isReadOnly() ? texts[1] : texts[0];
    QPlainTextEdit *changes = texts[0]->isReadOnly() ? texts[0] : texts[1];
    QPushButton *apply = button(&dialog, "Apply");
    EXPECT_FALSE(apply->isEnabled());
    editor->setPlainText(editor->toPlainText().replace("ttl: 30", "ttl: 45"));
    EXPECT_TRUE(apply->isEnabled());
    EXPECT_TRUE(changes->toPlainText().contains("+ttl: 45"));
    editor->setPlainText("ttl: [");
    EXPECT_FALSE(apply->isEnabled());
    editor->setPlainText("ttl: 45\n");
    sample_.host("pg1").patroniConfig->insert("loop_wait", 5);
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_FALSE(apply->isEnabled()); // somebody else was faster
}

TEST_F(Monitor, WhatWillHappenIsNotClipped)
{
    sample_.giveRoom();
    show();
    for (const Operation &operation : {Operation{Restart{"pg3"}}, Operation{Reinitialize{"pg3"}}, Operation{Pause{}}}) {
        ui::OperationDialog dialog(*workspace_, operation, "Do it");
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&dialog));
        dialog.findChild<ui::Fold *>()->setChecked(true);
        settle();
        const auto *effects = dialog.findChild<ui::EffectList *>();
        ASSERT_NE(effects, nullptr);
        for (const QLabel *label : effects->findChildren<QLabel *>()) {
            EXPECT_TRUE(label->isVisible());
            EXPECT_GE(label->height(), label->heightForWidth(label->width())) << label->text().toStdString();
            EXPECT_GT(label->width(), dialog.width() * 3 / 4); // nothing stands beside it
        }
    }
}

TEST_F(Monitor, ACopyOverTheOldDataWantsTheNameOfTheMemberTyped)
{
    sample_.giveRoom();
    show();
    ui::ReinitializeDialog dialog(*workspace_, "pg3");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    QPushButton *action = button(&dialog, "Reinitialize");
    ASSERT_NE(action, nullptr);
    EXPECT_TRUE(action->isEnabled()) << "the old data are kept";
    dialog.findChild<QComboBox *>()->setCurrentIndex(1);
    action = button(&dialog, "Reinitialize");
    EXPECT_FALSE(action->isEnabled());
    auto *field = dialog.findChild<QLineEdit *>("confirm");
    QTest::keyClicks(field, sample_.project.cluster);
    EXPECT_FALSE(action->isEnabled()) << "that is the cluster's name";
    field->clear();
    QTest::keyClicks(field, "pg3");
    EXPECT_TRUE(action->isEnabled());
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_EQ(field->text(), "pg3") << "another look takes nothing away";
    EXPECT_TRUE(action->isEnabled());
    sample_.noLeader();
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_FALSE(action->isEnabled() && action->isVisible());
}

TEST_F(Monitor, SeveralMembersAreRestartedInTheirOrder)
{
    show();
    ui::RestartDialog dialog(*workspace_, "pg3");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    dialog.findChild<QComboBox *>()->setCurrentIndex(2);
    EXPECT_EQ(dialog.findChild<ui::WhenField *>()->isVisible(), false);
    const QList<QLabel *> labels = dialog.findChildren<QLabel *>();
    EXPECT_TRUE(std::any_of(labels.begin(), labels.end(), [](const QLabel *label) {
        return label->text() == QLatin1String("Restart order: pg2, pg3, pg1.");
    }));
}

TEST_F(Monitor, ARestartThatStopsTheReplicasNeedsAnExplicitChoice)
{
    const QJsonObject raised{{"max_connections", QJsonObject{{"old_value", "100"}, {"new_value", "200"}}}};
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        for (QJsonObject *answer : {&sample_.member(name), &*sample_.host(name).patroni}) {
            answer->insert("pending_restart", true);
            answer->insert("pending_restart_reason", raised);
        }
    }
    show();
    ui::RestartDialog dialog(*workspace_, "pg1");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    EXPECT_EQ(dialog.findChild<QComboBox *>()->currentIndex(), 2);
    EXPECT_TRUE(button(&dialog, "Restart")->isEnabled());
    dialog.findChild<QComboBox *>()->setCurrentIndex(0);
    EXPECT_FALSE(button(&dialog, "Restart")->isEnabled());
    dialog.findChildren<QCheckBox *>(Qt::FindDirectChildrenOnly).first()->click();
    EXPECT_TRUE(button(&dialog, "Restart")->isEnabled());
}

TEST_F(Monitor, ServicesOfAHostAreOfferedByItsRoles)
{
    show();
    page_.select("lb1");
    EXPECT_TRUE(page_.actions().services->isEnabled());
    ui::ServiceDialog balancer(*workspace_, "lb1");
    balancer.setAttribute(Qt::WA_DeleteOnClose, false);
    balancer.show();
    EXPECT_EQ(balancer.findChild<QComboBox *>()->count(), 2);
    EXPECT_FALSE(button(&balancer, "Stop")->isEnabled()) << "it is the last load balancer";
    balancer.findChild<QLineEdit *>("confirm")->setText(workspace_->monitor.project().cluster);
    EXPECT_TRUE(button(&balancer, "Stop")->isEnabled());
    EXPECT_FALSE(button(&balancer, "Stop")->isDefault()) << "it is the only one";
    ui::ServiceDialog member(*workspace_, "pg2");
    member.setAttribute(Qt::WA_DeleteOnClose, false);
    member.show();
    EXPECT_EQ(member.findChild<QComboBox *>()->count(), 3);
    for (QRadioButton *order : member.findChildren<QRadioButton *>()) {
        if (order->text().remove('&') == QLatin1String("Start"))
            order->click();
    }
    EXPECT_FALSE(button(&member, "Start")->isEnabled()) << "it runs";
}

TEST_F(Monitor, VerdictsOnCandidatesAreReadWhole)
{
    for (const Scene &scene : monitorDialogScenes()) {
        std::shared_ptr<void> keep;
        const std::unique_ptr<QWidget> dialog(scene.make(keep));
        const auto *table = dialog->findChild<ui::CandidateTable *>();
        if (table == nullptr)
            continue;
        dialog->show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(dialog.get()));
        const int last = table->model()->columnCount() - 1;
        EXPECT_GE(table->columnWidth(last), table->horizontalHeader()->sectionSizeHint(last))
            << scene.name.toStdString();
        for (int row = 0; row < table->model()->rowCount(); ++row)
            EXPECT_GE(table->columnWidth(last), table->sizeHintForIndex(table->model()->index(row, last)).width())
                << scene.name.toStdString() << ' ' << row;
        EXPECT_LE(table->horizontalHeader()->length(), table->viewport()->width()) << scene.name.toStdString();
        EXPECT_LE(table->geometry().right(), dialog->width()) << scene.name.toStdString();
    }
}

TEST_F(Monitor, EnterInTheFieldOfTheNamePressesNothing)
{
    show();
    ui::ReinitializeDialog dialog(*workspace_, "pg3");
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.open();
    dialog.findChild<QComboBox *>()->setCurrentIndex(1);
    auto *field = dialog.findChild<QLineEdit *>("confirm");
    field->setFocus();
    QTest::keyClicks(field, "pg");
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_TRUE(dialog.isVisible());
    QTest::keyClicks(field, "3");
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_TRUE(dialog.isVisible());
    EXPECT_FALSE(workspace_->isBusy());
}

TEST_F(Monitor, FilesOfAHostAreShownByName)
{
    show();
    ui::FilesWindow window(*workspace_, "pg1");
    window.setAttribute(Qt::WA_DeleteOnClose, false);
    window.show();
    window.setFiles(
        {{"/etc/patroni_prod.yml", "scope: prod\n", {}}, {"/etc/pgbackrest.conf", {}, "Permission denied"}});
    auto *text = window.findChild<ui::CodeView *>();
    EXPECT_TRUE(text->toPlainText().contains("scope: prod"));
    EXPECT_FALSE(text->spansOf(0).empty()) << "YAML has colours";
    window.findChild<QComboBox *>()->setCurrentIndex(1);
    EXPECT_TRUE(text->toPlainText().contains("Permission denied"));
    window.setFiles({{"/etc/pgbackrest.conf", "[global]\n", {}}});
    EXPECT_EQ(text->toPlainText().trimmed(), "[global]") << "the chosen file stays chosen";
}

TEST_F(Monitor, ActivityShowsBlockersFirstAndEndsOnlyWhatIsSelected)
{
    show();
    ui::ActivityTab window(*workspace_, "pg1", false);
    window.show();
    window.showActivity(sampleActivity());
    auto *sessions = window.findChild<QTreeWidget *>();
    ASSERT_EQ(sessions->topLevelItemCount(), 2);
    QTreeWidgetItem *blocker = sessions->topLevelItem(0);
    EXPECT_TRUE(blocker->text(0).startsWith("4711"));
    ASSERT_EQ(blocker->childCount(), 1);
    EXPECT_TRUE(blocker->child(0)->child(0)->text(0).startsWith("4730"));
    QPushButton *end = buttonOf(window, "Terminate session…");
    EXPECT_FALSE(end->isEnabled());
    sessions->setCurrentItem(blocker);
    EXPECT_TRUE(end->isEnabled());
    EXPECT_FALSE(buttonOf(window, "Cancel query…")->isEnabled()) << "it idles";
    window.showActivity(sampleActivity());
    EXPECT_TRUE(sessions->currentItem()->text(0).startsWith("4711")) << "the next look keeps the selection";
    end->click();
    auto *question = window.findChild<QMessageBox *>();
    ASSERT_NE(question, nullptr);
    EXPECT_EQ(question->defaultButton(), question->button(QMessageBox::Cancel));
    question->close();

    ui::ActivityTab readOnly(*workspace_, "pg1", true);
    readOnly.showActivity(sampleActivity());
    readOnly.findChild<QTreeWidget *>()->setCurrentItem(readOnly.findChild<QTreeWidget *>()->topLevelItem(0));
    EXPECT_FALSE(buttonOf(readOnly, "Terminate session…")->isEnabled());
}

TEST_F(Monitor, DriftCallsNoHostUnreadBeforeItHasTried)
{
    workspace_->document.edit("As it runs", {}, [](Project &project) {
        applyPreset(FailoverPreset::None, project.patroni);
        project.patroni.quorumCommit = QuorumCommit::Off;
    });
    show();
    const ui::DriftDialog dialog(*workspace_, false);
    const auto says = [&](const char *text) {
        const auto labels = dialog.findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(),
                           [&](const QLabel *label) { return label->text().contains(text); });
    };
    EXPECT_TRUE(says("Reading host resources"));
    EXPECT_TRUE(waitUntil([&] { return says("some hosts could not be read"); })); // the workspace reaches nobody
}

} // namespace
} // namespace howdah::test
