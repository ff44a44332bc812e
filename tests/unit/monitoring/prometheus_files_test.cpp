#include "core/cluster/alerts/alert_table.h"
#include "core/monitoring/export.h"
#include "core/monitoring/prometheus_files.h"
#include "core/project/tls_names.h"
#include "tests/support/case_files.h"
#include "tests/unit/monitoring/rules_sample.h"

#include <gmock/gmock.h>

#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::prometheus_files_test {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string rulesOf(const Project &project, bool withMonitors = false)
{
    return alertRules(project, withMonitors).toStdString();
}

QStringList captures(const QString &text, const char *pattern)
{
    QStringList found;
    for (auto it = QRegularExpression(pattern).globalMatch(text); it.hasNext();)
        found << it.next().captured(1);
    found.sort();
    found.removeDuplicates();
    return found;
}

// tests/lint.sh runs promtool's unit tests on this file.
TEST(PrometheusFiles, RulesAndJobsAreCurrent)
{
    expectGolden(caseFolder("monitoring/rules.yml"), QString::fromUtf8(alertRules(rulesSample(), true)));
    expectGolden(caseFolder("monitoring/scrape.yml"),
                 QString::fromUtf8(emitYaml({{"scrape_configs", scrapeConfigs(rulesSample(), "ca.pem", true)}})));
}

QStringList alertNames()
{
    return captures(QString::fromUtf8(alertRules(rulesSample(), true)), "- alert: (.+)");
}

TEST(AlertTable, HasEveryKindAndSaysWhichAlertsAreRules)
{
    for (int kind = 0; kind <= static_cast<int>(AlertKind::SiteLag); ++kind)
        EXPECT_EQ(
            std::ranges::count(alertDefinitions(), std::optional(static_cast<AlertKind>(kind)), &AlertDefinition::kind),
            1)
            << kind;
    QStringList rules;
    for (const AlertDefinition &alert : alertDefinitions()) {
        if (alert.whyNoRule == nullptr)
            rules << alert.name;
        else
            EXPECT_EQ(alert.silence, AlertSilence::Never) << alert.name;
    }
    rules.sort();
    EXPECT_EQ(rules.join(' ').toStdString(), alertNames().join(' ').toStdString());
}

TEST(AlertTable, AgreesWithTheManual)
{
    QMap<QString, QString> entries;
    for (const QString &entry :
         QString::fromUtf8(readAll(sourcePath("/resources/help/alerts.md"))).split("\n## ").mid(1))
        entries.insert(entry.section('\n', 0, 0), entry.simplified());
    EXPECT_EQ(entries.size(), std::ssize(alertDefinitions()));
    for (const AlertDefinition &alert : alertDefinitions()) {
        const std::string expected = alert.whyNoRule != nullptr ? std::string("No Prometheus rule. ") + alert.whyNoRule
                                     : alert.kind               ? "Prometheus: "
                                                                : "Prometheus only";
        EXPECT_THAT(entries.value(alert.name).toStdString(), HasSubstr(expected)) << alert.name;
    }
}

TEST(PrometheusFiles, NothingIsExpectedOfWhatTheProjectLacks)
{
    Project project = rulesSample();
    project.hosts.resize(1);
    project.backup.type = RepositoryType::None;
    project.security.tls = false;
    project.patroni.synchronousMode = SynchronousMode::Off;
    project.pooler = {};
    project.haproxy = {};
    const std::string rules = rulesOf(project);
    for (const char *absent :
         {"backup-overdue", "restore-test-overdue", "restore-test-skipped", "no-synchronous-standby", "heartbeat",
          "pooler", "virtual", "keepalived", "part=\"repo1\"", "part=\"restore_test\"", "part=\"certificates\"",
          "absent(up{job=\"demo-haproxy\"})"})
        EXPECT_THAT(rules, Not(HasSubstr(absent)));
    EXPECT_THAT(rules, HasSubstr("== 0 < 0\n")) << "no replica is missing";
    const std::string jobs = emitYaml({{"scrape_configs", scrapeConfigs(project, "ca.pem", false)}}).toStdString();
    for (const char *absent : {"haproxy", "https", "ca.pem", "127.0.0.1"})
        EXPECT_THAT(jobs, Not(HasSubstr(absent)));
}

TEST(PrometheusFiles, BackupsAreOverdueTwelveHoursAfterTheLongestGap)
{
    const auto deadline = [](const char *type, int hours) {
        return HasSubstr(
            QStringLiteral("type=\"%1\"} > 0) > %2 unless").arg(type).arg((hours + 12) * 3600).toStdString());
    };
    Project project = rulesSample();
    EXPECT_THAT(rulesOf(project), testing::AllOf(deadline("full", 7 * 24), deadline("any", 24)));
    project.backup.fullSchedule = "*-*-01 01:00:00";
    project.backup.differentialSchedule = "Mon..Fri *-*-* 01:00:00";
    EXPECT_THAT(rulesOf(project), testing::AllOf(deadline("full", 31 * 24), deadline("any", 3 * 24)));
    project.backup.fullSchedule = "*-02~03";
    EXPECT_THAT(rulesOf(project), Not(HasSubstr("backup-overdue"))) << "its gaps are not known";
}

TEST(PrometheusFiles, EveryThresholdChangesTheRules)
{
    const std::string standard = rulesOf(rulesSample());
    for (const AlertThreshold &threshold : alertThresholds()) {
        if (threshold.value == &AlertLimits::stallSeconds)
            continue; // a limit of operations, without an alert
        Project project = rulesSample();
        project.thresholds.*threshold.value += 1;
        EXPECT_TRUE(rulesOf(project) != standard) << threshold.key;
    }
}

TEST(PrometheusFiles, APathStaysInsideItsPattern)
{
    Project project = rulesSample();
    project.postgres.dataParent = "/srv/a\"b[[c";
    EXPECT_THAT(rulesOf(project), HasSubstr("|/srv|/srv/a.b..c|"));
}

class MonitoringExport : public testing::Test {
protected:
    [[nodiscard]] Result<QStringList> run() const
    {
        return exportMonitoring(rulesSample(), secrets, folder.filePath("out"));
    }

    QTemporaryDir folder;
    Secrets secrets{{secret_name::authority, Secret(QByteArray("certificate\n"))},
                    {secret_name::authorityKey, Secret(QByteArray("fake-key"))}};
};

TEST_F(MonitoringExport, WritesNoSecretAndReplacesItsOwnFiles)
{
    ASSERT_TRUE(run());
    secrets.insert(secret_name::authority, Secret(QByteArray("renewed\n")));
    const Result<QStringList> files = run();
    ASSERT_TRUE(files);
    EXPECT_EQ(files->size(), 4);
    for (const QString &file : *files)
        EXPECT_FALSE(readAll(file).contains("fake-key"));
    EXPECT_TRUE(readAll(folder.filePath("out/demo-ca.pem")).endsWith("\nrenewed\n"));
    const QByteArray dashboard = readAll(folder.filePath("out/howdah-dashboard.json"));
    EXPECT_TRUE(QJsonDocument::fromJson(dashboard).isObject());
    EXPECT_TRUE(dashboard.contains("{{host}}"));
    EXPECT_TRUE(monitoringExportWarning(rulesSample()).isEmpty());
}

TEST_F(MonitoringExport, WritesNothingIfAnotherFileHasOneOfTheNames)
{
    ASSERT_TRUE(QDir(folder.path()).mkdir("out"));
    QFile own(folder.filePath("out/demo-rules.yml"));
    ASSERT_TRUE(own.open(QIODevice::WriteOnly));
    own.write("groups: []\n");
    own.close();
    const Result<QStringList> files = run();
    ASSERT_FALSE(files);
    EXPECT_EQ(files.error().kind, ErrorKind::Usage);
    EXPECT_EQ(readAll(own.fileName()), "groups: []\n");
    EXPECT_EQ(QDir(folder.filePath("out")).entryList(QDir::Files).size(), 1);
}

TEST_F(MonitoringExport, NeedsTheCaCertificate)
{
    secrets.clear();
    EXPECT_FALSE(run());
    EXPECT_FALSE(QFile::exists(folder.filePath("out")));
}

} // namespace
} // namespace howdah::test::prometheus_files_test
