#include "core/facts/fact_script.h"
#include "core/facts/gather.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QSet>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QThread>

#include <csignal>

// The real script, run by the shells of this machine on this machine, by whoever runs the tests.

namespace howdah::test::script_test {
namespace {

class Script : public testing::Test {
protected:
    void SetUp() override { ASSERT_TRUE(directory.isValid()); }

    [[nodiscard]] QString path(const QString &name) const { return directory.filePath(name); }

    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(path(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }

    /// Runs the script as a host would, with the given words as its shell.
    Result<HostFacts> run(const FactRequest &request, QStringList shell = {QStringLiteral("sh"), QStringLiteral("-s")})
    {
        QProcess process;
        const QString program = shell.takeFirst();
        process.start(program, shell);
        process.write(factScript(request));
        process.closeWriteChannel();
        EXPECT_TRUE(process.waitForFinished(30'000));
        errors = process.readAllStandardError();
        output = process.readAllStandardOutput();
        return parseFacts(QStringLiteral("here"), output);
    }

    QTemporaryDir directory;
    QByteArray output;
    QByteArray errors;
};

TEST_F(Script, tells_what_this_machine_is)
{
    const auto facts = run({});
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(errors, "");
    EXPECT_FALSE(facts->os.id.isEmpty());
    EXPECT_FALSE(facts->os.architecture.isEmpty());
    EXPECT_FALSE(facts->hostname.isEmpty());
    EXPECT_GT(facts->clock, 1'700'000'000'000);
    EXPECT_GT(facts->memory, 1 << 20);
    EXPECT_GT(facts->cores, 0);
    EXPECT_EQ(facts->bootId.size(), 36);
}

TEST_F(Script, ReportsTheLastRevisionOfTheRecordAndAnUnfinishedUpgrade)
{
    FactRequest request;
    request.live = true;
    request.stateDirectory = directory.path();
    OperationFacts found = run(request).value_or(HostFacts()).operations;
    EXPECT_FALSE(found.deployment || found.upgrade);
    write(
        "record.json",
        R"({"project":"# \"finished\":true","revisions":[{"finished":true,"when":"2026-05-01T10:00:00Z","who":"ada@a"},)"
        R"({"finished":false,"settings":[{"after":"\"finished\":true"}],"when":"2026-05-02T10:00:00Z","who":"b\"o@b"}]})");
    write("upgrade.json", R"({"phase":"serving","rollback":true})");
    found = run(request).value_or(HostFacts()).operations;
    const DeploymentFact deployment = found.deployment.value_or(DeploymentFact{true, {}, {}});
    EXPECT_FALSE(deployment.finished);
    EXPECT_EQ(deployment.who, "b\"o@b");
    EXPECT_EQ(deployment.when.date(), QDate(2026, 5, 2));
    const UpgradeFact upgrade = found.upgrade.value_or(UpgradeFact());
    EXPECT_TRUE(upgrade.isRollback && upgrade.isServing);
    write("record.json", "damaged");
    found = run(request).value_or(HostFacts()).operations;
    EXPECT_FALSE(found.deployment.value_or(DeploymentFact{true, {}, {}}).finished);
}

// Hosts that serve are asked every few seconds: their disks are not opened, and their packages not counted, each time.
TEST_F(Script, a_live_look_leaves_disks_and_packages_alone)
{
    FactRequest request;
    request.live = true;
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(errors, "");
    EXPECT_FALSE(facts->hostname.isEmpty());
    EXPECT_FALSE(facts->mounts.empty());
    for (const char *section : {" lsblk\n", " signatures\n", " packages\n"})
        EXPECT_FALSE(output.contains(section)) << section;
}

TEST_F(Script, a_look_at_patroni_alone_asks_nothing_else)
{
    FactRequest request;
    request.live = true;
    request.onlyPatroni = true;
    request.files = {path(QStringLiteral("file"))};
    request.units = {QStringLiteral("patroni.service")};
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(errors, "");
    EXPECT_GT(facts->clock, 1'700'000'000'000);
    for (const char *section : {" mounts\n", " units\n", " files\n"})
        EXPECT_FALSE(output.contains(section)) << section;
}

TEST_F(Script, polls_in_a_polling_shell_share_one_http_client)
{
    QProcess server;
    server.start("python3", {"-u", "-m", "http.server", "--bind", "127.0.0.1", "--directory", directory.path(), "0"});
    const auto clientPid = [&] {
        QFile file(path("pid"));
        return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed().toInt() : 0;
    };
    const auto cleanUp = qScopeGuard([&] {
        if (const int pid = clientPid(); pid > 0)
            ::kill(pid, SIGKILL);
        server.kill();
        server.waitForFinished();
    });
    while (!server.canReadLine())
        ASSERT_TRUE(server.waitForReadyRead(30'000));
    FactRequest request;
    request.live = request.onlyPatroni = true;
    request.restPort = server.readLine().split(' ').value(5).toInt(); // Serving HTTP on 127.0.0.1 port N
    QSet<int> clients;
    for (const QByteArray role : {"primary", "replica"}) {
        write("patroni", R"({"state": "running", "role": ")" + role + "\"}");
        const auto facts = run(request, {"env", "HOWDAH_SHELL_DIR=" + directory.path(), "sh", "-s"});
        ASSERT_TRUE(facts && facts->patroni) << output.toStdString();
        EXPECT_EQ(facts->patroni->value("role").toString(), QString::fromLatin1(role));
        EXPECT_EQ(errors, "");
        clients << clientPid();
    }
    EXPECT_EQ(clients.size(), 1);
    EXPECT_FALSE(clients.contains(0));
}

TEST_F(Script, reads_files_whatever_they_are_called)
{
    const QStringList names{QStringLiteral("plain"),     QStringLiteral("with space"),  QStringLiteral("it's"),
                            QStringLiteral("new\nline"), QStringLiteral("$(false)`x`"), QStringLiteral("\"*?[a]\\"),
                            QStringLiteral("größe – 象")};
    FactRequest request;
    const QByteArray content = QByteArray("\0\xff\xfe\n\n== x end\n", 14) + QByteArray(5000, 'x');
    for (const QString &name : names) {
        write(name, content);
        request.files += path(name);
    }
    request.files += path(QStringLiteral("absent 'one'\n"));
    request.directories = {path(QStringLiteral("absent größe")), path(QStringLiteral("plain"))};

    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    for (const QString &name : names) {
        const FileFact &file = facts->file(path(name));
        EXPECT_EQ(file.kind, FileKind::File) << name.toStdString();
        ASSERT_TRUE(file.content) << name.toStdString();
        EXPECT_EQ(file.content->reveal(), content) << name.toStdString();
        EXPECT_EQ(file.size, content.size());
    }
    EXPECT_EQ(facts->file(request.files.last()).kind, FileKind::Absent);
    EXPECT_EQ(facts->file(request.directories.first()).kind, FileKind::Absent);
    EXPECT_EQ(facts->files.size(), names.size() + 2);
}

TEST_F(Script, metadata_of_directories_links_and_large_files)
{
    ASSERT_TRUE(QDir(directory.path()).mkpath(QStringLiteral("full/inner")));
    ASSERT_TRUE(QFile::link(QStringLiteral("/nowhere/at all"), path(QStringLiteral("link"))));
    write(QStringLiteral("limit"), QByteArray(1 << 20, 'x'));
    write(QStringLiteral("large"), QByteArray((1 << 20) + 1, 'x'));
    write(QStringLiteral("nothing"), "");
    QFile::setPermissions(path(QStringLiteral("nothing")), QFileDevice::ReadOwner);
    FactRequest request;
    for (const char *name : {"full", "link", "limit", "large", "nothing"})
        request.files += path(QString::fromLatin1(name));
    request.directories = {path(QStringLiteral("full/inner")), QStringLiteral("/etc"), QStringLiteral("relative")};

    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    const auto fact = [&](const char *name) { return facts->file(path(QString::fromLatin1(name))); };
    EXPECT_EQ(fact("full").kind, FileKind::Directory);
    EXPECT_FALSE(fact("full").empty);
    EXPECT_TRUE(fact("full/inner").empty);
    EXPECT_EQ(fact("link").kind, FileKind::Link);
    EXPECT_EQ(fact("link").linkTarget, QStringLiteral("/nowhere/at all"));
    ASSERT_TRUE(fact("limit").content);
    EXPECT_EQ(fact("limit").content->reveal().size(), 1 << 20);
    EXPECT_FALSE(fact("large").content);
    EXPECT_EQ(fact("large").size, (1 << 20) + 1);
    EXPECT_TRUE(fact("nothing").empty);
    EXPECT_EQ(fact("nothing").mode, 0400);
    ASSERT_TRUE(fact("nothing").content);
    EXPECT_EQ(facts->file(QStringLiteral("/etc")).kind, FileKind::Directory);
    EXPECT_EQ(facts->file(QStringLiteral("/etc")).owner, QStringLiteral("root"));
    EXPECT_FALSE(facts->files.contains(QStringLiteral("relative")));
}

TEST_F(Script, words_of_the_request_are_never_run)
{
    const QString trap = path(QStringLiteral("trap"));
    const QString evil = QStringLiteral("x'; touch '%1'; $(touch '%1') `touch '%1'` \n touch '%1' #").arg(trap);
    FactRequest request;
    request.packages = {evil, QStringLiteral("--admindir=/tmp")};
    request.units = {evil, QStringLiteral("--help")};
    request.users = {evil, QStringLiteral("-s")};
    request.files = {QStringLiteral("/") + evil};
    request.directories = {QStringLiteral("/( ! -delete"), QStringLiteral("-delete")};
    request.dataDirectories = {QStringLiteral("/") + evil};
    request.binDir = evil;
    request.stanza = evil;

    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_FALSE(QFile::exists(trap));
    EXPECT_TRUE(facts->units.isEmpty());
}

TEST(FactScript, leaves_out_what_cannot_name_a_unit)
{
    FactRequest request;
    request.units = {QStringLiteral("patroni.service"),
                     QStringLiteral("patroni@.service"),
                     QStringLiteral("--all"),
                     QStringLiteral("bad name"),
                     QStringLiteral("data1-a\\x2db.mount"),
                     QStringLiteral("postgresql@17-main.service")};
    EXPECT_TRUE(factScript(request).contains(
        "with_units() { \"$@\" patroni.service 'data1-a\\x2db.mount' postgresql@17-main.service; }\n"));
}

TEST_F(Script, knows_users_and_installed_packages)
{
    FactRequest request;
    request.users = {QStringLiteral("root"), QStringLiteral("nobody-of-this-name")};
    request.packages = {QStringLiteral("bash"), QStringLiteral("no-such-package")};
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(facts->users.keys(), QStringList{QStringLiteral("root")});
    EXPECT_FALSE(facts->installed.value(QStringLiteral("bash")).isEmpty());
    EXPECT_FALSE(facts->installed.contains(QStringLiteral("no-such-package")));
}

TEST_F(Script, sees_a_data_directory_without_tools)
{
    ASSERT_TRUE(QDir(directory.path()).mkpath(QStringLiteral("pg data")));
    write(QStringLiteral("pg data/PG_VERSION"), "3\n");
    FactRequest request;
    request.dataDirectories = {path(QStringLiteral("pg data")), path(QStringLiteral("none"))};
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(facts->control.keys(), QStringList{path(QStringLiteral("pg data"))});
    EXPECT_EQ(facts->control.first().majorVersion, 3);
}

TEST_F(Script, finds_unarchived_wal_on_both_disks_and_reports_a_missing_disk)
{
    const QString backlog = "disk2/wal_transfer_prod/backlog-7";
    for (const QString &name : QStringList{"data", "disk2/wal", "wal_transfer_prod/backlog-7", backlog})
        ASSERT_TRUE(QDir(directory.path()).mkpath(name));
    ASSERT_TRUE(QFile::link(path("disk2/wal"), path("data/pg_wal")));
    write("data/PG_VERSION", "3\n");
    write("wal_transfer_prod/backlog-7/00000002.history.diverged", {});
    FactRequest request;
    request.dataDirectories = {path("data")};
    const auto backlogs = [&] { return run(request).value().control.first().walBacklogs; };
    EXPECT_EQ(backlogs(), QStringList());
    write(backlog + "/00000002.history", {});
    EXPECT_EQ(backlogs(), QStringList{QFileInfo(path(backlog)).canonicalFilePath()});
    ASSERT_TRUE(QDir(path("disk2")).removeRecursively());
    EXPECT_EQ(backlogs(), std::nullopt);
}

TEST_F(Script, sees_what_a_restore_has_left)
{
    const auto add = [&](const QString &name, const char *file) {
        ASSERT_TRUE(QDir(directory.path()).mkpath(name));
        write(name + QStringLiteral("/PG_VERSION"), "3\n");
        if (file != nullptr)
            write(name + QLatin1Char('/') + QLatin1String(file), {});
    };
    add(QStringLiteral("renamed.before-restore-20261122-090000"), nullptr);
    add(QStringLiteral("renamed.before-restore-20261123-101500"), nullptr);
    add(QStringLiteral("copy"), "recovery.signal");
    add(QStringLiteral("copy.before-restore-20261123-101500"), nullptr);
    add(QStringLiteral("standby"), "standby.signal");
    write(QStringLiteral("standby/recovery.signal"), {});
    FactRequest request;
    for (const char *name : {"renamed", "copy", "standby"})
        request.dataDirectories << path(QLatin1String(name));
    EXPECT_EQ(run(request)->control.size(), 2) << "only for a recovery";
    request.recovery = true;
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(facts->control.keys(),
              (QStringList{path(QStringLiteral("copy")), path(QStringLiteral("renamed.before-restore-20261123-101500")),
                           path(QStringLiteral("standby"))}));
    EXPECT_EQ(facts->recovering, QStringList{path(QStringLiteral("copy"))});
}

TEST_F(Script, a_data_directory_cannot_name_what_root_runs)
{
    ASSERT_TRUE(QDir(directory.path()).mkpath(QStringLiteral("data")));
    ASSERT_TRUE(QDir(directory.path()).mkpath(QStringLiteral("evil/bin")));
    write(QStringLiteral("evil/bin/pg_controldata"),
          "#!/bin/sh\ntouch " + path(QStringLiteral("trap")).toUtf8() + '\n');
    QFile::setPermissions(path(QStringLiteral("evil/bin/pg_controldata")),
                          QFileDevice::ReadOwner | QFileDevice::ExeOwner);
    write(QStringLiteral("data/PG_VERSION"), "../../.." + path(QStringLiteral("evil")).toUtf8() + '\n');
    FactRequest request;
    request.dataDirectories = {path(QStringLiteral("data"))};
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_FALSE(QFile::exists(path(QStringLiteral("trap"))));
    EXPECT_EQ(facts->control.value(path(QStringLiteral("data"))).majorVersion, 0);
}

TEST_F(Script, changes_nothing_and_leaves_nothing)
{
    FactRequest request;
    request.restPort = request.etcdClientPort = request.postgresPort = 1; // nothing listens there
    request.stanza = QStringLiteral("main");
    // Other tests run the script at the same time; what they have there goes away, what is left behind stays.
    const auto left = [] { return QDir(QStringLiteral("/run")).entryList({QStringLiteral("howdah-facts*")}); };
    const QStringList others = left();
    const auto facts = run(request);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_FALSE(facts->patroni);
    EXPECT_TRUE(facts->postgres.isAbsent());
    const QStringList now = left();
    QSet<QString> stayed(now.begin(), now.end());
    stayed.subtract(QSet<QString>(others.begin(), others.end()));
    const QDeadlineTimer deadline(60'000);
    while (!stayed.isEmpty() && !deadline.hasExpired()) {
        const QStringList later = left();
        stayed.intersect(QSet<QString>(later.begin(), later.end()));
        QThread::msleep(20);
    }
    EXPECT_EQ(QStringList(stayed.begin(), stayed.end()), QStringList());
}

TEST_F(Script, a_script_that_arrives_in_part_does_nothing)
{
    QProcess process;
    process.start(QStringLiteral("sh"), {QStringLiteral("-s")});
    const QByteArray script = factScript({});
    process.write(script.left(script.size() - 20));
    process.closeWriteChannel();
    ASSERT_TRUE(process.waitForFinished(30'000));
    EXPECT_EQ(process.readAllStandardOutput(), "");
    EXPECT_FALSE(parseFacts(QStringLiteral("here"), {}));
}

TEST_F(Script, runs_in_every_shell_that_is_here)
{
    for (const QStringList &shell :
         {QStringList{QStringLiteral("dash"), QStringLiteral("-s")},
          QStringList{QStringLiteral("bash"), QStringLiteral("--posix"), QStringLiteral("-s")},
          QStringList{QStringLiteral("busybox"), QStringLiteral("sh"), QStringLiteral("-s")},
          QStringList{QStringLiteral("sh"), QStringLiteral("-eu"), QStringLiteral("-s")}}) {
        if (QStandardPaths::findExecutable(shell.first()).isEmpty())
            continue;
        FactRequest request;
        request.files = {QStringLiteral("/etc/hostname"), QStringLiteral("/nowhere")};
        const auto facts = run(request, shell);
        ASSERT_TRUE(facts) << shell.first().toStdString() << ": " << describe(facts.error()).toStdString();
        EXPECT_EQ(errors, "") << shell.first().toStdString();
        EXPECT_FALSE(facts->hostname.isEmpty());
    }
}

TEST_F(Script, a_host_without_a_time_service_tells_of_its_units_though_none_is_asked_for)
{
    writeProgram(directory.path(), QStringLiteral("systemctl"),
                 "for word; do case $word in *'*'*) ;; *.service) printf 'Names=%s\\n\\n' \"$word\" ;; esac; done\n");
    QByteArray script = factScript({});
    script.replace("PATH=/usr/local/sbin", "PATH='" + directory.path().toUtf8() + '\'');
    script.replace("-d /run/systemd/system", "-d /");
    const QByteArray said = runHere(Command::program({QStringLiteral("sh"), QStringLiteral("-s")}), script).out;
    ASSERT_TRUE(said.contains(" units\n"));
    const auto facts = parseFacts(QStringLiteral("here"), said);
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_EQ(facts->timeService, QString());
}

TEST_F(Script, needs_few_tools)
{
    // A path of its own with find and grep alone: every other section is left out, and nothing fails.
    const QString bin = path(QStringLiteral("bin"));
    ASSERT_TRUE(QDir().mkpath(bin));
    for (const char *tool : {"sh", "find", "grep", "date", "rm", "cat"}) {
        const QString name = QString::fromLatin1(tool);
        QFile::link(QStandardPaths::findExecutable(name), bin + QLatin1Char('/') + name);
    }
    FactRequest request;
    request.files = {QStringLiteral("/etc/passwd")};
    request.units = {QStringLiteral("ssh.service")};
    request.packages = {QStringLiteral("bash")};
    QByteArray script = factScript(request);
    const qsizetype place = script.indexOf("PATH=/usr/local/sbin");
    ASSERT_GT(place, 0);
    script.replace(place, script.indexOf('\n', place) - place, "PATH='" + bin.toUtf8() + '\'');

    QProcess process;
    process.start(QStringLiteral("sh"), {QStringLiteral("-s")});
    process.write(script);
    process.closeWriteChannel();
    ASSERT_TRUE(process.waitForFinished(30'000));
    const auto facts = parseFacts(QStringLiteral("here"), process.readAllStandardOutput());
    ASSERT_TRUE(facts) << describe(facts.error()).toStdString();
    EXPECT_FALSE(facts->os.id.isEmpty());
    EXPECT_EQ(facts->file(QStringLiteral("/etc/passwd")).kind, FileKind::File);
    EXPECT_TRUE(facts->installed.isEmpty());
    EXPECT_TRUE(facts->devices.empty());
    EXPECT_EQ(facts->unit(QStringLiteral("ssh.service")).load, QStringLiteral("not-found"));
}

TEST_F(Script, without_find_nothing_is_called_absent)
{
    FactRequest request;
    request.files = {QStringLiteral("/etc/passwd")};
    QByteArray script = factScript(request);
    const qsizetype place = script.indexOf("PATH=/usr/local/sbin");
    script.replace(place, script.indexOf('\n', place) - place, "PATH=/nowhere");
    QProcess process;
    process.start(QStringLiteral("sh"), {QStringLiteral("-s")});
    process.write(script);
    process.closeWriteChannel();
    ASSERT_TRUE(process.waitForFinished(30'000));
    EXPECT_FALSE(parseFacts(QStringLiteral("here"), process.readAllStandardOutput()));
}

} // namespace
} // namespace howdah::test::script_test
