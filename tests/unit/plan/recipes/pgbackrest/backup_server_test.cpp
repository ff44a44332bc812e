#include "core/project/tls_names.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::backup_server_test {
namespace {

void issue(Simulation &simulation, const QStringList &anew = {})
{
    const QDateTime now(QDate(2030, 1, 1), QTime(0, 0), Qt::UTC);
    ASSERT_TRUE(completeCertificates(simulation.project, simulation.inputs.secrets, now, anew));
}

Simulation withCertificates()
{
    Project project = fullProject();
    project.security.tls = true;
    Simulation simulation(project);
    for (const QString &name : simulation.inputs.secrets.keys()) {
        if (name.startsWith("tls/"))
            simulation.inputs.secrets.remove(name);
    }
    issue(simulation);
    return simulation;
}

QStringList admittedNames(const Plan &plan)
{
    QStringList names;
    for (const Step &step : plan.steps) {
        for (const Change &change : step.id == "pg1/backup-server" ? step.changes : std::vector<Change>()) {
            for (const FileDiff &diff : change.diffs)
                names += diff.after.split('\n').filter("tls-server-auth=");
        }
    }
    std::ranges::transform(names, names.begin(), [](const QString &line) { return line.section('=', 1, 1); });
    return names;
}

TEST(BackupServer, AdmitsOnlyTheMembersAndOnlyIfTheProjectAsks)
{
    Simulation simulation = withCertificates();
    EXPECT_EQ(admittedNames(simulation.plan()), QStringList());
    simulation.project.backup.fromReplica = true;
    EXPECT_EQ(admittedNames(simulation.plan()), QStringList({"pg1", "pg2", "pg3"}));
}

TEST(BackupServer, DoesNotAdmitTheNameOfARevokedCertificate)
{
    Simulation simulation = withCertificates();
    const QStringList members{"pg1", "pg2", "pg3"};
    issue(simulation, members);
    simulation.project.backup.fromReplica = true;
    ASSERT_FALSE(simulation.plan().blocked.empty());
    EXPECT_EQ(simulation.plan().blocked.front().code, "outdated-secrets");

    issue(simulation, members);
    const Plan plan = simulation.plan();
    EXPECT_TRUE(plan.blocked.empty());
    issue(simulation, members);
    QStringList names = members + admittedNames(plan) + admittedNames(simulation.plan());
    EXPECT_EQ(names.size(), 9);
    EXPECT_EQ(names.removeDuplicates(), 0);
}

} // namespace
} // namespace howdah::test::backup_server_test
