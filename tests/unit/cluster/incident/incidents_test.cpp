#include "core/cluster/incident/incident_text.h"
#include "core/cluster/journal/event_list.h"
#include "core/project/availability/member_check_names.h"
#include "tests/support/local_script.h"
#include "tests/support/promised_fields.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace howdah::test::incidents_test {
namespace {

/// Times are seconds since the epoch, so that they read as in the output of the script.
QDateTime at(qint64 seconds)
{
    return QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC);
}

class Incidents : public testing::Test {
protected:
    Incidents() { promote(1, 1000, "pg3"); }

    void promote(int timeline, qint64 when, const char *leader)
    {
        history_ << QJsonArray{timeline, 4096, "no recovery target specified", at(when).toString(Qt::ISODate), leader};
    }
    void log(const char *host, const QByteArray &lines) { marks_.merge(parseJournalMarks(host, lines)); }
    void report(const QByteArray &fields)
    {
        facts_["pg3"].files[MemberCheckNames{"demo"}.lossesFile()].content =
            Secret(R"([{"timeline": 2, "fork": 4096, )" + fields + "}]");
        facts_["pg3"].patroniCluster = QJsonObject{{"members", QJsonArray{QJsonObject{{"timeline", 3}}}}};
    }
    /// pg2 takes over at 7230, and has replayed a commit of `lastCommit`.
    void failOver(qint64 lastCommit)
    {
        promote(2, 7230, "pg2");
        log("pg2", "7229.9 last-commit " + at(lastCommit).toString("yyyy-MM-ddTHH:mm:ss.000001+00").toLatin1()
                       + "\n7230.2 writable");
        log("lb1", "7215 route-down\n7232 route-up");
    }
    /// Without the first promotion.
    [[nodiscard]] std::vector<Incident> incidents() const
    {
        const std::vector<Incident> all = incidentsOf({"demo", facts_, history_, marks_, operations_});
        return {all.begin() + 1, all.end()};
    }
    [[nodiscard]] QJsonObject only() const
    {
        EXPECT_EQ(incidents().size(), 1U);
        return toJson(incidents().at(0));
    }

    ClusterFacts facts_;
    QJsonArray history_;
    JournalMarks marks_;
    std::vector<JournalEntry> operations_;
};

TEST_F(Incidents, APowerCutOfTheLeaderIsOneEntry)
{
    failOver(7200);
    EXPECT_EQ(only()["cause"], "unknown");
    EXPECT_TRUE(only()["duration_ms"].isNull() && only()["lost"].isNull());

    log("pg3", "9000 power-lost 7195\n9005 recovering");
    report(R"("lost": 0)");
    EXPECT_EQ(incidentText(incidents().at(0)),
              "pg3 lost power or crashed. pg2 became the leader after an outage of about 32 s. Nothing was lost.");
    EXPECT_EQ(only()["duration_ms"], 32'000);
}

TEST_F(Incidents, APowerCutIsNotAttributedToTheOperationsBeforeAndAfterIt)
{
    failOver(7180);
    log("pg3", "9000 power-lost 7200");
    operations_ = {{JournalEntry::Kind::Asked, at(7170), at(7185), {}, "Deployment", "done"},
                   {JournalEntry::Kind::Asked, at(7225), at(7235), {}, "Failover", "done"}};
    EXPECT_EQ(only()["duration_ms"], 32'000);
    EXPECT_TRUE(only()["operation"].isNull());
}

TEST_F(Incidents, TheLastCommitOfAnIdleClusterIsNotTheStart)
{
    failOver(5000);
    log("pg3", "7210 fenced-disk 20");
    EXPECT_EQ(only()["cause"], "disk");
    EXPECT_EQ(only()["duration_ms"], 42'000);
}

TEST_F(Incidents, ALossStaysUntilItIsAcknowledgedAndOutlastsTheTimesOfPatroni)
{
    failOver(7200);
    log("pg3", "7212 etcd-lost\n7212.5 shutdown");
    report(R"("lost": 1, "transactions": [{"xid": 7, "time": "1970-01-01T02:00:12Z"}])");
    EXPECT_EQ(only()["duration_ms"], 20'000);
    ASSERT_EQ(unacknowledgedLosses(incidents(), {}).size(), 1U);
    const QTemporaryDir folder;
    const ClusterJournal journal(folder.filePath("journal"));
    ASSERT_TRUE(journal.append(acknowledgmentOf(incidents().at(0), at(8000))));
    const std::vector<JournalEntry> later = journal.read(at(99'000'000));
    EXPECT_TRUE(unacknowledgedLosses(incidents(), later).empty());

    history_[1] = QJsonArray{2, 4096, "no recovery target specified"};
    marks_.clear();
    EXPECT_EQ(unacknowledgedLosses(incidents(), {}).size(), 1U);
    EXPECT_TRUE(unacknowledgedLosses(incidents(), later).empty());
    const QJsonObject lost = only();
    operations_ = {{JournalEntry::Kind::Asked, at(900), at(1100), {}, "Switchover", "done", "ada@laptop"}};
    log("lb1", "20000 rebooted 19950");
    std::vector<QJsonValue> samples{lost};
    for (const Incident &incident : incidentsOf({"demo", facts_, history_, marks_, operations_}))
        samples.emplace_back(toJson(incident));
    expectPromised("incidents.txt", samples);
}

TEST_F(Incidents, AnOutageNamesTheOperationThatIsStillRunning)
{
    history_ = {history_.first()};
    log("lb1", "7215 route-down\n7232 route-up");
    facts_["pg1"].operations.runs = {{"demo", "restore", {}, "ada@laptop", at(7300)}};
    EXPECT_TRUE(only()["operation"].isNull());
    facts_["pg1"].operations.runs.front().since = at(7200);
    EXPECT_TRUE(only()["operation"].toString().contains("ada@laptop"));
    facts_["pg1"].operations.runs.front().kind = "backup";
    EXPECT_TRUE(only()["operation"].isNull());
}

TEST_F(Incidents, ARestoreDoesNotClaimThatNothingWasLost)
{
    history_ = {history_.first(), QJsonArray{2, 4096, "before 1970-01-01 01:00:00+00"}};
    promote(3, 7230, "pg3");
    EXPECT_EQ(only()["kind"], "restore");
    EXPECT_TRUE(only()["lost"].isNull());
}

TEST_F(Incidents, OutagesAndRestartsNeedNoPromotion)
{
    log("pg3", "1000.2 writable\n2000 crashed\n2001 recovering\n2004 writable");
    log("lb1", "2002 route-down\n2006 route-up\n3000 route-down\n3040 route-up\n4000 route-down\n4000.5 route-up");
    log("pg1", "2500 crashed\n5060 rebooted 5000");
    log("pg2", "5070 rebooted 5005\n6000 booted");
    QStringList all;
    for (const Incident &incident : incidents())
        all << (QStringList{toJson(incident)["kind"].toString(), toJson(incident)["cause"].toString(), incident.host}
                + incident.others)
                   .join(' ');
    EXPECT_EQ(all.join("; ").toStdString(),
              "outage crash pg3; outage unknown ; restart reboot pg1 pg2; restart unknown pg2");
}

TEST_F(Incidents, ContainTheChangesOfStateThatMonitorHasSeen)
{
    failOver(7200);
    EventSources sources;
    for (const int second : {7235, 7260, 20'000, 20'030})
        sources.journal.push_back({JournalEntry::Kind::Seen, at(second), {}, "pg3", "pg3: starting", {}});
    const std::vector<EventEntry> entries = eventEntries(incidents(), eventsOf(sources, at(0)));
    ASSERT_EQ(entries.size(), 2U);
    EXPECT_TRUE(!entries[0].incident && entries[1].incident);
    EXPECT_TRUE(entries[0].parts.size() == 2 && entries[1].parts.size() == 2);

    sources.journal.push_back({JournalEntry::Kind::Asked, at(7250), at(7270), {}, "Rolling restart", "done"});
    EXPECT_EQ(eventEntries(incidents(), eventsOf(sources, at(0))).back().parts.size(), 1U);
}

TEST(JournalMarks, AreReadFromTheMessagesButNotFromTheTextOfAStatement)
{
    const QTemporaryDir folder;
    writeProgram(folder.path(), "journalctl", R"(
case $* in
*'-b 0') echo '900.5 pg1 kernel: Linux' ;;
*'-b -1') echo '10.5 pg1 kernel: Linux' ;;
*'-b -1 -r'*) echo '800.5 pg1 patroni[7]: INFO: no action' ;;
*--since*) cat <<'END'
101.0 pg1 patroni[9]: 1970-01-01 00:01:41.000 UTC [9] LOG:  last completed transaction was at log time 1970-01-01 01:01:10.5+01
102.0 pg1 patroni[9]: 1970-01-01 00:01:42.000 UTC [9] LOG:  statement: SELECT 'LOG:  received fast shutdown request'
103.0 pg1 member-check[5]: howdah: fenced this member: the server check has failed for 41 s
104.0 lb1 haproxy[4]: backend primary has no server available!
105.0 pg1 patroni[7]: 1970-01-01 00:01:45,000 INFO: demoted self because DCS is not accessible and I was a leader
106.0 pg1 systemd[1]: Stopping patroni_demo.service - Patroni, PostgreSQL cluster demo...
107.0 pg1 systemd[1]: Stopping Patroni, PostgreSQL cluster demo...
108.0 pg1 systemd[1]: Stopping HAProxy Load Balancer...
END
esac
)");
    const Command command = journalMarksCommand(newProject(), {}, at(50), at(1000), std::chrono::seconds(60));
    using enum JournalMark::Kind;
    const JournalMarks expected{{101'000, "h", LastCommit, 70'500}, {103'000, "h", FencedServer, 62'000},
                                {104'000, "h", RouteDown},          {105'000, "h", EtcdLost},
                                {106'000, "h", PatroniStopped},     {107'000, "h", PatroniStopped},
                                {900'500, "h", PowerLost, 800'500}};
    const QByteArray output = runHere(command, {}, folder.path()).out;
    EXPECT_TRUE(parseJournalMarks("h", output) == expected) << output.toStdString();
}

} // namespace
} // namespace howdah::test::incidents_test
