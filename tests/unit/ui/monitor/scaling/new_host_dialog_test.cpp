#include "ui/monitor/scaling/new_host_dialog.h"

#include "tests/support/fake_transport.h"
#include "tests/support/source_path.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene_checks.h"
#include "tests/unit/plan/plan_fixture.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/monitor/scenes.h"
#include "ui/document/questions/question_stack.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/operations/switchover_dialog.h"

#include <gtest/gtest.h>

#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>

namespace howdah::test::new_host_dialog_test {
namespace {

/// Monitor of a running cluster. The only host that can be reached is the new one at 10.1.0.14, whose key is unknown.
class NewHostDialogs : public testing::Test {
protected:
    NewHostDialogs()
    {
        QFile facts(sourcePath(QStringLiteral("/tests/cases/facts/hosts/debian12-fresh.out")));
        EXPECT_TRUE(facts.open(QIODevice::ReadOnly));
        fresh_->expect({.matches = [](const Command &command) { return command.label() == "collect host information"; },
                        .out = facts.readAll(),
                        .repeats = true});
        ui::Access access = noAccess();
        access.connect = [this](const HostAddress &host,
                                const std::stop_token &stop) -> Result<std::unique_ptr<Transport>> {
            if (host.address != "10.1.0.14")
                return fail(ErrorKind::Connect, QStringLiteral("No response from %1").arg(host.address));
            HostKeyQuestion question;
            question.host = host.name;
            if (!interaction_->acceptHostKey(question, stop))
                return fail(ErrorKind::HostKey, QStringLiteral("The key was not accepted"));
            return std::make_unique<FakeTransport>(fresh_);
        };
        workspace_ = std::make_unique<ui::Workspace>(access);
        interaction_ = workspace_->interaction;
    }

    void showMonitor(const LiveSample &sample)
    {
        furnish(*workspace_, sample.project);
        page_ = std::make_unique<ui::MonitorPage>(*workspace_);
        workspace_->monitor.replay(sample.project, sample.samples());
        page_->show();
        page_->actions().update();
    }
    void open(QAction *action)
    {
        action->trigger();
        dialog_ = page_->findChild<ui::NewHostDialog *>();
        ASSERT_TRUE(dialog_);
        ASSERT_TRUE(QTest::qWaitForWindowActive(dialog_.data()));
    }
    template <typename Widget> [[nodiscard]] Widget *named(const QString &name) const
    {
        const QList<Widget *> all = dialog_->findChildren<Widget *>();
        const auto found = std::ranges::find(all, name, &QWidget::accessibleName);
        return found == all.end() ? nullptr : *found;
    }
    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        for (QPushButton *found : dialog_->findChildren<QPushButton *>()) {
            if (found->isVisible() && found->text().remove('&') == text)
                return found;
        }
        return nullptr;
    }
    [[nodiscard]] bool shows(const QString &text) const
    {
        return std::ranges::any_of(dialog_->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    void check(const QString &address) const
    {
        auto *field = named<QLineEdit>("Address");
        field->setFocus();
        field->selectAll();
        QTest::keyClicks(field, address);
        QTest::keyClick(field, Qt::Key_Return);
    }
    [[nodiscard]] bool awaitQuestion() const
    {
        return waitUntil([this] { return dialog_->findChild<ui::QuestionStack *>()->isAsking(); });
    }
    void trustKey() const
    {
        ASSERT_TRUE(awaitQuestion());
        dialog_->findChild<QPushButton *>("trust")->click();
    }
    /// As after a check of a bare host.
    void showBareHost(const std::function<void(HostFacts &)> &change = {}) const
    {
        named<QLineEdit>("Address")->setText("10.1.0.14");
        ClusterFacts facts = bareFacts(project());
        facts.insert("pg4", bareHost(planHost("pg4", "10.1.0.14", {Role::Postgres})));
        if (change)
            change(facts["pg4"]);
        dialog_->showFacts(facts);
    }
    [[nodiscard]] const Project &project() const { return workspace_->document.project(); }

    std::shared_ptr<FakeHost> fresh_ = std::make_shared<FakeHost>("pg4", FakeHost::Order::Any);
    std::shared_ptr<ui::WindowInteraction> interaction_;
    std::unique_ptr<ui::Workspace> workspace_;
    std::unique_ptr<ui::MonitorPage> page_;
    QPointer<ui::NewHostDialog> dialog_;
};

TEST_F(NewHostDialogs, AReplicaIsCheckedAddedAsOneEditAndReviewed)
{
    showMonitor(LiveSample(plainProject()));
    const QSignalSpy review(&page_->actions(), &ui::MonitorActions::reviewRequested);
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().addReplica));
    EXPECT_EQ(named<QLineEdit>("Name")->text(), "pg4");
    EXPECT_TRUE(named<QLineEdit>("Address")->hasFocus());
    QPushButton *next = button("Review changes");
    EXPECT_FALSE(next->isEnabled());
    const QPoint place = next->pos();
    check("10.1.0.14");
    ASSERT_NO_FATAL_FAILURE(trustKey());
    ASSERT_TRUE(waitUntil([&] { return next->isEnabled(); }));
    EXPECT_EQ(next->pos(), place);
    EXPECT_EQ(project(), plainProject());
    QTest::keyClick(dialog_->focusWidget(), Qt::Key_Return);

    EXPECT_EQ(review.count(), 1);
    ASSERT_EQ(project().hosts.size(), 5U);
    EXPECT_EQ(project().hosts.back(), planHost("pg4", "10.1.0.14", {Role::Postgres}));
    EXPECT_NE(workspace_->knowledge.facts("pg4"), nullptr);
    EXPECT_EQ(workspace_->document.undoStack()->undoText(), "Add replica pg4");
    workspace_->document.undoStack()->undo();
    EXPECT_EQ(project(), plainProject());
}

TEST_F(NewHostDialogs, OnlyTheDialogShowsItsQuestion)
{
    const ui::QuestionStack behind(interaction_);
    showMonitor(LiveSample(plainProject()));
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().addReplica));
    check("10.1.0.14");
    ASSERT_TRUE(awaitQuestion());
    EXPECT_FALSE(behind.isAsking());
}

TEST_F(NewHostDialogs, CancelDuringAQuestionChangesNothing)
{
    showMonitor(LiveSample(plainProject()));
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().addReplica));
    check("10.1.0.14");
    ASSERT_TRUE(awaitQuestion());
    button("Cancel")->click();
    EXPECT_TRUE(waitUntil([&] { return dialog_.isNull(); }));
    EXPECT_TRUE(interaction_->questions().empty());
    EXPECT_EQ(workspace_->document.undoStack()->count(), 0);
}

TEST_F(NewHostDialogs, OnlyTheAddressThatWasCheckedIsAccepted)
{
    showMonitor(LiveSample(plainProject()));
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().addReplica));
    check("10.1.0.11");
    EXPECT_TRUE(shows("the same address"));
    check("10.1.0.14");
    ASSERT_TRUE(awaitQuestion());
    check("10.1.0.15"); // while the first check waits
    ASSERT_TRUE(waitUntil([&] { return shows("No response from 10.1.0.15"); }));
    check("10.1.0.14");
    ASSERT_TRUE(waitUntil([&] { return !interaction_->questions().empty(); }));
    interaction_->answer(interaction_->questions().front().id, true);
    ASSERT_TRUE(waitUntil([&] { return button("Review changes")->isEnabled(); }));
    QTest::keyClicks(named<QLineEdit>("Address"), "1");
    EXPECT_FALSE(button("Review changes")->isEnabled());
}

TEST_F(NewHostDialogs, OnlyABlankDiskIsOffered)
{
    showMonitor(LiveSample(fullProject()));
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().addReplica));
    showBareHost([](HostFacts &facts) { facts.devices.back().signature = "xfs"; });
    EXPECT_TRUE(shows("pg4 has too few blank disks for /data1"));
    EXPECT_FALSE(button("Review changes")->isEnabled());

    showBareHost([](HostFacts &facts) { facts.devices.back().size *= 2; });
    EXPECT_FALSE(button("Review changes")->isEnabled()) << "a disk of another size is not preselected";
    named<QComboBox>("Disk for /data1")->setCurrentIndex(1);
    EXPECT_TRUE(button("Review changes")->isEnabled());

    showBareHost();
    EXPECT_EQ(named<QComboBox>("Disk for /data1")->currentText(), "vdb, 100 GiB, blank: will be formatted");
    button("Review changes")->click();
    EXPECT_EQ(project().hosts.back().devices.value("/data1"), "/dev/disk/by-id/virtio-pg4-data");
    EXPECT_FALSE(workspace_->document.hasProblems());
}

TEST_F(NewHostDialogs, ALostHostIsReplacedAsSoonAsPatroniDropsIt)
{
    LiveSample sample(fullProject());
    sample.lose("pg2", "no route to host");
    showMonitor(sample);
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().replaceHost));
    EXPECT_EQ(named<QComboBox>("Host to replace")->currentText(), "pg2 (postgres, etcd, unreachable)");
    showBareHost();
    EXPECT_TRUE(shows("Patroni still lists pg2"));
    EXPECT_FALSE(button("Review changes")->isEnabled());

    sample.member("pg2") = {};
    workspace_->monitor.replay(sample.project, sample.samples());
    ASSERT_TRUE(waitUntil([&] { return button("Review changes")->isEnabled(); }));
    button("Review changes")->click();
    EXPECT_EQ(workspace_->document.undoStack()->undoText(), "Replace pg2 with pg4");
    EXPECT_EQ(project().hosts[1].roles, (std::set{Role::Postgres, Role::Etcd}));
    EXPECT_EQ(project().findHost("pg2"), nullptr);
}

TEST_F(NewHostDialogs, ARunningHostStaysInTheProjectUntilItIsRemoved)
{
    showMonitor(LiveSample(fullProject()));
    page_->select("pg2");
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().replaceHost));
    const QSignalSpy removals(&page_->actions(), &ui::MonitorActions::replacementRequested);
    showBareHost();
    button("Review changes")->click();
    ASSERT_EQ(removals.size(), 1);
    EXPECT_EQ(removals[0][0].toString(), "pg2");
    EXPECT_EQ(project().hosts[1].name, "pg2");
    EXPECT_EQ(project().hosts[2].name, "pg4");
    EXPECT_EQ(project().hosts[2].roles, std::set{Role::Postgres});
}

TEST_F(NewHostDialogs, ReplacingTheLeaderOffersASwitchover)
{
    showMonitor(LiveSample(fullProject()));
    page_->select("pg1");
    ASSERT_NO_FATAL_FAILURE(open(page_->actions().replaceHost));
    QPushButton *switchover = button("Switchover…");
    ASSERT_NE(switchover, nullptr);
    switchover->click();
    EXPECT_NE(page_->findChild<ui::SwitchoverDialog *>(), nullptr);
}

TEST_F(NewHostDialogs, BothAreDisabledWhenReadOnlyOrForAForeignCluster)
{
    LiveSample sample(fullProject());
    showMonitor(sample);
    const ui::MonitorActions &actions = page_->actions();
    EXPECT_TRUE(actions.addReplica->isEnabled() && actions.replaceHost->isEnabled());
    page_->setReadOnly(true);
    EXPECT_FALSE(actions.addReplica->isEnabled() || actions.replaceHost->isEnabled());
    page_->setReadOnly(false);
    sample.project.patroni.foreign.unit = "patroni.service";
    workspace_->monitor.replay(sample.project, sample.samples());
    page_->actions().update();
    EXPECT_FALSE(actions.addReplica->isEnabled() || actions.replaceHost->isEnabled());
}

TEST(ScalingScenes, NothingIsClipped)
{
    constexpr QSize sizes[] = {{920, 400}};
    EXPECT_EQ(checkScenes(scalingScenes(), sizes).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::new_host_dialog_test
