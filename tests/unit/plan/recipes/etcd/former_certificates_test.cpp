#include "core/facts/host/out_of_service.h"
#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/project/tls_names.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/deploy/exposed_secrets.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::former_certificates_test {
namespace {

const QDateTime now = QDateTime::fromSecsSinceEpoch(1'900'000'000).toUTC();

Project fourMembers()
{
    Project project = plainProject();
    project.security.tls = true;
    project.hosts.push_back(project.hosts.front());
    project.hosts.back().name = "pg4";
    project.hosts.back().address = "10.1.0.14";
    project.hosts.back().clusterAddress.clear();
    project.hosts.back().roles = {Role::Postgres};
    return project;
}

class FormerCertificates : public testing::Test {
protected:
    void SetUp() override
    {
        secrets().removeIf([](const Secrets::iterator &secret) { return secret.key().startsWith("tls/"); });
        ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now));
        deploy();
        original = certificate("pg4");
    }

    Secrets &secrets() { return cluster.inputs.secrets; }
    QByteArray certificate(const QString &host) { return identityOf(secrets(), host).certificate; }

    void deploy()
    {
        ASSERT_TRUE(revokeFormerCertificates(cluster.project, cluster.facts, secrets(), now));
        const Plan plan = cluster.plan();
        ASSERT_TRUE(plan.blocked.empty()) << describe(plan.blocked.front()).toStdString();
        recordAs(cluster, "dba", false);
        cluster.run(plan);
        recordAs(cluster, "dba");
        EXPECT_TRUE(cluster.plan().isEmpty());
    }

    void losePg4()
    {
        cluster.project.hosts.pop_back();
        cluster.facts.remove("pg4");
        for (HostFacts &host : cluster.facts) {
            if (!host.patroniCluster)
                continue;
            QJsonArray members = host.patroniCluster->value("members").toArray();
            members.removeLast();
            host.patroniCluster->insert("members", members);
        }
    }

    void forgetRecordedCertificates()
    {
        ClusterRecord record = recordIn(cluster.facts, "prod").record.value();
        record.certificates.clear();
        for (const Host *member : cluster.project.withRole(Role::Postgres))
            putRecord(cluster.facts[member->name], "prod", formatRecord(record));
    }

    QByteArray fileOnPg2(const QString &path)
    {
        return cluster.facts["pg2"].file(path).content.value_or(Secret()).reveal();
    }
    bool isRefused(const QByteArray &certificate) { return isRevoked(certificate, fileOnPg2(tlsRevokedFile("prod"))); }
    QByteArray unrevoked() { return fileOnPg2(tlsUnrevokedFile("prod")); }

    Simulation cluster{fourMembers()};
    QByteArray original;
};

TEST_F(FormerCertificates, EveryCertificateOfAHostThatLeavesIsRevoked)
{
    const Secrets own = secrets();
    cluster.project.security.names << "db.example.net";
    ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now));
    deploy();
    const QByteArray ofColleague = certificate("pg4");
    EXPECT_FALSE(isRefused(original));

    secrets() = own;
    losePg4();
    ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now));
    const Advice exposed = exposedSecretsAdvice(cluster.project, cluster.facts, cluster.project);
    ASSERT_EQ(exposed.tasks.size(), 1U);
    EXPECT_TRUE(exposed.tasks.front().command.contains("postgres/replication"));
    deploy();
    EXPECT_TRUE(isRefused(original));
    EXPECT_TRUE(isRefused(ofColleague));
    EXPECT_FALSE(isRefused(certificate("pg1")));
    EXPECT_EQ(unrevoked(), "");
}

TEST_F(FormerCertificates, AHostThatAnEarlierReleaseRemovedIsRevoked)
{
    losePg4();
    recordAs(cluster, "earlier");
    forgetRecordedCertificates();
    deploy();
    EXPECT_TRUE(isRefused(original));
}

TEST_F(FormerCertificates, WithoutTheCaKeyTheRevocationStaysPending)
{
    losePg4();
    const Secret key = secrets().take(secret_name::authorityKey);
    deploy();
    EXPECT_EQ(unrevoked(), "pg4\n");
    secrets().remove(secret_name::hostCertificate("pg4"));
    secrets().insert(secret_name::authorityKey, key);
    deploy();
    EXPECT_TRUE(isRefused(original));
    EXPECT_EQ(unrevoked(), "");
}

TEST_F(FormerCertificates, AnUnknownCertificateStaysPendingUntilTheCaIsRotated)
{
    forgetRecordedCertificates();
    losePg4();
    secrets().remove(secret_name::hostCertificate("pg4"));
    secrets().remove(secret_name::hostKey("pg4"));
    for (int step = 0; step < 3; ++step) {
        deploy();
        EXPECT_EQ(unrevoked(), "pg4\n");
        ASSERT_TRUE(changeAuthority(cluster.project, secrets(), now));
    }
    deploy();
    EXPECT_EQ(unrevoked(), "");
}

TEST_F(FormerCertificates, ACertificateThatWasNeverInstalledDoesNotStandForTheInstalledOne)
{
    forgetRecordedCertificates();
    cluster.project.security.names << "db.example.net";
    ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now));
    losePg4();
    deploy();
    EXPECT_EQ(unrevoked(), "pg4\n");
}

TEST_F(FormerCertificates, AFormerKeyStaysFormerWhenItGetsAnotherCertificate)
{
    const Secret key = secrets().take(secret_name::authorityKey);
    const Secret former = secrets().value(secret_name::hostKey("pg4"));
    cluster.facts["pg4"].files.remove(tlsCertificateFile("prod", "postgres"));
    deploy();
    EXPECT_EQ(unrevoked(), "pg4\n");
    secrets().insert(secret_name::authorityKey, key);
    cluster.project.security.names << "db.example.net";
    ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now));
    deploy();
    EXPECT_FALSE(secrets().value(secret_name::hostKey("pg4")) == former);
}

TEST_F(FormerCertificates, BackupsFromAReplicaDoNotBlockARevocation)
{
    cluster.project.backup.fromReplica = true;
    losePg4();
    deploy();
    EXPECT_TRUE(isRefused(original));
}

TEST_F(FormerCertificates, AReinstalledHostGetsANewKeyOnce)
{
    cluster.facts["pg4"].files.remove(tlsCertificateFile("prod", "postgres"));
    deploy();
    EXPECT_TRUE(isRefused(original));
    EXPECT_FALSE(isRefused(certificate("pg4")));
    EXPECT_EQ(unrevoked(), "");
}

TEST_F(FormerCertificates, AHostThatIsOutOfServiceAndOffKeepsItsKey)
{
    cluster.facts["pg4"] = recalledFacts("pg4", rememberedFacts(cluster.facts["pg4"]));
    ASSERT_TRUE(revokeFormerCertificates(cluster.project, cluster.facts, secrets(), now));
    EXPECT_EQ(revokedCount(secrets()), 0);
}

TEST_F(FormerCertificates, AHostThatWasOnlyPlannedRestartsNothing)
{
    Project planned = cluster.project;
    planned.hosts.push_back(planHost("pg9", "10.1.0.19", {Role::Postgres}));
    ASSERT_TRUE(completeCertificates(planned, secrets(), now.addDays(1)));
    ASSERT_TRUE(revokeFormerCertificates(cluster.project, cluster.facts, secrets(), now));
    EXPECT_TRUE(cluster.plan().isEmpty());
}

TEST_F(FormerCertificates, EtcdIsRestartedOnlyWhileTheOtherMembersAreHealthy)
{
    losePg4();
    ASSERT_TRUE(revokeFormerCertificates(cluster.project, cluster.facts, secrets(), now));
    const Plan plan = cluster.plan();
    const std::vector<Change> &changes = plan.find("pg1/etcd-revoked")->changes;
    const auto wait = std::ranges::find_if(changes, [](const Change &change) { return change.until.has_value(); });
    const auto restart = std::ranges::find_if(changes, [](const Change &change) { return !change.restarts.isEmpty(); });
    ASSERT_TRUE(wait < restart && restart != changes.end());
    const Result<CommandOutput> none;
    EXPECT_EQ(wait->until.value_or(Wait()).check({cluster.facts, none}).kind, WaitState::Kind::Met);
    cluster.facts["pg3"].etcdHealth.reset();
    EXPECT_EQ(wait->until.value_or(Wait()).check({cluster.facts, none}).kind, WaitState::Kind::Pending);
}

TEST_F(FormerCertificates, SecretsFromBeforeARemovalWorkAndThoseFromBeforeARenewalDoNot)
{
    const Secrets before = secrets();
    losePg4();
    deploy();
    secrets() = before;
    deploy();
    EXPECT_TRUE(isRefused(original));

    ASSERT_TRUE(completeCertificates(cluster.project, secrets(), now, {"pg1"}));
    deploy();
    secrets() = before;
    ASSERT_TRUE(revokeFormerCertificates(cluster.project, cluster.facts, secrets(), now));
    EXPECT_TRUE(secrets() == before);
    EXPECT_FALSE(cluster.plan().blocked.empty());
}

} // namespace
} // namespace howdah::test::former_certificates_test
