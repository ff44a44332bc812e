// What a plan reads before it is made: facts of the hosts, files of the DBA's machine.

#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QTemporaryFile>

namespace howdah::test::plan_inputs_test {
namespace {

using test::fullProject;
using test::Simulation;

TEST(FactRequest, facts_that_are_asked_are_those_that_are_used)
{
    for (const test::Scenario &scenario : test::scenarios()) {
        Simulation simulation = scenario.make();
        simulation.run();
        for (const Host &host : simulation.project.hosts) {
            const FactRequest request = factRequest(simulation.project, host);
            // What the script looks for by itself has a name that nobody knows before.
            for (const QString &path : simulation.facts[host.name].files.keys())
                EXPECT_TRUE(request.files.contains(path) || request.directories.contains(path)
                            || path.startsWith("/etc/postgresql/") || path.startsWith("/etc/dnf/"))
                    << scenario.name << ": " << host.name.toStdString() << " is not asked for " << path.toStdString();
            for (const QString &unit : simulation.facts[host.name].units.keys())
                EXPECT_TRUE(request.units.contains(unit)) << scenario.name << ": " << unit.toStdString();
            for (const QString &package :
                 wantedPackages(simulation.project, host, simulation.facts[host.name]).value_or(QStringList()))
                EXPECT_TRUE(request.packages.contains(package)) << scenario.name << ": " << package.toStdString();
            for (const QString &directory : simulation.facts[host.name].control.keys())
                EXPECT_TRUE(request.dataDirectories.contains(directory)) << scenario.name;
        }
    }
}

TEST(FactRequest, statistics_are_asked_of_load_balancers)
{
    const Project project = fullProject();
    for (const Host &host : project.hosts)
        EXPECT_EQ(factRequest(project, host).proxies, host.has(Role::Haproxy)) << host.name.toStdString();
}

TEST(FactRequest, a_file_is_asked_for_either_with_or_without_its_content)
{
    for (const test::Scenario &scenario : test::scenarios()) {
        const Project project = scenario.make().project;
        for (const Host &host : project.hosts) {
            const FactRequest request = factRequest(project, host);
            for (const QString &path : request.files + request.directories)
                EXPECT_TRUE(path.startsWith('/')) << path.toStdString();
            for (const QString &path : request.files)
                EXPECT_FALSE(request.directories.contains(path)) << path.toStdString();
        }
    }
}

TEST(PlanInputs, local_files_are_read_or_named)
{
    Project project = fullProject();
    QTemporaryFile ca;
    ASSERT_TRUE(ca.open());
    ca.write("-----BEGIN CERTIFICATE-----\n");
    ca.close();
    project.backup.s3.caFile = ca.fileName();
    const Result<PlanInputs> inputs = readPlanInputs(project, {});
    ASSERT_TRUE(inputs);
    EXPECT_EQ(inputs->backupCa, QByteArray("-----BEGIN CERTIFICATE-----\n"));

    project.backup.s3.caFile = "/no/such/ca.pem";
    const Result<PlanInputs> missing = readPlanInputs(project, {});
    ASSERT_FALSE(missing);
    EXPECT_EQ(missing.error().kind, ErrorKind::Io);
    EXPECT_TRUE(missing.error().what.contains("/no/such/ca.pem (backup.s3.ca_file)"));

    project.backup.type = RepositoryType::Posix;
    EXPECT_TRUE(readPlanInputs(project, {})) << "what is not used is not read";
    project.packages.source = PackageSource::Custom;
    project.packages.repository.keyFile = "/no/such/key.asc";
    EXPECT_TRUE(readPlanInputs(project, {}).error().what.contains("packages.repository.key_file"));
}

} // namespace
} // namespace howdah::test::plan_inputs_test
