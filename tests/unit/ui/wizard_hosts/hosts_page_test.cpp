#include "ui/wizard/hosts/hosts_page.h"

#include "tests/unit/ui/wizard_hosts/situations.h"
#include "ui/wizard/hosts/details/details_card.h"
#include "ui/wizard/hosts/findings_line.h"
#include "ui/wizard/hosts/host_edits.h"
#include "ui/wizard/hosts/host_table.h"
#include "ui/wizard/hosts/paste_hosts_dialog.h"
#include "ui/wizard/hosts/popover.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QToolButton>

namespace howdah::test {
namespace {

using namespace ui;

struct HostsPageTest : testing::Test {
    std::unique_ptr<Workspace> workspace = workspaceFor(sampleProject());
    std::unique_ptr<HostsPage> page = std::make_unique<HostsPage>(*workspace);
    HostTable *table = page->findChild<HostTable *>();
    QTableView *reach = page->findChild<QTableView *>("reach");

    HostsPageTest()
    {
        page->resize(1170, 620);
        page->show();
        page->activateWindow();
        static_cast<void>(QTest::qWaitForWindowActive(page.get()));
    }
    ~HostsPageTest() override
    {
        workspace->check.requestStop();
        workspace->interaction->refuseAll();
        static_cast<void>(waitUntil([&] { return !workspace->check.isRunning(); }));
    }
    template <typename T> [[nodiscard]] T *child(const char *name) const
    {
        return page->findChild<T *>(QLatin1String(name));
    }
    void click(const char *name) const { QTest::mouseClick(child<QPushButton>(name), Qt::LeftButton); }
    template <typename T = QWidget> [[nodiscard]] T *named(const QString &name) const
    {
        for (T *one : page->findChildren<T *>()) {
            if (one->accessibleName() == name)
                return one;
        }
        ADD_FAILURE() << "nothing is named " << name.toStdString();
        return nullptr;
    }
    [[nodiscard]] QLineEdit *option(const char *name) const
    {
        return page->findChild<Popover *>()->findChild<QLineEdit *>(QLatin1String(name));
    }
    void openOptions(const QString &host) const { named<QPushButton>("SSH and options of " + host)->click(); }
    void paste(const QString &text) const
    {
        QApplication::clipboard()->setText(text);
        table->focusAddress(0);
        QTest::keyClick(editor(), Qt::Key_V, Qt::ControlModifier);
    }
    [[nodiscard]] const Project &project() const { return workspace->document.project(); }
    [[nodiscard]] QLineEdit *editor() const { return qobject_cast<QLineEdit *>(QApplication::focusWidget()); }
    void undo() const { workspace->document.undoStack()->undo(); }
};

TEST_F(HostsPageTest, ANewClusterNeedsOnlyANameAUserAndFourAddresses)
{
    workspace->document.reset(suggestedProject(), {});
    page->setFocus();
    EXPECT_EQ(page->findChild<FindingsLine *>()->text(), "");
    EXPECT_TRUE(named("Status of lb1: No address yet")->isVisible());
    const auto type = [](const QString &text, Qt::Key then) {
        ASSERT_NE(QApplication::focusWidget(), nullptr);
        QTest::keyClicks(QApplication::focusWidget(), text);
        QTest::keyClick(QApplication::focusWidget(), then);
    };
    type("shop", Qt::Key_Tab);
    type("admin", Qt::Key_Tab);
    for (int skipped = 0; skipped < 4; ++skipped) // key file, Browse, port, jump host
        type({}, Qt::Key_Tab);
    type("10.1.0.11", Qt::Key_Return);
    type("10.1.0.12", Qt::Key_Tab);
    type("10.1.0.13", Qt::Key_Tab);
    type("10.1.0.20", Qt::Key_Return);
    EXPECT_TRUE(child<QPushButton>("check")->hasFocus());
    EXPECT_EQ(project().cluster, "shop");
    EXPECT_EQ(project().ssh.user, "admin");
    EXPECT_EQ(project().findHost("pg2")->address, "10.1.0.12");
    EXPECT_EQ(project().findHost("lb1")->address, "10.1.0.20");
    Project omitted; // a file with no optional key
    omitted.id = project().id;
    omitted.cluster = project().cluster;
    omitted.ssh = project().ssh;
    omitted.hosts = project().hosts;
    EXPECT_EQ(project(), omitted);
    workspace->document.edit(
        "Answer", {}, [](Project &answered) { answered.backup.isDeclined = answered.monitoring.isDeclined = true; });
    EXPECT_FALSE(workspace->document.hasProblems());
}

TEST_F(HostsPageTest, CheckGoesToAMissingAddressFirst)
{
    workspace->document.reset(suggestedProject(), {});
    table->focusAddress(0);
    QTest::keyClicks(editor(), "10.1.0.11");
    page->toggleCheck();
    EXPECT_EQ(project().hosts[0].address, "10.1.0.11");
    EXPECT_FALSE(workspace->check.isRunning());
    EXPECT_EQ(editor(), named("Address of pg2"));
}

TEST_F(HostsPageTest, AddHostAddsAReplicaAndAsksForItsAddress)
{
    click("add");
    ASSERT_EQ(project().hosts.size(), 5U);
    EXPECT_EQ(project().hosts[4].roles, std::set<Role>{Role::Postgres});
    ASSERT_EQ(editor(), named("Address of pg4"));
    QTest::keyClicks(editor(), "10.1.0.14");
    EXPECT_EQ(project().hosts[4].address, "") << "not while it is being typed";
    QTest::keyClick(editor(), Qt::Key_Return);
    EXPECT_EQ(project().hosts[4].address, "10.1.0.14");
}

TEST_F(HostsPageTest, RemovingARowKeepsWhatIsBeingTypedInAnother)
{
    table->focusAddress(3);
    QTest::keyClicks(editor(), "10.1.0.99");
    named<QToolButton>("Remove pg2")->click();
    ASSERT_EQ(project().hosts.size(), 3U);
    EXPECT_EQ(project().hosts[1].name, "pg3");
    EXPECT_EQ(named<QLineEdit>("Address of lb1")->text(), "10.1.0.99");
    undo();
    undo();
    EXPECT_EQ(project(), sampleProject());
}

TEST_F(HostsPageTest, ResultsDisturbNoTypingAndMoveNoControl)
{
    auto *name = named<QLineEdit>("Name of host 1");
    const QWidget *remove = named("Remove lb1");
    const QPoint place = remove->mapTo(page.get(), QPoint());
    name->setFocus();
    name->selectAll();
    QTest::keyClicks(name, "half");
    answerMixed(*workspace);
    workspace->document.edit("x", {}, [](Project &p) { p.hosts[1].roles.erase(Role::Etcd); });
    QTest::qWait(0);
    EXPECT_NE(page->findChild<FindingsLine *>()->text(), "");
    EXPECT_EQ(remove->mapTo(page.get(), QPoint()), place);
    EXPECT_EQ(editor(), name);
    EXPECT_EQ(name->text(), "half");
    QTest::keyClick(name, Qt::Key_Escape);
    QTest::keyClick(name, Qt::Key_Return);
    EXPECT_EQ(project().hosts[0].name, "pg1");
}

TEST_F(HostsPageTest, FourHostsAndTheirResultsNeedNoScrolling)
{
    answerMixed(*workspace);
    QTest::qWait(0);
    EXPECT_EQ(page->size(), QSize(1170, 620));
    EXPECT_EQ(table->verticalScrollBar()->maximum(), 0);
    EXPECT_EQ(reach->verticalScrollBar()->maximum(), 0);
}

TEST_F(HostsPageTest, PastesAListAtOnce)
{
    paste("pg4 192.0.2.14\nlb2 192.0.2.22\n");
    ASSERT_EQ(project().hosts.size(), 6U);
    EXPECT_EQ(project().hosts[5].roles, std::set<Role>{Role::Haproxy});
    undo();
    EXPECT_EQ(project(), sampleProject());
}

TEST_F(HostsPageTest, AListWithErrorsIsShownBeforeAnythingIsAdded)
{
    paste("pg4 192.0.2.14\npg5 not/one\n");
    auto *dialog = page->findChild<PasteHostsDialog *>();
    ASSERT_NE(dialog, nullptr);
    const auto *preview = dialog->findChild<QListWidget *>();
    ASSERT_EQ(preview->count(), 2);
    EXPECT_TRUE(preview->item(0)->text().startsWith("Line 2:"));
    QTest::keyClick(dialog, Qt::Key_Escape);
    EXPECT_EQ(project(), sampleProject());
}

TEST_F(HostsPageTest, ARoleIsOneClick)
{
    auto *etcd = named<QCheckBox>("etcd on lb1");
    ASSERT_TRUE(etcd->isVisible());
    etcd->click();
    EXPECT_TRUE(project().hosts[3].has(Role::Etcd));
    undo();
    EXPECT_FALSE(etcd->isChecked());
}

TEST_F(HostsPageTest, TheJumpHostUnfoldsWhenItIsSet)
{
    EXPECT_FALSE(child<QLineEdit>("ssh.jump_host")->isVisible());
    workspace->document.edit("x", {}, [](Project &p) { p.ssh.jumpHost = "bastion"; });
    EXPECT_TRUE(child<QLineEdit>("ssh.jump_host")->isVisible());
}

TEST_F(HostsPageTest, TheFirstLeaderIsChosenAmongDatabaseHosts)
{
    openOptions("pg2");
    auto *leader = child<QCheckBox>("leader");
    ASSERT_NE(leader, nullptr);
    leader->click();
    EXPECT_EQ(project().postgres.firstLeader, "pg2");
    EXPECT_FALSE(leader->isEnabled()) << "another host is chosen there";
    child<QCheckBox>("never")->click();
    EXPECT_TRUE(project().hosts[1].tags.noFailover);
    EXPECT_EQ(project().firstLeader()->name, "pg1");
    undo();
    EXPECT_FALSE(child<QCheckBox>("never")->isChecked());
}

TEST_F(HostsPageTest, SshOfOneHostIsTypedAndUndoneInOneStep)
{
    workspace->document.edit("x", {}, [](Project &p) { p.ssh.user = "admin"; });
    openOptions("pg2");
    QLineEdit *user = option("ssh.user");
    EXPECT_EQ(QApplication::focusWidget(), user);
    EXPECT_EQ(user->placeholderText(), "admin (default)");
    EXPECT_EQ(option("cluster_address")->placeholderText(), "10.1.0.12");
    QTest::keyClicks(user, "deploy");
    QTest::keyClicks(option("ssh.port"), "2222");
    EXPECT_EQ(project().hosts[1].ssh.user, "deploy");
    EXPECT_EQ(project().hosts[1].ssh.port, 2222);
    EXPECT_EQ(project().ssh.user, "admin");
    EXPECT_EQ(named<QPushButton>("SSH and options of pg2")->text(), "Custom…");
    undo();
    EXPECT_EQ(option("ssh.port")->text(), "");
    undo();
    EXPECT_EQ(user->text(), "");
}

TEST_F(HostsPageTest, AFormClosesWhenItsRowMayBeAnother)
{
    openOptions("pg2");
    ASSERT_NE(page->findChild<Popover *>(), nullptr);
    workspace->document.reset(twelveHosts(), {});
    EXPECT_FALSE(page->findChild<Popover *>()->isVisible());
}

TEST_F(HostsPageTest, CheckFillsInWhatComesAndTurnsBack)
{
    const QSignalSpy finished(&workspace->check, &HostCheck::finished);
    click("check");
    EXPECT_TRUE(workspace->check.isRunning());
    EXPECT_TRUE(child<QPushButton>("check")->text().contains("St"));
    ASSERT_TRUE(waitUntil([&] { return finished.count() == 1; }));
    EXPECT_TRUE(child<QPushButton>("check")->text().contains("Check"));
    EXPECT_TRUE(named("Status of pg1: Unreachable")->isVisible());
    EXPECT_TRUE(child<DetailsCard>("details")->details().items.front().text.contains("No response from pg1"));
}

TEST_F(HostsPageTest, ImportIsTheWindowsToDo)
{
    const QSignalSpy asked(page.get(), &HostsPage::importRequested);
    click("import");
    EXPECT_EQ(asked.count(), 1);
}

TEST_F(HostsPageTest, WithoutHostsThereIsNothingToCheck)
{
    workspace->document.reset(newProject(), {});
    EXPECT_FALSE(child<QPushButton>("check")->isEnabled());
    EXPECT_FALSE(reach->isVisible());
    page->toggleCheck();
    EXPECT_FALSE(workspace->check.isRunning());
}

TEST_F(HostsPageTest, DetailsFollowTheCellOrTheHost)
{
    answerMixed(*workspace);
    const auto *details = child<DetailsCard>("details");
    reach->setFocus();
    reach->setCurrentIndex(reach->model()->index(4, 0));
    QTest::keyClick(reach, Qt::Key_Right);
    EXPECT_EQ(details->details().title, "lb1 → pg2: 1 of 2 ports blocked");
    table->focusAddress(1);
    EXPECT_EQ(details->details().title, "pg2: 1 warning");
}

} // namespace
} // namespace howdah::test
