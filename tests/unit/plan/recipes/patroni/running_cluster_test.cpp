// What a deployment must not do to a cluster that is there, whatever the project and its secrets say by now.

#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"

#include <gmock/gmock.h>

#include <QFile>

namespace howdah::test::running_cluster_test {
namespace {

using test::converged;
using test::fullProject;
using test::plainProject;
using test::Simulation;
using testing::HasSubstr;

/// That all refusals of the plan say it, and that there is one.
void expectRefused(const Simulation &simulation, const char *text)
{
    const Plan plan = simulation.plan();
    EXPECT_FALSE(plan.blocked.empty()) << text;
    for (const Error &error : plan.blocked) {
        EXPECT_THAT(error.what.toStdString(), HasSubstr(text));
        EXPECT_FALSE(error.hint.isEmpty());
    }
}

/// The members as Patroni lists them.
void list(Simulation &simulation, const QStringList &names, int port)
{
    QJsonArray members;
    for (const QString &name : names)
        members.append(QJsonObject{{"name", name}, {"role", "replica"}, {"port", port}});
    simulation.facts["pg1"].patroniCluster = QJsonObject{{"members", members}};
}

Secret contentOf(const char *name)
{
    QFile file(test::sourcePath(QStringLiteral("/tests/cases/tls/%1.pem").arg(QLatin1String(name))));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << file.fileName().toStdString();
    return Secret(file.readAll());
}

TEST(RunningCluster, KeepsThePassphraseOfItsBackups)
{
    Project project = fullProject();
    project.backup.encrypt = true;
    Simulation simulation(project);
    simulation.run();
    ASSERT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    simulation.inputs.secrets.insert(QLatin1String(secret_name::repositoryCipher), Secret(QByteArray("of-a-typo")));
    expectRefused(simulation, "the secret \"backup/cipher-pass\" on pg1 differs");
}

TEST(RunningCluster, TakesNoSecretsOfAnother)
{
    Simulation simulation = converged(fullProject());
    for (Secret &secret : simulation.inputs.secrets)
        secret = Secret("new-" + secret.reveal());
    const Plan plan = simulation.plan();
    EXPECT_TRUE(std::any_of(plan.blocked.begin(), plan.blocked.end(), [](const Error &error) {
        return error.what == "none of this project's secrets matches the running cluster prod";
    })) << test::textOf(plan).toStdString();
}

TEST(RunningCluster, ForgetsNoMemberThatRuns)
{
    Simulation simulation = converged(plainProject());
    list(simulation, {"pg1", "pg2", "pg3"}, 5432);
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    list(simulation, {"pg1", "pg2", "pg3", "pg4"}, 5432);
    expectRefused(simulation, "pg4 is a running member of cluster prod");
    list(simulation, {"pg1", "pg2", "pg3", "lb1"}, 5432);
    expectRefused(simulation, "lb1 is a running member of cluster prod");
}

TEST(RunningCluster, KeepsItsPort)
{
    Simulation simulation = converged(plainProject());
    list(simulation, {"pg1", "pg2", "pg3"}, 5432);
    simulation.project.postgres.port = 5433;
    expectRefused(simulation, "PostgreSQL on pg1 listens on port 5432, but the project specifies port 5433");
}

TEST(RunningCluster, TagsOnlyAReplicaNofailover)
{
    Simulation simulation = converged(plainProject());
    simulation.project.hosts[1].tags.noFailover = true;
    EXPECT_TRUE(simulation.plan().blocked.empty());
    simulation.project.hosts[0].tags.noFailover = true;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked[0].code, "unsupported-change");
}

TEST(RunningCluster, RefusesAnotherOwnerOfADatabase)
{
    Project project = plainProject();
    project.postgres.databases = {Database{.name = "shop", .owner = "seller"}};
    Simulation simulation = converged(project);
    recordAs(simulation, "anna");
    EXPECT_TRUE(simulation.plan().blocked.empty());
    simulation.project.postgres.databases[0].owner = "postgres";
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked[0].code, "unsupported-change");
}

TEST(RunningCluster, ArchivesIntoNoRepositoryOfAnother)
{
    Simulation simulation = converged(fullProject());
    QJsonObject stanza = simulation.facts["pg1"].backupInfo->first().toObject();
    const auto belongsTo = [&](qint64 identifier) {
        stanza.insert("db", QJsonArray{QJsonObject{{"id", 2}, {"system-id", identifier}},
                                       QJsonObject{{"id", 1}, {"system-id", qint64{7000000000000000001}}}});
        simulation.facts["pg1"].backupInfo = QJsonArray{stanza};
    };
    belongsTo(7711140114283767723);
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    belongsTo(7711140114283767724);
    expectRefused(simulation, "the repository contains backups of a different cluster named prod");
}

TEST(RunningCluster, LeavesItsBackupsToWhoLostAllData)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        for (const QString &data : host.control.keys())
            host.files.remove(data);
        host.control.clear();
        host.patroni.reset();
    }
    expectRefused(simulation, "no member has a data directory for cluster prod, but the repository contains backups of "
                              "the cluster (reported by pg1)");
}

TEST(RunningCluster, KeepsThePlacesOfItsVoters)
{
    Simulation simulation = converged(plainProject());
    for (HostFacts &host : simulation.facts) {
        if (host.etcdMembers)
            host.etcdMembers =
                QJsonArray{QJsonObject{{"name", "pg1"}, {"peerURLs", QJsonArray{"https://10.1.0.11:2380"}}},
                           QJsonObject{{"name", "pg2"}, {"peerURLs", QJsonArray{"https://10.1.0.12:2380"}}},
                           QJsonObject{{"name", "pg3"}, {"peerURLs", QJsonArray{"https://10.1.0.13:2380"}}}};
    }
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    simulation.project.etcd.peerPort = 12380;
    expectRefused(simulation, "the other etcd members reach pg");
}

TEST(RunningCluster, AnEmptyMemberWaitsForThoseThatHoldTheData)
{
    Simulation simulation = converged(plainProject());
    for (HostFacts &host : simulation.facts) {
        host.patroni.reset();
        host.postgres = {};
        host.units["patroni_prod.service"].active = "inactive";
    }
    HostFacts &empty = simulation.facts["pg1"];
    empty.control.clear();
    empty.files["/var/lib/postgresql/data_prod"] = {};
    const Plan plan = simulation.plan();
    ASSERT_TRUE(plan.blocked.empty()) << describe(plan.blocked.front()).toStdString();
    ASSERT_NE(plan.find("pg1/patroni"), nullptr);
    EXPECT_TRUE(plan.find("pg1/patroni")->needs.contains("pg2/patroni"));
    EXPECT_FALSE(plan.find("pg3/patroni")->needs.contains("pg2/patroni")) << "it may be the one that can lead";
}

TEST(RunningCluster, TakesItsAuthorityRenewedWithTheOldKey)
{
    Simulation simulation(plainProject());
    simulation.inputs.secrets.insert(QLatin1String(secret_name::authority), contentOf("authority"));
    for (const char *host : {"pg1", "pg2", "pg3"})
        simulation.inputs.secrets.insert(secret_name::hostCertificate(host), contentOf("host"));
    simulation.run();
    ASSERT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    simulation.inputs.secrets.insert(QLatin1String(secret_name::authority), contentOf("renewed-authority"));
    const Plan plan = simulation.plan();
    ASSERT_TRUE(plan.blocked.empty()) << describe(plan.blocked.front()).toStdString();
    EXPECT_FALSE(plan.find("pg2/etcd")->restarts().isEmpty()) << "etcd reads it when it starts";
    EXPECT_TRUE(plan.find("pg2/etcd")->needs.contains("pg1/etcd-health")) << "one voter at a time";
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

} // namespace
} // namespace howdah::test::running_cluster_test
