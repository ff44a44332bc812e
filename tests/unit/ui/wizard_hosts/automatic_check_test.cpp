#include "ui/wizard/hosts/automatic_check.h"

#include "tests/unit/ui/wizard_hosts/situations.h"
#include "ui/wizard/hosts/host_table.h"
#include "ui/wizard/hosts/hosts_page.h"

#include <gtest/gtest.h>

#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>

#include <mutex>

namespace howdah::test {
namespace {

using namespace ui;

/// Every host refuses the login, and the attempts are recorded.
struct AutomaticCheckTest : testing::Test {
    std::mutex mutex;
    QStringList attempts;
    Workspace workspace{recordingAccess()};
    std::unique_ptr<HostsPage> page;
    QSignalSpy finished{&workspace.check, &HostCheck::finished};

    AutomaticCheckTest()
    {
        furnish(workspace, sampleProject());
        page = std::make_unique<HostsPage>(workspace);
        page->show();
        page->activateWindow();
        static_cast<void>(QTest::qWaitForWindowActive(page.get()));
    }
    Access recordingAccess()
    {
        Access access = noAccess();
        access.connect = [this](const HostAddress &host,
                                const std::stop_token &) -> Result<std::unique_ptr<Transport>> {
            const std::scoped_lock lock(mutex);
            attempts << host.name;
            return fail(ErrorKind::Auth, "refused");
        };
        return access;
    }
    /// The hosts that the next check contacts.
    QStringList awaitCheck()
    {
        EXPECT_TRUE(waitUntil([this] { return !finished.isEmpty(); }));
        finished.clear();
        const std::scoped_lock lock(mutex);
        attempts.sort();
        return std::exchange(attempts, {});
    }
    [[nodiscard]] bool isScheduled() const { return page->findChild<AutomaticCheck *>()->isScheduled(); }
    void edit(const std::function<void(Project &)> &change) { workspace.document.edit("x", {}, change); }
};

TEST_F(AutomaticCheckTest, ContactsNoHostBeforeTheFirstCheck)
{
    edit([](Project &project) { project.ssh.user = "admin"; });
    EXPECT_FALSE(isScheduled());
}

TEST_F(AutomaticCheckTest, EnterInTheLastAddressStartsOnlyTheFirstCheck)
{
    const Project complete = workspace.document.project();
    edit([](Project &project) { project.hosts[1].address.clear(); });
    Q_EMIT page->findChild<HostTable *>()->lastAddressEntered();
    EXPECT_FALSE(workspace.check.isRunning());
    edit([&](Project &project) { project = complete; });
    Q_EMIT page->findChild<HostTable *>()->lastAddressEntered();
    EXPECT_EQ(awaitCheck().size(), 4);
    Q_EMIT page->findChild<HostTable *>()->lastAddressEntered();
    EXPECT_FALSE(workspace.check.isRunning()) << "a refused login is not repeated";
}

TEST_F(AutomaticCheckTest, RetriesOnlyTheLoginThatWasCorrected)
{
    page->toggleCheck();
    ASSERT_EQ(awaitCheck().size(), 4);
    edit([](Project &project) { project.hosts[1].ssh.key = "~/.ssh/other"; });
    EXPECT_FALSE(workspace.knowledge.answer("pg2").error) << "the error belongs to the old key";
    EXPECT_EQ(awaitCheck(), QStringList{"pg2"});
    EXPECT_TRUE(workspace.knowledge.answer("pg1").error);
    EXPECT_FALSE(isScheduled());
    edit([](Project &project) { project.postgres.port = 5433; });
    EXPECT_FALSE(isScheduled());
}

TEST_F(AutomaticCheckTest, WaitsUntilTheFieldIsFinished)
{
    page->toggleCheck();
    ASSERT_EQ(awaitCheck().size(), 4);
    auto *user = page->findChild<QLineEdit *>("ssh.user");
    user->setFocus();
    QTest::keyClicks(user, "adm");
    const QSignalSpy due(page->findChild<AutomaticCheck *>()->findChild<QTimer *>(), &QTimer::timeout);
    ASSERT_TRUE(waitUntil([&] { return !due.isEmpty(); }));
    EXPECT_FALSE(workspace.check.isRunning());
    EXPECT_TRUE(finished.isEmpty());
    QTest::keyClick(user, Qt::Key_Return);
    EXPECT_EQ(awaitCheck().size(), 4);
    EXPECT_TRUE(user->hasFocus());
}

TEST_F(AutomaticCheckTest, ChoosingADiskClearsItsErrorAndKeepsTheOthers)
{
    page->toggleCheck();
    ASSERT_EQ(awaitCheck().size(), 4);
    const PreflightItem clock{"pg2", {}, "clock", Verdict::Problem, "skew", {}};
    workspace.knowledge.setChecked(workspace.document.project(),
                                   {{{"pg2", {}, "plan", Verdict::Problem, "pg2 has no block device", {}},
                                     {"pg2", {}, "disk", Verdict::Warning, "instance storage", {}},
                                     clock},
                                    {}});
    edit([](Project &project) { project.hosts[1].devices["/data1"] = "/dev/vdc"; });
    EXPECT_EQ(workspace.knowledge.items(), std::vector<PreflightItem>{clock});
    EXPECT_TRUE(isScheduled());
}

TEST_F(AutomaticCheckTest, AnotherWindowDoesNotFinishTheField)
{
    page->toggleCheck();
    ASSERT_EQ(awaitCheck().size(), 4);
    auto *user = page->findChild<QLineEdit *>("ssh.user");
    user->setFocus();
    QTest::keyClicks(user, "adm");
    QWidget other;
    other.show();
    other.activateWindow();
    ASSERT_TRUE(waitUntil([&] { return !user->hasFocus(); }));
    const QSignalSpy due(page->findChild<AutomaticCheck *>()->findChild<QTimer *>(), &QTimer::timeout);
    ASSERT_TRUE(waitUntil([&] { return !due.isEmpty(); }));
    EXPECT_FALSE(workspace.check.isRunning());
    EXPECT_TRUE(finished.isEmpty());
}

TEST_F(AutomaticCheckTest, ACorrectedAddressIsCheckedFromTheNextStep)
{
    QWidget wizard;
    page->setParent(&wizard);
    wizard.show();
    page->show();
    page->toggleCheck();
    EXPECT_EQ(awaitCheck().size(), 4);
    edit([](Project &project) { project.hosts[1].address = "pg2.example.net"; });
    page->hide();
    EXPECT_EQ(awaitCheck(), QStringList{"pg2"});
    page.reset();
}

} // namespace
} // namespace howdah::test
