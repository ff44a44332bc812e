#include "core/history/audit_report.h"

#include "core/project/tls_names.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gmock/gmock.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::audit_report_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class Audit : public testing::Test {
protected:
    [[nodiscard]] std::string rows(const QString &title) const
    {
        QString text;
        for (const ReportSection &section : auditReport(evidence_).sections) {
            for (const QStringList &row : section.title == title ? section.rows : QList<QStringList>())
                text += row.join('|') + '\n';
        }
        return text.toStdString();
    }
    [[nodiscard]] std::string html() const { return reportHtml(auditReport(evidence_)).toStdString(); }

    LiveCluster cluster_;
    AuditEvidence evidence_{cluster_.project,          cluster_.facts, {},        {}, {},
                            cluster_.now.addDays(-90), cluster_.now,   "dba@desk"};
};

TEST_F(Audit, TellsWhatTheHostsHaveAndWhichOneDiffers)
{
    evidence_.facts["pg3"].etcd->version = "3.5.21";
    evidence_.facts["pg1"].files["/ca.pem"] = certificateUntil(cluster_.now.addDays(60));
    evidence_.facts["pg2"].files["/ca.pem"] = FileFact();
    EXPECT_THAT(rows("Summary"), HasSubstr("State|healthy\nLeader|pg1"));
    EXPECT_THAT(rows("Versions"), HasSubstr("etcd|3.5.16|pg1, pg2\netcd|3.5.21|pg3"));
    EXPECT_EQ(rows("Certificates"), "/ca.pem|2027-01-21 12:00:00|pg1\n/ca.pem|missing or unreadable|pg2\n");
    EXPECT_THAT(rows("Backups"), HasSubstr("2026-11-22 02:00:00|20261122-020000F|full"));
}

TEST_F(Audit, SaysWhoCanReadWhat)
{
    ASSERT_TRUE(addMemberAnswer(evidence_.access, "pg1", R"({"findings": [
        {"kind": "public-read", "subject": "shop", "count": 1, "examples": ["public.cards"]}],
        "logins": {"ops": {"login": true, "attributes": ["SUPERUSER"], "groups": ["ops", "staff"], "databases": ["shop"]}}})"));
    evidence_.access.rules = {"hostssl all all 10.0.0.0/8 ldap ldapbindpasswd=hunter2"};
    EXPECT_EQ(rows("Roles"), "ops|yes|SUPERUSER|staff|shop|\n");
    EXPECT_THAT(rows("Privileges that differ from the project"), HasSubstr("public.cards"));
    EXPECT_THAT(rows("Access rules"), HasSubstr("10.0.0.0/8"));
    EXPECT_THAT(html(), Not(HasSubstr("hunter2")));
}

TEST_F(Audit, ListsTheIncidentsOfItsPeriod)
{
    const auto promotion = [&](int timeline, int daysAgo, const char *leader) {
        return QJsonArray{timeline, 1000 * timeline, "no recovery target specified",
                          cluster_.now.addDays(-daysAgo).toString(Qt::ISODate), leader};
    };
    evidence_.facts["pg1"].patroniHistory = QJsonArray{promotion(1, 100, "pg2"), promotion(2, 1, "pg1")};
    EXPECT_THAT(rows("Incidents and changes of the leader"), testing::MatchesRegex("2026-11-21 [^\n]*pg1[^\n]*\n"));
}

TEST_F(Audit, ExpectsCompanyCertificatesOnlyIfTheProjectUsesThem)
{
    const QString path = tlsCertificateFile(evidence_.project.cluster, companyServerService);
    evidence_.facts["pg1"].files[path] = FileFact();
    EXPECT_EQ(rows("Certificates"), "");
    evidence_.project.security.certificates = ServerCertificates::Company;
    EXPECT_THAT(rows("Certificates"), HasSubstr(path.toStdString()));
}

TEST_F(Audit, ListsRestoreTestsWithoutTheTextOfAnError)
{
    cluster_.recordRestoreTest("pg2", "passed", cluster_.now.addDays(-7));
    cluster_.recordRestoreTest("pg3", "failed", cluster_.now, "sql");
    evidence_.facts = cluster_.facts;
    EXPECT_THAT(rows("Restore tests"), HasSubstr("2026-11-15 12:00:00|1|passed: backup 20261122-020000F"));
    EXPECT_THAT(rows("Restore tests"), HasSubstr("2026-11-22 12:00:00|1|failed: the SQL"));
    EXPECT_THAT(html(), Not(HasSubstr("key (42)")));
}

TEST_F(Audit, ListsDrillsOfOtherUsersAndNeverShowsAnUnknownFigureAsZero)
{
    JournalEntry crash{JournalEntry::Kind::Asked, cluster_.now, {}, {}, "Failover drill", "done", "other@desk"};
    JournalEntry canceled = crash;
    const JournalEntry copiedByEarlierRelease = crash;
    crash.drill = {true, "lb1:5000,<b>", 31'240, 9, 410, 2};
    canceled.from = cluster_.now.addSecs(60);
    canceled.drill = {false, "lb1:5000"};
    const QByteArray stored = appendHistoryCommand(cluster_.project, {crash, canceled}).input();
    addHostHistory(evidence_, {mergeHostHistories({copiedByEarlierRelease}, parseHostHistory(stored)), {}});
    EXPECT_EQ(rows("Failover drills"), "2026-11-22 12:00:00|other@desk|crash|lb1:5000, <b>|31.2|410|2\n"
                                       "2026-11-22 12:01:00|other@desk|switchover|lb1:5000|unknown|unknown|unknown\n");
    EXPECT_EQ(evidence_.journal.size(), 2U);
    EXPECT_THAT(html(), HasSubstr("lb1:5000, &lt;b&gt;"));
}

TEST_F(Audit, NeverTellsAsNoneWhatCouldNotBeRead)
{
    for (const Host &host : cluster_.project.hosts)
        cluster_.lose(host.name);
    evidence_.facts = cluster_.facts;
    evidence_.failures = cluster_.failures;
    const QTemporaryDir folder;
    evidence_.journal = ClusterJournal(folder.path()).read(evidence_.since, &evidence_.journalLacks);
    EXPECT_THAT(rows("Summary"), HasSubstr("State|unknown\nLeader|unknown"));
    EXPECT_THAT(html(), HasSubstr("Could not read the repository"));
    EXPECT_THAT(html(), Not(HasSubstr("none")));
}

TEST_F(Audit, HasNoSecretAndNoMarkupOfAHost)
{
    ServerSettings settings;
    for (const char *name : {"archive_command", "primary_conninfo", "anon.salt"})
        settings.inForce[name] = {"hunter2", {"string"}, "command line", {}};
    settings.inForce["cluster_name"] = {"<script>%1", {"string"}, "command line", {}};
    evidence_.facts["pg1"].settings = settings;
    evidence_.facts["pg1"].patroniConfig =
        QJsonObject{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"anon.salt", "hunter2b"}}}}}};
    evidence_.journal = {askedHere(cluster_.now, "Reload", "refused: password=hunter2")};
    EXPECT_THAT(html(), Not(HasSubstr("hunter2")));
    EXPECT_THAT(html(), HasSubstr("&lt;script&gt;%1"));
    EXPECT_THAT(html(), HasSubstr("Could not read this information from pg2, pg3."));
}

TEST_F(Audit, HasRestoresAndRunsAmongWhatWasDone)
{
    const QTemporaryDir folder;
    const QDateTime then = cluster_.now.addDays(-1);
    JournalWriter::open(newJournalPath(folder.path(), "demo", then))
        ->write({then.toMSecsSinceEpoch(), RunStarted{7, 3}});
    ASSERT_TRUE(QFile(newJournalPath(folder.path(), "demo", cluster_.now)).open(QIODevice::WriteOnly));
    evidence_.since = QDateTime::fromSecsSinceEpoch(0);
    evidence_.journal = {{JournalEntry::Kind::Asked, cluster_.now, {}, {}, "Make a copy", "done", "dba@desk", true}};
    addRuns(evidence_, folder.path());
    const std::string restore = "2026-11-22 12:00:00|dba@desk|Make a copy|done\n";
    EXPECT_EQ(rows("Restore attempts"), restore);
    EXPECT_THAT(rows("Operations"), HasSubstr("0 of 7 steps|no result in the run log\n" + restore));
    EXPECT_THAT(html(), HasSubstr("has no record of a started run"));
}

TEST_F(Audit, ListsTheOperationsOfAllUsersOnce)
{
    const QTemporaryDir folder;
    const QDateTime then = cluster_.now.addDays(-1);
    JournalWriter::open(newJournalPath(folder.path(), "demo", then))
        ->write({then.toMSecsSinceEpoch(), RunStarted{7, 3}});
    const auto entry = [](const QDateTime &from, const char *what, const char *who) {
        return JournalEntry{JournalEntry::Kind::Asked, from, from, {}, what, "done", who};
    };
    evidence_.since = QDateTime::fromSecsSinceEpoch(9);
    evidence_.journal = {entry(cluster_.now, "Reload", "dba@desk")};
    addHostHistory(evidence_, {{entry(QDateTime::fromSecsSinceEpoch(1), "Too old", "ann@home"),
                                entry(then, "Deployment", "dba@desk"),
                                entry(then.addSecs(60), "<b>Restart", "ann@home"), evidence_.journal.front()},
                               {"pg3"}});
    addRuns(evidence_, folder.path());
    EXPECT_EQ(rows("Operations"), "2026-11-21 12:00:00|dba@desk|Deployment|done\n"
                                  "2026-11-21 12:01:00|ann@home|<b>Restart|done\n"
                                  "2026-11-22 12:00:00|dba@desk|Reload|done\n");
    EXPECT_THAT(html(), HasSubstr("&lt;b&gt;Restart"));
    EXPECT_THAT(html(), HasSubstr("Could not read the history of operations on pg3."));
}

} // namespace
} // namespace howdah::test::audit_report_test
