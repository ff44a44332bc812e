#include "core/plan/recipes/alerting/alerting_recipe.h"

#include "core/monitoring/alertmanager_config.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/monitoring/monitoring_names.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QRegularExpression>

namespace howdah::test::alerting_recipe_test {
namespace {

using testing::HasSubstr;
using testing::Not;

Project alertingProject()
{
    Project project = plainProject();
    MonitoringSettings &monitoring = project.monitoring;
    monitoring.prometheus = monitoring.webhook = monitoring.slack = monitoring.pagerDuty = monitoring.heartbeat = true;
    monitoring.email = {
        {"dba@example.net", "oncall@example.net"}, "howdah@example.net", "smtp.example.net", 587, "alerts"};
    return project;
}

} // namespace

TEST(AlertingRecipe, RunsLastAndConverges)
{
    Simulation simulation(alertingProject());
    const Plan first = simulation.plan();
    ASSERT_TRUE(first.blocked.empty());
    for (const Step &step : first.steps)
        EXPECT_TRUE(step.id == "lb1/alerting" || waitsFor(first, "lb1/alerting", step.id)) << step.id.toStdString();
    EXPECT_THAT(textOf(first, NewFiles::Whole).toStdString(), Not(HasSubstr(secretMarker)));
    EXPECT_EQ(stepsToSilence(simulation.project, simulation.facts, first), QStringList());
    EXPECT_FALSE(hasDeployedReceivers(simulation.project, simulation.inputs, simulation.facts["lb1"]));
    simulation.run();
    EXPECT_EQ(textOf(simulation.plan()).toStdString(), textOf(Plan()).toStdString());
    EXPECT_TRUE(hasDeployedReceivers(simulation.project, simulation.inputs, simulation.facts["lb1"]));
}

TEST(AlertingRecipe, BothServersListenOnlyOnLoopback)
{
    const QString text = textOf(Simulation(alertingProject()).plan(), NewFiles::Whole);
    const MonitoringSettings settings = alertingProject().monitoring;
    for (const int port : {settings.ports.prometheus, settings.ports.alertmanager})
        EXPECT_TRUE(text.contains(QString("--web.listen-address=127.0.0.1:%1").arg(port))) << port;
    // Without an empty address, Alertmanager listens for its peers on all addresses.
    EXPECT_TRUE(text.contains(QRegularExpression(R"(--cluster\.listen-address=["'\s])")));
}

TEST(AlertingRecipe, WritesAlertmanagersConfiguration)
{
    const Project project = alertingProject();
    const Secret config = alertmanagerConfig(project, "lb1", markedInputs(project).secrets);
    expectGolden("alertmanager.yml", maskAlertmanagerConfig(QString::fromUtf8(config.reveal())));
}

TEST(AlertingRecipe, ReloadsForNewSecretsAndMasksTheOldOnes)
{
    Simulation simulation = converged(alertingProject());
    for (const RequiredSecret &secret : monitoringSecrets(simulation.project))
        simulation.inputs.secrets[secret.name] =
            Secret(secret.name.endsWith("-url") ? QString("https://new.example.net/NEWVALUE")
                                                : QString("NEWVALUE").leftJustified(32, 'x'));
    EXPECT_FALSE(hasDeployedReceivers(simulation.project, simulation.inputs, simulation.facts["lb1"]));
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.steps.size(), 1);
    EXPECT_THAT(summariesOf(plan, "lb1/alerting").toStdString(), HasSubstr(".service: reload"));
    EXPECT_TRUE(plan.steps.front().restarts().isEmpty());
    for (const Change &change : plan.steps.front().changes) {
        for (const FileDiff &diff : change.diffs)
            EXPECT_THAT(QString(diff.before + diff.after + diff.unified).toStdString(),
                        Not(testing::AnyOf(HasSubstr(secretMarker), HasSubstr("NEWVALUE"))));
    }
}

TEST(AlertingRecipe, RestartsOnlyPrometheusForAnotherRetention)
{
    Simulation simulation = converged(alertingProject());
    simulation.project.monitoring.retainDays = 30;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.steps.size(), 1);
    EXPECT_EQ(plan.steps.front().restarts(), QStringList{MonitoringNames(simulation.project.cluster).prometheusUnit()});
    EXPECT_EQ(stepsToSilence(simulation.project, simulation.facts, plan), QStringList());
}

TEST(AlertingRecipe, DoesNotSilenceTheClusterWhileAMemberIsAdded)
{
    Simulation simulation = converged(alertingProject());
    simulation.project.hosts.push_back(planHost("pg4", "192.0.2.14", {Role::Postgres}));
    simulation.facts.insert("pg4", bareHost(simulation.project.hosts.back()));
    simulation.inputs = markedInputs(simulation.project);
    EXPECT_EQ(stepsToSilence(simulation.project, simulation.facts, simulation.plan()), QStringList());
}

TEST(AlertingRecipe, SilencesTheStepsThatRestartAService)
{
    Simulation simulation = converged(alertingProject());
    ++simulation.project.monitoring.ports.etcd;
    const QStringList steps = stepsToSilence(simulation.project, simulation.facts, simulation.plan());
    EXPECT_EQ(steps.size(), 3);
    EXPECT_EQ(steps.filter("/etcd"), steps);
}

TEST(AlertingRecipe, RefusesToReplaceAnotherServerOfTheSameName)
{
    const MonitoringNames names(alertingProject().cluster);
    for (const QString &path : {ClusterPaths::unitFile(names.alertmanagerUnit()), names.prometheusData()}) {
        Simulation simulation(alertingProject());
        simulation.facts["lb1"].files[path] = {.kind = path.endsWith(".service") ? FileKind::File : FileKind::Directory,
                                               .owner = "root",
                                               .group = "root",
                                               .empty = false,
                                               .content = Secret(QByteArray("[Unit]")),
                                               .linkTarget = {},
                                               .problem = {}};
        const Plan plan = simulation.plan();
        ASSERT_EQ(plan.blocked.size(), 1);
        EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr(path.toStdString()));
    }
}

TEST(AlertingRecipe, RefusesAPatroniWithoutTheMetrics)
{
    Simulation simulation = converged(alertingProject());
    simulation.facts["pg2"].patroni.value().insert("patroni", QJsonObject{{"version", "2.1.3"}});
    EXPECT_THAT(textOf(simulation.plan()).toStdString(), HasSubstr("Patroni 3.0 or later, but pg2 has 2.1.3"));
}

TEST(AlertingRecipe, RemovesBothServersFirstWhenTurnedOff)
{
    Simulation simulation = converged(alertingProject());
    simulation.project.monitoring = {};
    const Plan plan = simulation.plan();
    ASSERT_FALSE(plan.steps.empty());
    EXPECT_EQ(plan.steps.front().id, "lb1/alerting");
    simulation.run([](const Step &step) { return step.id == "lb1/alerting"; });
    EXPECT_EQ(simulation.plan().find("lb1/alerting"), nullptr);
    const MonitoringNames names(simulation.project.cluster);
    EXPECT_NE(simulation.facts["lb1"].unit(names.alertmanagerUnit()).active, "active");
    EXPECT_EQ(simulation.facts["lb1"].file(names.configDirectory()).kind, FileKind::Absent);
}

TEST(AlertingRecipe, RefusesInvalidSecretsWithoutShowingThem)
{
    const std::vector<std::pair<const char *, QByteArray>> cases{
        {secret_name::webhookUrl, "hooks.example.net/HIDDEN"},
        {secret_name::webhookUrl, "https://hooks.example.net/HIDDEN\n"},
        {secret_name::slackUrl, "https://hooks.example.net/{{HIDDEN}}"},
        {secret_name::heartbeatUrl, "https:///HIDDEN"},
        {secret_name::pagerDutyKey, "HIDDEN"},
        {secret_name::smtpPassword, "HIDDEN\nto: other"},
        {secret_name::smtpPassword, "HIDDEN\xff"}};
    for (const auto &[secret, value] : cases) {
        Simulation simulation(alertingProject());
        simulation.inputs.secrets[secret] = Secret(value);
        const Plan plan = simulation.plan();
        ASSERT_EQ(plan.blocked.size(), 1) << value.toStdString();
        EXPECT_THAT(describe(plan.blocked.front()).toStdString(),
                    testing::AllOf(HasSubstr(secret), Not(HasSubstr("HIDDEN"))));
    }
}

TEST(AlertingRecipe, RefusesACaFileWithoutACertificate)
{
    Simulation simulation(alertingProject());
    simulation.inputs.receiverCa = "not PEM";
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1);
    EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr("monitoring.ca_file"));
}

TEST(AlertingRecipe, ReadsTheSecretsBackFromTheConfiguration)
{
    const Project project = alertingProject();
    Secrets secrets = markedInputs(project).secrets;
    secrets.removeIf([](const Secrets::iterator &secret) { return !secret.key().startsWith("monitoring/"); });
    for (const char *password : {"no", " #\"'\\{{ä: ", "0123", "*a &b"}) {
        secrets[secret_name::smtpPassword] = Secret(QByteArray(password));
        EXPECT_TRUE(secretsInAlertmanagerConfig(alertmanagerConfig(project, "lb1", secrets)) == secrets) << password;
    }
    EXPECT_TRUE(
        secretsInAlertmanagerConfig(Secret(QByteArray("receivers: [1, {name: slack, slack_configs: []}]"))).isEmpty());
}

} // namespace howdah::test::alerting_recipe_test
