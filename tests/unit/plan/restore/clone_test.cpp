#include "core/plan/restore/clone_recipe.h"

#include "core/plan/summary/plan_summary.h"
#include "core/project/clone/clone_source.h"
#include "core/project/file/project_file.h"
#include "core/project/validation.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace howdah::test::clone_test {
namespace {

using testing::HasSubstr;

Project production()
{
    Project project = fullProject();
    project.id = "5c1d7e0a-3b52-4f6e-9a41-7d2c8e9f0b13";
    project.cluster = "origin";
    project.backup.path = "/origin";
    project.backup.encrypt = true;
    project.backup.s3.caFile.clear();
    for (Host &host : project.hosts) {
        host.address = host.name + ".origin.example.com";
        host.clusterAddress.clear();
    }
    return project;
}

std::string refusalOf(const Project &project, const Project &source, int repository = 1)
{
    const Result<Project> clone = asCloneOf(project, source, repository, {});
    return clone ? std::string() : clone.error().what.toStdString();
}

Simulation cloning(const Project &project = fullProject(), const RecoveryTarget &target = {})
{
    Simulation simulation(asCloneOf(project, production(), 1, target).value());
    simulation.inputs.secrets.insert(secretsForClone(production(), 1, markedInputs(production()).secrets).value());
    return simulation;
}

std::string blockersOf(const Simulation &simulation)
{
    QStringList texts;
    for (const Error &error : simulation.plan().blocked)
        texts << error.what;
    return texts.join('\n').toStdString();
}

std::vector<Command> restoreCommands(const Plan &plan)
{
    std::vector<Command> commands;
    if (const Step *step = plan.find("pg1/restore")) {
        for (const Change &change : step->changes)
            commands.insert(commands.end(), change.commands.begin(), change.commands.end());
    }
    return commands;
}

bool hasFinding(const Project &project, const char *rule, Severity severity = Severity::Problem)
{
    return std::ranges::any_of(validate(project), [&](const Finding &finding) {
        return finding.rule == QLatin1String(rule) && finding.severity == severity;
    });
}

TEST(Clone, GetsTheSettingsThatTheDataNeedsAndOnlyTheRepositorySecrets)
{
    Project source = production();
    source.postgres.version = 17;
    source.postgres.locale = "de_DE.UTF-8";
    source.backup.second.type = RepositoryType::Posix;
    source.backup.second.encrypt = true;
    source.backup.second.retainDays = 35;
    const Project clone = asCloneOf(plainProject(), source, 2, {TargetKind::Xid, "4711", true}).value();
    EXPECT_EQ(clone.backup.source.repository.type, RepositoryType::Posix);
    EXPECT_EQ(clone.postgres.version, 17);
    EXPECT_EQ(clone.postgres.locale, source.postgres.locale);
    EXPECT_EQ(clone.postgres.extensions, source.postgres.extensions);
    EXPECT_TRUE(clone.postgres.databases == source.postgres.databases);
    EXPECT_TRUE(parseProject(formatProject(clone), "clone").value() == clone);

    const Secrets stored = markedInputs(source).secrets;
    const Secrets copied = secretsForClone(source, 2, stored).value();
    EXPECT_EQ(copied.keys(), QStringList{"source/cipher-pass"});
    EXPECT_TRUE(copied.first() == stored.value("backup2/cipher-pass"));
    EXPECT_TRUE(straySecrets(clone, copied.keys()).empty());
    EXPECT_FALSE(secretsForClone(source, 2, {}));
}

TEST(Clone, RefusesWhatCouldAffectTheSourceOrCannotRun)
{
    Project source = production();
    EXPECT_EQ(refusalOf(fullProject(), source), "");
    EXPECT_THAT(refusalOf(fullProject(), source, 2), HasSubstr("has no repository 2"));
    EXPECT_THAT(refusalOf(source, source), HasSubstr("same project id"));

    Project project = fullProject();
    project.hosts.back().address = source.hosts.front().address.toUpper();
    EXPECT_THAT(refusalOf(project, source), HasSubstr("is host pg1 of the source cluster"));
    project.ssh.jumpHost = "other-network.example.com";
    EXPECT_EQ(refusalOf(project, source), "");

    project.cluster = source.cluster;
    source.backup.second = static_cast<const RepositorySettings &>(project.backup);
    EXPECT_THAT(refusalOf(project, source), HasSubstr("would write its backups into those of the source"));

    project = fullProject();
    project.postgres.version = 17;
    source.postgres.version = 15;
    EXPECT_THAT(refusalOf(project, source), HasSubstr("runs PostgreSQL 15"));
}

TEST(Clone, MayHaveTheVersionFromBeforeAnUpgradeOfTheSource)
{
    Project source = production();
    source.postgres.version = 17;
    Project project = plainProject();
    project.postgres.version = 15;
    EXPECT_EQ(asCloneOf(project, source, 1, {TargetKind::Backup, "20261122-010000F"}).value().postgres.version, 15);
    EXPECT_FALSE(asCloneOf(project, source, 1, {}));
}

TEST(Clone, EveryMemberRequiresTheDisksThatTheRestoredDataLinksTo)
{
    const Plan plan = cloning(plainProject()).plan();
    for (const char *step : {"pg1/mounts", "pg2/mounts"})
        EXPECT_NE(plan.find(step), nullptr) << step;
}

TEST(Clone, AnEditedProjectIsValidated)
{
    Project project = cloning().project;
    project.backup.path = "/origin/";
    EXPECT_TRUE(hasFinding(project, "clone-shared-repository", Severity::Warning));
    project.cluster = "origin";
    EXPECT_TRUE(hasFinding(project, "clone-repository"));
    project.backup.source.target.value = "2026-05-01T02:00:00Z";
    EXPECT_TRUE(hasFinding(project, "clone-target"));
    EXPECT_FALSE(hasFinding(project, "clone-source"));
    project.backup.source.cluster = "origin\n[global]";
    EXPECT_TRUE(hasFinding(project, "clone-source"));
    project.backup.source = {"origin", {}, {}};
    EXPECT_TRUE(hasFinding(project, "clone-source"));
}

TEST(Clone, OnlyReadingCommandsGetTheSourceAndOnlyUntilTheDataIsInstalled)
{
    const Simulation simulation = cloning();
    const Plan plan = simulation.plan();
    EXPECT_EQ(summarizePlan(simulation.project, simulation.facts, plan).headline,
              "Create cluster prod as a clone of origin");
    EXPECT_TRUE(waitsFor(plan, "pg1/patroni", "pg1/restore"));
    const std::vector<Command> commands = restoreCommands(plan);
    ASSERT_EQ(commands.size(), 6U);
    EXPECT_TRUE(commands[0].display().contains("repo-ls backup/prod"));
    EXPECT_TRUE(commands[2].argv().last().contains(R"("stanza":"origin")"));
    EXPECT_TRUE(commands[3].display().startsWith("rm -f -- /run/postgresql/howdah-source-prod/"));
    EXPECT_TRUE(commands[4].display().startsWith("mv "));

    QStringList sections;
    for (const QString &section : QString::fromUtf8(commands[1].input()).split("\n[")) {
        if (section.contains("repo1-path=/origin"))
            sections << section.section(']', 0, 0);
    }
    EXPECT_EQ(sections.join(' '), "global:info global:repo-ls global:repo-get global:restore global:archive-get");
    for (const Step &step : plan.steps) {
        for (const Change &change : step.changes) {
            for (const Command &command : change.commands) {
                EXPECT_TRUE(command == commands[1] || !command.input().contains("/origin")) << step.id.toStdString();
                EXPECT_FALSE(command.fullText().contains(secretMarker)) << step.id.toStdString();
            }
        }
    }
}

TEST(Clone, WithoutBackupsItStillGetsPgbackrest)
{
    const Simulation simulation = cloning(plainProject());
    EXPECT_EQ(restoreCommands(simulation.plan()).size(), 4U);
    EXPECT_TRUE(wantedPackages(simulation.project, simulation.project.hosts.front(), simulation.facts["pg1"])
                    .value()
                    .contains("pgbackrest"));
}

TEST(Clone, ThePlanRefusesWhatTheRestoreWouldLack)
{
    Simulation simulation = cloning();
    EXPECT_EQ(blockersOf(simulation), "");
    simulation.inputs.secrets.remove("source/cipher-pass");
    simulation.project.backup.source.repository.s3.caFile = "missing.pem";
    simulation.facts["pg2"].files["/etc/patroni_origin.yml"].kind = FileKind::File;
    for (const char *text : {"source/cipher-pass", "missing.pem", "pg2 is a member of the source cluster"})
        EXPECT_THAT(blockersOf(simulation), HasSubstr(text));
    EXPECT_TRUE(refusalOfCloneHosts(simulation.project, simulation.facts));
    EXPECT_THAT(blockersOf(cloning(fullProject(), {TargetKind::Time, "yesterday"})), HasSubstr("backup.source.target"));
}

TEST(Clone, TheSourceHasNoEffectOnceThereIsDataOrWithStartFromBackup)
{
    Simulation deployed = converged(fullProject());
    deployed.project.backup.source = cloning().project.backup.source;
    EXPECT_EQ(textOf(deployed.plan()).toStdString(), "nothing to do\n");
    EXPECT_TRUE(requiredSecrets(deployed.project).size() == requiredSecrets(fullProject()).size());
    EXPECT_TRUE(
        refusalOfCloneHosts(deployed.project, deployed.facts).value_or(Error()).what.contains("already deployed"));

    Simulation lost = cloning();
    lost.project.backup.startFromBackup = true;
    EXPECT_FALSE(summariesOf(lost.plan(), "pg1/restore").contains("origin"));
}

} // namespace
} // namespace howdah::test::clone_test
