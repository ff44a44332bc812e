// By night, with a project file that a deployment would refuse: whoever tends the cluster gets as far as its hosts.

#include "app/howdahctl/exit_code.h"
#include "tests/support/case_files.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::tend_command_test {
namespace {

constexpr auto file = "shop.howdah";

/// Nobody listens at port 1 of these addresses.
void writeProject(const QTemporaryDir &folder, const QByteArray &more)
{
    QFile project(folder.filePath(file));
    ASSERT_TRUE(project.open(QIODevice::WriteOnly));
    project.write("howdah: 1\nid: 7b0b6f2e-5d0f-4a57-9a9e-2f6c1b7a4e10\ncluster: shop\nssh: {port: 1}\nhosts:\n");
    for (const QByteArray number : {"1", "2", "3"})
        project.write("  - {name: pg" + number + ", address: 127.0.0." + number + ", cluster_address: 10.1.0." + number
                      + ", roles: [postgres, etcd]}\n");
    project.write(more);
}

TEST(Tending, EveryFailureOfANagiosCheckIsOneLineAndUnknown)
{
    const QTemporaryDir folder;
    writeProject(folder, "postgres: {prot: 5433}\n");
    for (const QStringList &arguments : std::vector<QStringList>{{file},
                                                                 {},
                                                                 {"missing|\n.howdah"},
                                                                 {file, "--secrets", "missing"},
                                                                 {file, "--watch"},
                                                                 {file, "-o", "json"},
                                                                 {file, "--no-such-option"}}) {
        SCOPED_TRACE(arguments.join(' ').toStdString());
        const Ended ended = runHowdahctl(folder.path(), QStringList{"status", "--nagios"} + arguments);
        EXPECT_EQ(ended.code, 3);
        EXPECT_TRUE(ended.out.startsWith("HOWDAH UNKNOWN - ")) << ended.out.toStdString();
        EXPECT_EQ(ended.out.count('\n'), 1);
        EXPECT_FALSE(ended.out.contains('|'));
        EXPECT_EQ(ended.said, "");
    }
}

TEST(Tending, GoesOnWithWhatADeploymentRefuses)
{
    const QTemporaryDir folder;
    writeProject(folder, "postgres: {prot: 5433}\nbackup: {type: posix, retain_days: 7d, path: /b, retain_full: 3}\n");
    for (const QStringList &command : std::vector<QStringList>{{"status", file},
                                                               {"ping", file},
                                                               {"logs", file, "pg1"},
                                                               {"backup", file},
                                                               {"switchover", file, "--yes"},
                                                               {"recover", file},
                                                               {"restore", file, "--to", "2026-12-24T12:00:00Z"}}) {
        SCOPED_TRACE(command.join(' ').toStdString());
        const Ended ended = runHowdahctl(folder.path(), command + QStringList{"--no-input"});
        // Hosts that do not answer may have what a recovery needs.
        EXPECT_EQ(ended.code, command[0] == "recover" ? ctl::BlockedPlan : ctl::ConnectError) << ended.said;
        EXPECT_NE(ended.said.find("shop.howdah:9:12: unknown key \"postgres.prot\""), std::string::npos) << ended.said;
        EXPECT_NE(ended.said.find("\"backup.retain_days\" must be an integer"), std::string::npos) << ended.said;
    }
    for (const QStringList &command : std::vector<QStringList>{{"check", file}, {"plan", file}, {"deploy", file}}) {
        SCOPED_TRACE(command.join(' ').toStdString());
        const Ended ended = runHowdahctl(folder.path(), command);
        EXPECT_EQ(ended.code, ctl::UsageError) << ended.said;
        EXPECT_NE(ended.said.find("unknown key \"postgres.prot\""), std::string::npos) << ended.said;
    }
}

TEST(Tending, EndsWhereTheWayToTheClusterIsUnclear)
{
    const QTemporaryDir folder;
    writeProject(folder, "postgres: {port: five}\n");
    EXPECT_EQ(runHowdahctl(folder.path(), {"status", file}).code, ctl::UsageError);
}

TEST(Tending, AFileThatIsTooLargeIsRefusedUnread)
{
    const QTemporaryDir folder;
    QFile large(folder.filePath("large"));
    ASSERT_TRUE(large.open(QIODevice::WriteOnly) && large.resize(qint64{17} * 1024 * 1024));
    large.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    const auto expectRefused = [&](const char *secrets) {
        const Ended ended = runHowdahctl(folder.path(), {"plan", file, "--no-input", "--secrets", secrets});
        EXPECT_NE(ended.said.find("large: the file exceeds the size limit"), std::string::npos) << ended.said;
    };
    writeProject(folder, "");
    expectRefused("large");
    writeProject(folder, "security: {ca_file: large, ca_key_file: large}\n");
    expectRefused("shop.secrets");
}

TEST(Tending, ReadingAFileOfFormat1DoesNotRewriteIt)
{
    const QTemporaryDir folder;
    writeProject(folder, "backup: {type: posix, path: /b, retain_full: 3}\n");
    const QByteArray before = readAll(folder.filePath(file));
    ASSERT_TRUE(before.startsWith("howdah: 1"));
    EXPECT_EQ(runHowdahctl(folder.path(), {"check", "--offline", file}).code, 0);
    const Ended planned = runHowdahctl(folder.path(), {"plan", file, "--no-input", "--secrets", "shop.secrets"});
    EXPECT_EQ(planned.code, ctl::ConnectError) << planned.said;
    EXPECT_EQ(readAll(folder.filePath(file)), before);
}

TEST(Tending, AReportSaysWhoDidNotAnswer)
{
    const QTemporaryDir folder;
    writeProject(folder, "");
    const Ended ended = runHowdahctl(folder.path(), {"report", file, "--no-input"});
    EXPECT_EQ(ended.code, ctl::ConnectError) << ended.said;
    EXPECT_TRUE(ended.out.startsWith("<!DOCTYPE html>"));
    EXPECT_TRUE(ended.out.contains("pg2 did not respond"));
}

} // namespace
} // namespace howdah::test::tend_command_test
