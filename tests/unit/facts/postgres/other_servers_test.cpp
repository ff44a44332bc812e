#include "core/facts/postgres/other_servers.h"

#include "core/facts/fact_script.h"
#include "core/facts/gather.h"
#include "tests/unit/facts/script_output.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

namespace howdah::test::other_servers_test {
namespace {

const QByteArray listeners = "LISTEN 0 200 127.0.0.1:5432 0.0.0.0:* users:((\"postgres\",pid=812,fd=6))\n"
                             "LISTEN 0 128   0.0.0.0:22   0.0.0.0:* users:((\"sshd\",pid=1,fd=3))\n";
constexpr auto ownUnit = "patroni_prod.service";
const QByteArray control = QByteArray("/var/lib/postgresql/data_prod\00017\0\0", 34);

HostFacts parsed(std::initializer_list<std::pair<QByteArray, QByteArray>> sections)
{
    const Result<HostFacts> facts = parseFacts(QStringLiteral("pg1"), scriptOutput(sections));
    EXPECT_TRUE(facts) << describe(facts.error()).toStdString();
    return facts.value_or(HostFacts());
}

QByteArray holder(const char *directory, const char *unit)
{
    return QByteArray("812") + '\0' + directory + '\0' + unit + '\0';
}

TEST(OtherServers, TheClustersOwnIsNoStranger)
{
    const HostFacts facts = parsed({{"listeners", listeners},
                                    {"port-holders", holder("/var/lib/postgresql/data_prod", "patroni_prod.service")},
                                    {"control", control}});
    EXPECT_EQ(strangerOn(5432, ownUnit, facts), QString());
    EXPECT_EQ(strangerOn(5433, ownUnit, facts), QString());
}

TEST(OtherServers, AnyOtherIsNamedAsItIsFound)
{
    EXPECT_EQ(
        strangerOn(
            5432, ownUnit,
            parsed({{"listeners", listeners}, {"port-holders", holder("/", "docker.service")}, {"control", control}})),
        "postgres (docker.service)");
    EXPECT_EQ(strangerOn(5432, ownUnit, parsed({{"listeners", listeners}, {"control", control}})), QString())
        << "the host does not tell";
}

TEST(OtherServers, DebiansOwnIsARivalWhileItRunsOrStartsByItself)
{
    const auto cluster = [](const char *port, const char *start, const char *runs) {
        return QByteArray("17/main") + '\0' + port + '\0' + "/var/lib/postgresql/17/main" + '\0' + start + '\0' + runs
               + '\0' + "yes" + '\0' + "crm, shop" + '\0';
    };
    const auto with = [&](const QByteArray &clusters) {
        return parsed({{"packaged-clusters", clusters}, {"control", control}});
    };
    const HostFacts runs = with(cluster("5432", "manual", "yes"));
    EXPECT_EQ(strangerOn(5432, ownUnit, runs), "PostgreSQL 17/main") << "its socket is enough";
    ASSERT_EQ(rivalsFor(5432, runs).size(), 1U);
    EXPECT_EQ(describe(rivalsFor(5432, runs).front()),
              "PostgreSQL 17/main (databases crm, shop in /var/lib/postgresql/17/main)");
    EXPECT_EQ(rivalsFor(5432, with(cluster("5432", "auto", ""))).size(), 1U);
    EXPECT_EQ(strangerOn(5432, ownUnit, with(cluster("5432", "auto", ""))), QString());
    EXPECT_TRUE(rivalsFor(5432, with(cluster("5432", "manual", ""))).empty());
    EXPECT_TRUE(rivalsFor(5432, with(cluster("5433", "auto", "yes"))).empty());
    EXPECT_FALSE(parseFacts(QStringLiteral("pg1"), scriptOutput({{"packaged-clusters", QByteArray("17/main\0", 8)}})));
}

/// What the real script finds in a folder that stands for /etc/postgresql.
TEST(OtherServers, TheScriptReadsWhatPostgresqlCommonWrote)
{
    const QTemporaryDir folder;
    const auto write = [&](const QString &name, const QByteArray &content) {
        ASSERT_TRUE(QDir(folder.path()).mkpath(QFileInfo(name).path()));
        QFile file(folder.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    };
    const QByteArray data = folder.filePath(QStringLiteral("data")).toUtf8();
    write("etc/17/main/postgresql.conf", "#port = 1\ndata_directory = '" + data
                                             + "'\t\t# use data in another directory\n"
                                               "port = 5432\t\t\t\t# (change requires restart)\n");
    write("etc/17/main/start.conf", "# Automatic startup configuration\n#   auto: …\n\nauto\n");
    write("data/base/5/2619", "");
    write("etc/15/old one/postgresql.conf", "data_directory='" + data + "2'\nport=5433\n");
    write("etc/15/old one/conf.d/own.conf", "port 5434\n");
    write("etc/15/old one/start.conf", "manual\n");
    write("data2/base/16389/2619", "");

    FactRequest request;
    request.postgresPort = 1; // nothing listens there
    QProcess shell;
    shell.start(QStringLiteral("sh"), {QStringLiteral("-s")});
    shell.write(factScript(request).replace("/etc/postgresql/*", (folder.filePath("etc") + "/*").toUtf8()));
    shell.closeWriteChannel();
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_EQ(shell.readAllStandardError(), "");
    const Result<HostFacts> facts = parseFacts(QStringLiteral("here"), shell.readAllStandardOutput());
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    ASSERT_EQ(facts->packagedClusters.size(), 2U);
    const PackagedCluster &old = facts->packagedClusters[0];
    const PackagedCluster &main = facts->packagedClusters[1];
    EXPECT_EQ(main.name, "17/main");
    EXPECT_EQ(main.port, 5432);
    EXPECT_EQ(main.dataDirectory.toUtf8(), data);
    EXPECT_TRUE(main.startsAtBoot());
    EXPECT_FALSE(main.runs || main.hasData);
    EXPECT_EQ(old.name, "15/old one");
    EXPECT_EQ(old.port, 5434);
    EXPECT_EQ(old.start, "manual");
    EXPECT_TRUE(old.hasData) << "a database without a table is somebody's, too";
    EXPECT_TRUE(facts->file(folder.filePath("etc/17/main/start.conf")).content);
}

} // namespace
} // namespace howdah::test::other_servers_test
