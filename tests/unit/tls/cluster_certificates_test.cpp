#include "core/tls/cluster_certificates.h"

#include "core/project/tls_names.h"
#include "core/tls/certificate.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::cluster_certificates_test {
namespace {

const QDateTime today(QDate(2026, 11, 23), QTime(12, 0), Qt::UTC);

Host hostOf(const QString &name, const QString &address, std::set<Role> roles)
{
    Host host;
    host.name = name;
    host.address = address;
    host.roles = std::move(roles);
    return host;
}

Project sample()
{
    Project project;
    project.cluster = QStringLiteral("prod");
    project.hosts = {hostOf("pg1", "10.1.0.11", {Role::Postgres, Role::Etcd}), hostOf("e1", "10.1.0.12", {Role::Etcd}),
                     hostOf("lb1", "10.1.0.20", {Role::Haproxy})};
    return project;
}

QByteArray text(const Secrets &secrets, const QString &name)
{
    return secrets.value(name).reveal();
}

TEST(ClusterCertificates, a_new_cluster_gets_an_authority_and_a_certificate_for_each_server)
{
    Secrets secrets;
    const Result<bool> made = completeCertificates(sample(), secrets, today);
    ASSERT_TRUE(made && *made);
    EXPECT_EQ(secrets.keys(),
              (QStringList{"tls/ca", "tls/ca-key", "tls/e1", "tls/e1-key", "tls/pg1", "tls/pg1-key", "tls/revoked"}));
    EXPECT_TRUE(isIssuedBy(text(secrets, "tls/pg1"), text(secrets, "tls/ca")));
    const Result<CertificateInfo> info = readCertificate(text(secrets, "tls/pg1"));
    EXPECT_LT(info->from, today) << "good for hosts whose clock is behind";
    EXPECT_GT(info->until, today.addYears(4));
}

/// An earlier release gave the pooler its host's key, which etcd accepts.
TEST(ClusterCertificates, a_pooler_gets_its_own_key_once_the_ca_key_is_at_hand)
{
    Project earlier = sample();
    earlier.hosts[0].roles.insert(Role::Haproxy);
    earlier.pooler.enabled = true;
    const Project project = earlier;
    earlier.hosts[2].roles.insert(Role::Etcd);
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(earlier, secrets, today));
    secrets.removeIf([](const Secrets::iterator &secret) { return secret.key().contains("pooler@"); });
    const Secret authorityKey = secrets.take("tls/ca-key");
    EXPECT_EQ(completeCertificates(project, secrets, today).value_or(true), false);
    EXPECT_EQ(identityOf(secrets, "pooler@lb1").key, secrets.value("tls/lb1-key"));

    secrets.insert("tls/ca-key", authorityKey);
    ASSERT_TRUE(completeCertificates(project, secrets, today));
    for (const QString &host : QStringList{"pg1", "lb1"}) {
        const Identity identity = identityOf(secrets, poolerHolder(host));
        EXPECT_NE(identity.key, identityOf(secrets, host).key);
        EXPECT_EQ(certificatesIn(identity.certificate).size(), 2);
        EXPECT_EQ(isRevoked(text(secrets, "tls/" + host), text(secrets, "tls/revoked")), host == "lb1");
    }
    EXPECT_EQ(completeCertificates(project, secrets, today).value_or(true), false);
}

TEST(ClusterCertificates, another_cluster_does_not_trust_a_poolers_certificates)
{
    Project project = sample();
    project.pooler.enabled = true;
    Secrets own;
    Secrets other;
    ASSERT_TRUE(completeCertificates(project, own, today));
    ASSERT_TRUE(completeCertificates(project, other, today));
    const auto certificates = certificatesIn(identityOf(own, poolerHolder("lb1")).certificate);
    ASSERT_EQ(certificates.size(), 2);
    for (const QByteArray &certificate : certificates) {
        EXPECT_TRUE(isIssuedBy(certificate, text(own, "tls/ca")));
        EXPECT_FALSE(isIssuedBy(certificate, text(other, "tls/ca")));
    }
}

// The DBA named a CA of their own, the plan was refused, and they took it back: the hosts still trust the first one, by its key.
TEST(ClusterCertificates, a_ca_that_was_tried_out_costs_no_key)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    const Secrets before = secrets;
    const Result<Identity> other = makeAuthority({"Example CA", {}, today, 365});
    ASSERT_TRUE(other);
    QTemporaryDir folder;
    Project tried = sample();
    tried.security.caFile = folder.filePath("ca.pem");
    tried.security.caKeyFile = folder.filePath("ca.key");
    const auto write = [](const QString &name, const QByteArray &content) {
        QFile file(name);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    };
    write(tried.security.caFile, other->certificate);
    write(tried.security.caKeyFile, other->key.reveal());
    ASSERT_TRUE(completeCertificates(tried, secrets, today));
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    EXPECT_EQ(secrets.value("tls/ca-key"), before.value("tls/ca-key"));
    EXPECT_TRUE(isIssuedBy(text(before, "tls/pg1"), text(secrets, "tls/ca"))) << "what is on the hosts stays good";
}

TEST(ClusterCertificates, what_is_there_stays)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    const Secrets before = secrets;
    const Result<bool> again = completeCertificates(sample(), secrets, today.addYears(4));
    ASSERT_TRUE(again);
    EXPECT_FALSE(*again);
    EXPECT_EQ(secrets, before);
}

TEST(ClusterCertificates, a_key_that_is_kept_elsewhere_is_missed_only_where_it_has_to_sign)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    const Secret key = secrets.take("tls/ca-key");
    const Secrets apart = secrets;
    const Result<bool> nothingDue = completeCertificates(sample(), secrets, today);
    ASSERT_TRUE(nothingDue);
    EXPECT_FALSE(*nothingDue);
    EXPECT_EQ(secrets, apart);

    const Result<bool> due = completeCertificates(sample(), secrets, today, certificateHolders(sample()));
    ASSERT_FALSE(due);
    EXPECT_TRUE(due.error().hint.contains("tls/ca-key"));
    EXPECT_EQ(secrets, apart) << "no second CA takes the place of the one that the cluster trusts";

    secrets.insert("tls/ca-key", key);
    EXPECT_TRUE(completeCertificates(sample(), secrets, today, certificateHolders(sample())));
}

TEST(ClusterCertificates, near_its_end_a_certificate_is_renewed_and_nothing_else)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    Secrets late = secrets;
    const Result<bool> renewed = completeCertificates(sample(), late, today.addDays(certificateDays - renewalDays));
    ASSERT_TRUE(renewed && *renewed);
    EXPECT_EQ(late["tls/ca"], secrets["tls/ca"]);
    EXPECT_EQ(late["tls/pg1-key"], secrets["tls/pg1-key"]);
    EXPECT_NE(late["tls/pg1"], secrets["tls/pg1"]);
}

TEST(ClusterCertificates, of_a_stolen_host_are_revoked_with_their_key)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    const Secrets before = secrets;
    const Result<bool> renewed = completeCertificates(sample(), secrets, today, {"pg1"});
    ASSERT_TRUE(renewed && *renewed);
    for (const char *same : {"tls/ca", "tls/ca-key", "tls/e1", "tls/e1-key"})
        EXPECT_EQ(secrets[same], before[same]) << same;
    for (const char *made : {"tls/pg1", "tls/pg1-key", "tls/revoked"})
        EXPECT_NE(secrets[made], before[made]) << made;
    EXPECT_TRUE(isIssuedBy(text(secrets, "tls/pg1"), text(secrets, "tls/ca")));
    EXPECT_TRUE(isRevoked(text(before, "tls/pg1"), text(secrets, "tls/revoked")));
    EXPECT_FALSE(isRevoked(text(secrets, "tls/pg1"), text(secrets, "tls/revoked")));
    EXPECT_FALSE(isRevoked(text(secrets, "tls/e1"), text(secrets, "tls/revoked")));

    const Secrets first = secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today, certificateHolders(sample())));
    for (const Secrets &earlier : {before, first})
        EXPECT_TRUE(isRevoked(text(earlier, "tls/pg1"), text(secrets, "tls/revoked"))) << "the list keeps what it has";
}

TEST(ClusterCertificates, change_to_another_authority_that_everybody_trusts_first)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    const Secrets before = secrets;
    ASSERT_EQ(changeAuthority(sample(), secrets, today), AuthorityChange::Announced);
    EXPECT_EQ(certificatesIn(text(secrets, "tls/ca")).size(), 2);
    EXPECT_EQ(secrets["tls/pg1"], before["tls/pg1"]);
    EXPECT_FALSE(completeCertificates(sample(), secrets, today).value()) << "a deployment in between changes nothing";

    ASSERT_EQ(changeAuthority(sample(), secrets, today), AuthorityChange::Changed);
    EXPECT_EQ(certificatesIn(text(secrets, "tls/ca")).size(), 2);
    EXPECT_NE(secrets["tls/ca-key"], before["tls/ca-key"]);
    EXPECT_TRUE(isIssuedBy(text(secrets, "tls/pg1"), text(secrets, "tls/ca")));
    EXPECT_FALSE(isIssuedBy(text(secrets, "tls/pg1"), text(before, "tls/ca")));
    EXPECT_FALSE(completeCertificates(sample(), secrets, today).value());

    ASSERT_EQ(changeAuthority(sample(), secrets, today), AuthorityChange::Ended);
    EXPECT_EQ(certificatesIn(text(secrets, "tls/ca")).size(), 1);
    EXPECT_FALSE(isIssuedBy(text(before, "tls/pg1"), text(secrets, "tls/ca"))) << "the old ones open nothing";
    EXPECT_FALSE(completeCertificates(sample(), secrets, today).value());
    EXPECT_EQ(secrets.keys(), before.keys());
}

TEST(ClusterCertificates, a_key_of_an_earlier_authority_counts_as_missing)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    secrets["tls/ca-key"] = makeAuthority({"Earlier CA", {}, today, 365})->key;
    EXPECT_FALSE(completeCertificates(sample(), secrets, today).value());
    EXPECT_TRUE(lacksAuthorityKey(sample(), secrets));
}

TEST(ClusterCertificates, a_revoked_certificate_is_replaced_together_with_its_key)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    Secrets renewed = secrets;
    ASSERT_TRUE(completeCertificates(sample(), renewed, today, {"pg1"}));
    secrets["tls/revoked"] = renewed["tls/revoked"];
    const Secret key = secrets["tls/pg1-key"];
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    EXPECT_FALSE(isRevoked(text(secrets, "tls/pg1"), text(secrets, "tls/revoked")));
    EXPECT_NE(secrets["tls/pg1-key"], key);
}

TEST(ClusterCertificates, follow_a_changed_address_of_their_host_alone)
{
    Secrets secrets;
    Project project = sample();
    ASSERT_TRUE(completeCertificates(project, secrets, today));
    const Secrets before = secrets;
    project.hosts[1].clusterAddress = "10.9.0.12";
    const Result<bool> made = completeCertificates(project, secrets, today);
    ASSERT_TRUE(made && *made);
    EXPECT_NE(secrets["tls/e1"], before["tls/e1"]);
    EXPECT_EQ(secrets["tls/pg1"], before["tls/pg1"]);
}

TEST(ClusterCertificates, are_made_anew_when_a_certificate_was_mangled)
{
    Secrets secrets;
    ASSERT_TRUE(completeCertificates(sample(), secrets, today));
    secrets["tls/pg1"] = secrets["tls/e1"];
    const Result<bool> made = completeCertificates(sample(), secrets, today);
    ASSERT_TRUE(made && *made);
    EXPECT_TRUE(belongTogether({text(secrets, "tls/pg1"), secrets["tls/pg1-key"]}));
}

TEST(ClusterCertificates, of_members_name_the_way_that_clients_take)
{
    Project project = sample();
    project.security.names = {"db.example.net", "fd00::5"};
    const QStringList names = certificateNames(project, project.hosts[0]);
    for (const char *name :
         {"pg1", "10.1.0.11", "lb1", "10.1.0.20", "db.example.net", "fd00::5", "localhost", "127.0.0.1"})
        EXPECT_TRUE(names.contains(QLatin1String(name))) << name;
    EXPECT_FALSE(certificateNames(project, project.hosts[1]).contains("lb1")) << "etcd is not behind the balancer";
}

TEST(ClusterCertificates, a_project_without_tls_gets_none)
{
    Project project = sample();
    project.security.tls = false;
    Secrets secrets;
    const Result<bool> made = completeCertificates(project, secrets, today);
    ASSERT_TRUE(made);
    EXPECT_FALSE(*made);
    EXPECT_TRUE(secrets.isEmpty());
}

class OwnAuthority : public testing::Test {
protected:
    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(directory.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }

    QTemporaryDir directory;
    Project project = sample();
    Secrets secrets;

    OwnAuthority()
    {
        project.security.caFile = directory.filePath("ca.pem");
        project.security.caKeyFile = directory.filePath("ca.key");
    }
};

TEST_F(OwnAuthority, signs_and_its_key_stays_in_its_file)
{
    const Result<Identity> own = makeAuthority({"Example CA", {}, today, 1000});
    write("ca.pem", own->certificate);
    write("ca.key", own->key.reveal());
    const Result<bool> made = completeCertificates(project, secrets, today);
    ASSERT_TRUE(made && *made) << (made ? "" : describe(made.error()).toStdString());
    EXPECT_FALSE(secrets.contains("tls/ca-key"));
    EXPECT_EQ(text(secrets, "tls/ca"), own->certificate);
    EXPECT_TRUE(isIssuedBy(text(secrets, "tls/pg1"), own->certificate));
}

TEST_F(OwnAuthority, that_is_missing_is_named)
{
    const Result<bool> made = completeCertificates(project, secrets, today);
    ASSERT_FALSE(made);
    EXPECT_EQ(made.error().kind, ErrorKind::Io);
    EXPECT_TRUE(made.error().what.contains("security.ca_file"));
    EXPECT_TRUE(secrets.isEmpty());
}

TEST_F(OwnAuthority, that_is_none_is_refused)
{
    write("ca.pem", "hello\n");
    write("ca.key", "hello\n");
    EXPECT_EQ(completeCertificates(project, secrets, today).error().kind, ErrorKind::Usage);
}

} // namespace
} // namespace howdah::test::cluster_certificates_test
