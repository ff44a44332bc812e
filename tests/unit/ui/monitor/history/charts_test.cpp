#include "ui/monitor/history/charts_tab.h"

#include "core/cluster/journal/host_history.h"
#include "tests/support/fake_transport.h"
#include "tests/unit/ui/monitor/history_sample.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/history/chart_scale.h"
#include "ui/monitor/monitor_actions.h"

#include <QListWidget>
#include <QRegularExpression>

#include <atomic>

namespace howdah::test::charts_test {
namespace {

TEST(ChartScale, EndsRoundAboveTheMost)
{
    EXPECT_EQ(ui::axisTop(Figure::Sessions, 0), 2);
    EXPECT_EQ(ui::axisTop(Figure::Sessions, 100), 100);
    EXPECT_EQ(ui::axisTop(Figure::Transactions, 4100), 6000);
    EXPECT_EQ(ui::figureText(Figure::Wal, ui::axisTop(Figure::Wal, 3e6)), "4 MiB/s");
}

TEST(ChartScale, HasRoundTimesOfThisComputer)
{
    const qint64 from = QDateTime(QDate(2026, 5, 1), QTime(14, 3)).toSecsSinceEpoch();
    const std::vector<ui::TimeTick> ticks = ui::timeTicks(from, from + 1800, 4);
    ASSERT_EQ(ticks.size(), 3U);
    EXPECT_EQ(ticks[0].text, "14:10");
    EXPECT_EQ(ticks[0].when, from + 7 * 60);
}

TEST_F(Monitor, ChartsTellFiguresGapsAndEventsAndEndWithTheirProject)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    show();
    ASSERT_TRUE(keepSampleHistory(sample_.project));
    workspace_->monitor.log().add(askedHere(now.addSecs(-600), "Restart pg2", "done"));
    page_.actions().charts->trigger();
    auto *charts = page_.findChild<ui::ChartsTab *>();
    ASSERT_TRUE(waitUntil([&] { return !charts->isReading(); }));
    const QList<ui::TimeChart *> all = charts->findChildren<ui::TimeChart *>();
    EXPECT_TRUE(all.front()->textAt(now.toSecsSinceEpoch() - 600).contains(QRegularExpression("pg1: \\d+ %"))) << "CPU";
    const ui::TimeChart *disk = *std::ranges::find(all, Figure::Disk, &ui::TimeChart::figure);
    const auto ago = [&](qint64 seconds) { return disk->textAt(now.toSecsSinceEpoch() - seconds); };
    EXPECT_TRUE(ago(600).contains("pg1: 43 %\npg2: 45 %")) << ago(600).toStdString();
    EXPECT_TRUE(ago(600).contains("▾ Restart pg2")) << ago(600).toStdString();
    EXPECT_FALSE(ago(1300).contains("▾"));
    EXPECT_TRUE(ago(1300).contains("pg1: no data"));
    charts->findChild<QListWidget *>()->item(0)->setCheckState(Qt::Unchecked);
    EXPECT_FALSE(ago(600).contains("pg1:"));
    workspace_->monitor.clear();
    EXPECT_FALSE(charts->isVisible());
}

TEST(HistoryKeeper, KeepsWhatTheMonitorSees)
{
    Project project = sampleProject();
    project.id = newProject().id;
    project.hosts.resize(1);
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.matches = [](const Command &) { return true; },
                  .out = "\nhowdah-facts 1 t\n\n== t host\nclock=1\n\n== t postgres-live\n{\"in_recovery\": false, "
                         "\"sessions\": 12}\n== t clock\nclock=1\n\n== t end\n",
                  .repeats = true});
    ui::ClusterMonitor monitor(fakeTransportFactory({host}), {});
    const ui::HistoryKeeper keeper(monitor);
    monitor.start(project);
    const HistoryFile file = HistoryFile::of(project.id, "pg1");
    ASSERT_TRUE(waitUntil([&] { return !file.read(0, 15)->empty(); }));
    EXPECT_EQ(file.read(0, 15)->at(0)[Figure::Sessions], 12);
}

TEST(MonitorEvents, IncludeTheOperationsThatTheHostsHaveRecorded)
{
    Project project = sampleProject();
    project.id = newProject().id;
    project.hosts.resize(1);
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.matches = [](const Command &) { return true; },
                  .out = "\nhowdah-facts 1 t\n\n== t host\nclock=1\n\n== t end\n",
                  .repeats = true});
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const JournalEntry entry{JournalEntry::Kind::Asked, now, now, {}, "Restart pg1", "done", "ann@home"};
    ASSERT_TRUE(host->answer(appendHistoryCommand(project, {entry}), {}, {}));
    ui::ClusterMonitor monitor(fakeTransportFactory({host}), {});
    monitor.start(project);
    EXPECT_TRUE(waitUntil([&] {
        return eventsText(monitor.events(now.addDays(-1), now)).contains("Restart pg1 (done; requested by ann@home)");
    }));
}

TEST(MonitorSamples, SurviveAnEditOfTheProjectButNotAnotherAddress)
{
    Project project = sampleProject();
    project.id = newProject().id;
    project.hosts.resize(1);
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.matches = [](const Command &) { return true; },
                  .out = "\nhowdah-facts 1 t\n\n== t host\nclock=1\n\n== t end\n",
                  .repeats = true});
    std::atomic<int> logins = 0;
    const TransportFactory factory = fakeTransportFactory({host});
    ui::ClusterMonitor monitor(
        [&](const HostAddress &address, const std::stop_token &stop) {
            ++logins;
            return factory(address, stop);
        },
        {});
    monitor.start(project);
    ASSERT_TRUE(waitUntil([&] { return monitor.answering() == 1; }));

    project.postgres.users.emplace_back().name = "analyst";
    monitor.start(project);
    EXPECT_EQ(monitor.project(), project);
    EXPECT_TRUE(monitor.facts().contains("pg1"));
    const QDateTime answered = monitor.host("pg1").answered;
    monitor.lookAgain();
    ASSERT_TRUE(waitUntil([&] { return monitor.host("pg1").answered > answered; }));
    EXPECT_EQ(logins, 1);

    project.postgres.port = 5433;
    monitor.start(project);
    EXPECT_TRUE(monitor.facts().contains("pg1"));
    EXPECT_TRUE(waitUntil([&] { return logins == 2; }));

    project.hosts[0].address = "pg1.example.net";
    monitor.start(project);
    EXPECT_FALSE(monitor.hasAnswers());
}

} // namespace
} // namespace howdah::test::charts_test
