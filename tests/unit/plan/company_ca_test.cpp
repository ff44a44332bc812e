#include "core/plan/summary/plan_summary.h"
#include "core/project/tls_names.h"
#include "core/tls/company_certificates.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>

namespace howdah::test::company_ca_test {

class CompanyCa : public testing::Test {
protected:
    void SetUp() override
    {
        // Any key will do, and this kind is quick to generate.
        for (const QString &holder : companyHolders(cluster_.project))
            secrets().insert(secret_name::companyRequestKey(holder), authority("key").key);
    }

    Secrets &secrets() { return cluster_.inputs.secrets; }
    Identity authority(const QString &name, int days = 900) const
    {
        return makeAuthority({name, {}, now_.addDays(-100), days}).value();
    }
    QString file(const QByteArray &content)
    {
        QFile file(folder_.filePath(QString::number(++files_)));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
        return file.fileName();
    }
    /// The root, then a certificate for each request.
    QStringList signAll(const Identity &root, const std::function<void(CertificateWish &, Secret &key)> &change = {})
    {
        QStringList files{file(root.certificate)};
        for (const CompanyCertificate &one : companyCertificates(cluster_.project, secrets(), now_)) {
            CertificateWish wish{one.holder, one.names, now_.addDays(-10), 90, CertificateUse::Server};
            Secret key = secrets().value(secret_name::companyRequestKey(one.holder));
            if (change && one.holder == u"pg2")
                change(wish, key);
            files << file(issueCertificate(root, wish, key).value().certificate);
        }
        return files;
    }
    std::string import(const QStringList &files)
    {
        const Result<Secrets> added = importCompanyCertificates(cluster_.project, secrets(), files, now_);
        secrets().insert(added.value_or(Secrets()));
        return added ? "" : added.error().code.toStdString();
    }
    QByteArray onHost(const QString &host, const QString &path) const
    {
        return cluster_.facts[host].file(path).content.value_or(Secret()).reveal();
    }

    Simulation cluster_{plainProject()};
    const QDateTime now_ = QDateTime::fromMSecsSinceEpoch(cluster_.facts["pg1"].clock, Qt::UTC);
    QTemporaryDir folder_;
    int files_ = 0;
};

TEST_F(CompanyCa, OneWrongNameKeyDateOrChainRefusesTheImport)
{
    const Identity root = authority("Example");
    const Secrets before = secrets();
    const auto invalid = "certificate-invalid";
    EXPECT_EQ(import(signAll(root, [](auto &wish, auto &) { wish.names = QStringList{"wiki.example.com"}; })), invalid);
    EXPECT_EQ(import(signAll(root, [](auto &, auto &key) { key = {}; })), invalid);
    EXPECT_EQ(import(signAll(root, [](auto &wish, auto &) { wish.days = 5; })), invalid);
    EXPECT_EQ(import(signAll(root, [&](auto &wish, auto &) { wish.from = now_.addDays(1); })), invalid);
    EXPECT_EQ(import(signAll(root).mid(1)), invalid);
    EXPECT_EQ(import(signAll(root).mid(1) << file(authority("Example").certificate)), invalid);
    EXPECT_EQ(import({file("not a certificate")}), invalid);
    EXPECT_EQ(secrets(), before);
    EXPECT_EQ(import(signAll(root)), "");
    EXPECT_EQ(import(signAll(root).mid(1)), "") << "a renewal needs no issuers";
}

TEST_F(CompanyCa, JoinedUtf16FilesWithAnOldAndARenewedRootAreImported)
{
    const Identity root = authority("Example");
    const Identity old = makeAuthority({"Example", {}, now_.addDays(-100), 101}, root.key).value();
    QByteArray joined = old.certificate.trimmed();
    for (const QString &name : signAll(root)) {
        QFile part(name);
        ASSERT_TRUE(part.open(QIODevice::ReadOnly));
        QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        joined += QByteArray(utf16(QString::fromLatin1(part.readAll().trimmed())));
    }
    ASSERT_EQ(import({file(joined)}), "");
    EXPECT_EQ(certificatesIn(companyIdentity(secrets(), "pg1").certificate).last(), root.certificate);
}

TEST_F(CompanyCa, AMissingCertificateBlocksThePlan)
{
    cluster_.project.security.certificates = ServerCertificates::Company;
    ASSERT_EQ(import(signAll(authority("Example")).first(3)), "");
    const Plan plan = cluster_.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "certificate-missing");
}

TEST_F(CompanyCa, EveryMemberTrustsARootBeforeAnyPresentsIt)
{
    cluster_.run();
    const QString name = cluster_.project.cluster;
    const QString key = tlsKeyFile(name, companyServerService);
    cluster_.project.security.certificates = ServerCertificates::Company;
    QByteArray previous;
    for (const Identity &root : {authority("Example"), authority("Other")}) {
        ASSERT_EQ(import(signAll(root)), "");
        const Plan plan = cluster_.plan();
        ASSERT_TRUE(plan.blocked.empty()) << textOf(plan).toStdString();
        EXPECT_TRUE(std::ranges::all_of(plan.steps, [](const Step &step) { return step.restarts().isEmpty(); }));
        const std::vector<Reduction> reductions = summarizePlan(cluster_.project, cluster_.facts, plan).reductions;
        ASSERT_EQ(reductions.size(), 1U);
        EXPECT_EQ(reductions.front().kind, Reduction::Kind::Access);
        bool hasSwitched = false;
        cluster_.run([&](const Step &step) {
            const bool switches = step.id.endsWith("/server-certificate");
            hasSwitched = hasSwitched || switches;
            for (const char *member : {"pg1", "pg2", "pg3"}) {
                const QByteArray trusted = onHost(member, tlsServerTrustFile(name));
                EXPECT_TRUE(!switches || (trusted.contains(root.certificate) && trusted.contains(previous)));
                EXPECT_TRUE(hasSwitched
                            || !onHost(member, key)
                                    .contains(certificatesIn(companyIdentity(secrets(), member).certificate).first()));
            }
            return true;
        });
        EXPECT_TRUE(hasSwitched);
        EXPECT_TRUE(cluster_.plan().isEmpty()) << textOf(cluster_.plan()).toStdString();
        EXPECT_EQ(certificatesIn(onHost("pg2", tlsServerTrustFile(name))).size(), 1)
            << "the cluster's CA is a placeholder here";
        EXPECT_FALSE(onHost("pg2", "/etc/howdah/" + name + "/ca.pem").contains(root.certificate));
        previous = root.certificate;
    }
    cluster_.project.security.certificates = ServerCertificates::Cluster;
    cluster_.run();
    EXPECT_TRUE(cluster_.plan().isEmpty()) << textOf(cluster_.plan()).toStdString();
    EXPECT_EQ(onHost("pg2", key), QByteArray());
}

} // namespace howdah::test::company_ca_test
