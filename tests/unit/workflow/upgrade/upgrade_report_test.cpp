#include "core/workflow/upgrade/upgrade_report.h"

#include "core/tools/host_program.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/workflow/upgrade/upgradable_cluster.h"

#include <gmock/gmock.h>

#include <QJsonDocument>
#include <QRegularExpression>

namespace howdah::test::upgrade_report_test {
namespace {

using testing::HasSubstr;

class UpgradeCheck : public testing::Test, protected UpgradableCluster {
protected:
    UpgradeCheck()
    {
        for (const char *member : {"pg1", "pg2", "pg3"})
            print(member, R"({"findings": [], "versions": {"postgis": "3.5.2"}, "schema_seconds": 10})");
    }

    void print(const QString &member, const QByteArray &json)
    {
        outputs_.insert(member, upgradeOutput(CommandOutput{0, "a line\nhowdah-upgrade " + json + "\n", {}}));
    }
    [[nodiscard]] UpgradeReport report() const
    {
        return reportOfCheck(snapshot(), newUpgrade(snapshot(), 18, {}).value(), outputs_);
    }
    [[nodiscard]] std::string blockers() const
    {
        QStringList lines;
        for (const Error &blocker : report().blockers())
            lines << blocker.what;
        return lines.join('\n').toStdString();
    }
    void storeRehearsal(int to, int daysAgo)
    {
        const QJsonObject figures{{"from", 17},
                                  {"to", to},
                                  {"finished", now.addDays(-daysAgo).toSecsSinceEpoch()},
                                  {"upgrade_seconds", 100},
                                  {"transfer_bytes", 500e6},
                                  {"statistics_seconds", 600}};
        store("pg3", rehearsalFile("demo"), QJsonDocument(figures).toJson());
    }

    QMap<QString, QJsonObject> outputs_;
};

TEST_F(UpgradeCheck, MembersShareAFinding)
{
    EXPECT_EQ(blockers(), "");
    for (const char *member : {"pg2", "pg3"})
        print(member, R"({"findings": [{"code": "library", "object": "{hosts} %1", "database": "app"}]})");
    EXPECT_EQ(blockers(),
              "database app uses the library {hosts} %1, which is not installed for PostgreSQL 18 on pg2, pg3");
}

TEST_F(UpgradeCheck, MembersNeedTheSameVersions)
{
    print("pg3", R"({"findings": [], "versions": {"postgis": "3.4.0"}})");
    EXPECT_THAT(blockers(), HasSubstr("have postgis 3.4.0 on pg3, but 3.5.2 on the leader"));
}

TEST_F(UpgradeCheck, AnUnreadableResultIsABlocker)
{
    for (const char *output : {R"({"findings": [)", "[]", R"({"findings": [{"code": "unknown"}]})"}) {
        print("pg2", output);
        EXPECT_EQ(blockers(), "could not read the result of the check on pg2") << output;
    }
}

TEST_F(UpgradeCheck, EveryCodeOfTheProgramsHasAMessage)
{
    static const QRegularExpression call(R"re(add_finding\("([a-z0-9-]+)")re");
    const QString programs =
        hostProgramArguments("upgrade.check", {}).first() + hostProgramArguments("upgrade.rehearsal", {}).first();
    QStringList codes{"library", "preloaded-library", "idle-slot", "newer-minor", "schema"}; // not named in a call
    for (const QRegularExpressionMatch &match : call.globalMatch(programs))
        codes << match.captured(1);
    EXPECT_GT(codes.size(), 25);
    for (const QString &code : std::as_const(codes)) {
        const Error text = UpgradeFinding{code}.text(17, 18);
        EXPECT_NE(text.what, UpgradeFinding{"unknown"}.text(17, 18).what) << code.toStdString();
        EXPECT_FALSE(text.hint.isEmpty()) << code.toStdString();
    }
}

TEST_F(UpgradeCheck, RequiresARecentBackupAndAWorkingArchive)
{
    Snapshot later = snapshot();
    later.when = now.addSecs(qint64{17} * 3600);
    EXPECT_EQ(findingsInFacts(later, 18).at(0).code, "old-backup");
    facts["pg1"].postgres = PostgresFacts{.failedWal = "000000020000000000000009"};
    EXPECT_THAT(blockers(), HasSubstr("archiving fails at WAL file 000000020000000000000009"));
    project.backup.second.type = RepositoryType::Posix;
    EXPECT_THAT(blockers(), HasSubstr("could not read repository 2"));
    project.backup.type = RepositoryType::None;
    EXPECT_EQ(blockers(), "");
    EXPECT_EQ(report().warnings().size(), 1U);
}

TEST_F(UpgradeCheck, UsesOnlyARecentRehearsalOfTheSameUpgrade)
{
    const std::optional<qint64> rough = report().downtimeSeconds;
    EXPECT_GT(rough, 10);
    for (const auto &[to, daysAgo] : {std::pair{19, 1}, std::pair{18, 31}}) {
        storeRehearsal(to, daysAgo);
        EXPECT_EQ(report().downtimeSeconds, rough);
    }
    storeRehearsal(18, 1);
    EXPECT_GT(report().downtimeSeconds, 120); // with the transfer to two replicas
    EXPECT_THAT(report().estimates().join(' ').toStdString(), HasSubstr("statistics then takes about 10 min"));
}

TEST_F(UpgradeCheck, AFailedRehearsalReplacesTheFiguresOfAnEarlierOne)
{
    storeRehearsal(18, 1);
    UpgradeReport found = report();
    addRehearsal(found, snapshot(), "pg3",
                 {{"findings", QJsonArray{QJsonObject{{"code", "pg-upgrade"}, {"detail", "out of memory"}}}}});
    EXPECT_FALSE(found.downtimeSeconds);
    EXPECT_THAT(found.blockers().at(0).what.toStdString(), HasSubstr("out of memory"));
}

TEST_F(UpgradeCheck, PromisesItsJson)
{
    storeRehearsal(18, 1);
    print("pg1", R"({"findings": [{"code": "delayed"}, {"code": "lost-slot"}]})");
    expectPromised("upgrade.txt",
                   {upgradeJson(report(), true, "done", 12.5), upgradeJson(UpgradeReport{17, 18}, false, "refused", {}),
                    upgradeJson({}, true, "rolled back", {})});
}

} // namespace
} // namespace howdah::test::upgrade_report_test
