#include "core/project/availability/member_check_names.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/alerts/acknowledge_dialog.h"
#include "ui/monitor/alerts/news_bar.h"
#include "ui/monitor/history/events_tab.h"
#include "ui/monitor/history/logs_tab.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QTreeWidget>

namespace howdah::test::events_tab_test {
namespace {

TEST_F(Monitor, EventsCanBeFilteredCopiedAndOpenTheirLogs)
{
    show();
    button(page_.findChild<ui::NewsBar *>(), "Show events")->click();
    auto *tab = page_.findChild<ui::EventsTab *>();
    const auto *tree = tab->findChild<QTreeWidget *>();
    EXPECT_EQ(tree->topLevelItemCount(), 3) << "two failovers and a backup";
    tab->findChild<QLineEdit *>()->setText("PG1 became");
    ASSERT_EQ(tree->topLevelItemCount(), 1);
    button(tab, "Copy report")->click();
    EXPECT_TRUE(QApplication::clipboard()->text().contains(sample_.project.cluster));
    button(tab, "Logs of that moment")->click();
    const QDateTime promoted = workspace_->monitor.past().incidents().back().to;
    EXPECT_EQ(page_.findChild<ui::LogsTab *>()->findChild<QLineEdit *>()->text(),
              promoted.addSecs(10).toLocalTime().toString("yyyy-MM-dd HH:mm:ss"));
}

TEST_F(Monitor, OpensWithTheIncidentsSinceItWasLastOpen)
{
    show();
    auto *news = page_.findChild<ui::NewsBar *>();
    EXPECT_TRUE(news->isVisible());
    const QDateTime now = QDateTime::currentDateTimeUtc();
    workspace_->monitor.log().add({JournalEntry::Kind::Watched, now.addSecs(-7200), now.addSecs(-3600), {}, {}, {}});
    news->refresh(false);
    EXPECT_FALSE(news->isVisible());
}

TEST_F(Monitor, ALossThatAnEarlierMemberCheckReportsIsAcknowledgedLocally)
{
    sample_.host("pg2").files[MemberCheckNames{sample_.project.cluster}.lossesFile()].content = Secret(QByteArray(
        R"([{"timeline": 6, "fork": 35769803776, "lost": 1, "transactions": [{"xid": 7, "time": "2026-01-01T00:00:00Z"}]}])"));
    show();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    workspace_->monitor.log().add({JournalEntry::Kind::Watched, now.addSecs(-7200), now, {}, {}, {}});
    auto *news = page_.findChild<ui::NewsBar *>();
    news->refresh(true);
    EXPECT_EQ(page_.picture().state(), ui::State::Ok);
    ASSERT_TRUE(news->isVisible());
    button(news, "Acknowledge")->click();
    EXPECT_FALSE(news->isVisible());
}

TEST_F(Monitor, ARecordedLossIsAProblemThatOnlyTheClusterCanAcknowledge)
{
    sample_.host("pg2").files[MemberCheckNames{sample_.project.cluster}.stateFile()].content = Secret(QByteArray(
        R"({"loss_records": [{"id": "9-6-35769803776", "state": "open", "member": "pg2", "timeline": 6, )"
        R"("fork": 35769803776, "lost": 1, "transactions": [{"xid": 7, "time": "2026-01-01T00:00:00Z"}]}]})"));
    show();
    EXPECT_EQ(name(workspace_->monitor.alerts().at(0).kind), "commits-lost");
    EXPECT_NE(button(&page_, "Acknowledge loss…"), nullptr);
    auto *news = page_.findChild<ui::NewsBar *>();
    ASSERT_TRUE(news->isVisible());
    button(news, "Acknowledge")->click();
    EXPECT_NE(page_.findChild<ui::AcknowledgeDialog *>(), nullptr);
    EXPECT_TRUE(news->isVisible());
}

} // namespace
} // namespace howdah::test::events_tab_test
