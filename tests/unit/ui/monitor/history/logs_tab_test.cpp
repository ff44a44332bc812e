#include "ui/monitor/history/logs_tab.h"

#include "tests/support/fake_transport.h"
#include "tests/support/journal_entry.h"
#include "tests/support/ui/samples.h"
#include "ui/monitor/trouble_line.h"
#include "ui/widgets/viewers/log_view.h"

#include <gtest/gtest.h>

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

namespace howdah::test::logs_tab_test {
namespace {

class Logs : public testing::Test {
protected:
    void open(const QString &host)
    {
        Project project = sampleProject();
        project.hosts.resize(2);
        workspace_.monitor.replay(project, {});
        for (const auto &one : {pg1_, pg2_})
            one->expect({.contains = "--follow", .delay = std::chrono::minutes(5), .repeats = true});
        tab_ = std::make_unique<ui::LogsTab>(workspace_, host);
    }
    [[nodiscard]] bool shows(const QString &messages) const
    {
        return waitUntil([&] {
            const ui::LogBuffer &lines = tab_->findChild<ui::LogView *>()->buffer();
            QString all;
            for (qint64 line = lines.firstLine(); line < lines.endLine(); ++line)
                all += lines.text(line).section("]: ", 1);
            return all == messages;
        });
    }
    [[nodiscard]] QString trouble() const { return tab_->findChild<ui::TroubleLine *>()->text(); }

    std::shared_ptr<FakeHost> pg1_ = std::make_shared<FakeHost>("pg1", FakeHost::Order::Any);
    std::shared_ptr<FakeHost> pg2_ = std::make_shared<FakeHost>("pg2", FakeHost::Order::Any);
    ui::Workspace workspace_{{{}, {}, fakeTransportFactory({pg1_, pg2_}), noAccess().secrets}};
    std::unique_ptr<ui::LogsTab> tab_;
};

TEST_F(Logs, OfAllHostsAreOneAndAnotherChoiceBeginsAnew)
{
    pg1_->expect({.contains = "--reverse", .out = logged(30, "c") + logged(10, "a")});
    pg2_->expect({.contains = "--reverse", .out = logged(40, "d") + logged(20, "b"), .repeats = true});
    open({});
    tab_->read();
    ASSERT_TRUE(shows("abcd"));
    tab_->findChild<QComboBox *>()->setCurrentText("pg2");
    EXPECT_TRUE(shows("bd"));
}

TEST_F(Logs, AnIncidentIsShownFromItsStart)
{
    QByteArray journal;
    for (int second = 300; second > 0; --second)
        journal += logged(second, second == 100 ? QStringLiteral("failure") : QString(second % 26 + 1, u'x'));
    pg1_->expect({.contains = "--reverse", .out = journal, .repeats = true});
    open("pg1");
    tab_->resize(800, 400);
    tab_->show();
    tab_->showHost("pg1", QDateTime::fromSecsSinceEpoch(301), QDateTime::fromSecsSinceEpoch(100));
    tab_->read();
    EXPECT_TRUE(waitUntil([&] { return tab_->findChild<ui::LogView *>()->visibleText().contains("failure"); }));
}

TEST_F(Logs, AnErrorKeepsItsDetailAndStatement)
{
    pg1_->expect({.contains = "--reverse",
                  .out = logged(40, "LOG:  d") + logged(30, "STATEMENT:  c") + logged(20, "DETAIL:  b")
                         + logged(10, "ERROR:  a")});
    open("pg1");
    tab_->read();
    ASSERT_TRUE(shows("ERROR:  aDETAIL:  bSTATEMENT:  cLOG:  d"));
    const ui::LogBuffer &lines = tab_->findChild<ui::LogView *>()->buffer();
    EXPECT_EQ(lines.level(lines.endLine() - 2), ui::LineLevel::Error);
    EXPECT_EQ(lines.level(lines.endLine() - 1), ui::LineLevel::Normal);
}

TEST_F(Logs, NameTheHostThatIsMissing)
{
    pg1_->expect({.contains = "--reverse", .out = logged(10, "a")});
    pg2_->expect({.contains = "--reverse", .err = "No journal files were opened", .status = 1});
    open({});
    tab_->read();
    EXPECT_TRUE(shows("a"));
    EXPECT_TRUE(waitUntil([&] { return trouble().contains("pg2") && trouble().contains("No journal files"); }));
}

TEST_F(Logs, GoBackInTime)
{
    pg1_->expect({.contains = "--until=@20.", .out = logged(10, "a")});
    pg1_->expect({.contains = "--until=@1777644300.", .out = logged(15, "b")});
    open("pg1");
    tab_->showNews({{{20'000, 0, "the first that was read", true}}, {}, {}});
    tab_->findChild<QPushButton *>()->click();
    ASSERT_TRUE(shows("a"));
    auto *moment = tab_->findChild<QLineEdit *>();
    moment->setText("teatime");
    QTest::keyClick(moment, Qt::Key_Return);
    EXPECT_TRUE(trouble().contains("teatime"));
    moment->setText("2026-05-01 14:05 UTC");
    QTest::keyClick(moment, Qt::Key_Return);
    EXPECT_TRUE(shows("b"));
}

} // namespace
} // namespace howdah::test::logs_tab_test
