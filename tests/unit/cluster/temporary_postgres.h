#pragma once

#include "core/remote/transport.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDeadlineTimer>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

#include <functional>
#include <memory>

namespace howdah::test {

/// A PostgreSQL server that listens only on a Unix socket, and a host on which commands reach it. HOWDAH_BIN selects its programs.
class TemporaryPostgres final : public Transport {
public:
    explicit TemporaryPostgres(const QByteArray &settings = {})
    {
        create("\"$bin/initdb\" -U postgres -A trust -E UTF8 --no-locale --no-sync data", settings);
    }
    /// A streaming replica.
    TemporaryPostgres(const TemporaryPostgres &primary, const QByteArray &settings)
    {
        create(R"("$bin/pg_basebackup" -D data -R -c fast --no-sync -h )" + primary.home_.path(), settings);
    }
    TemporaryPostgres(const TemporaryPostgres &) = delete;
    TemporaryPostgres &operator=(const TemporaryPostgres &) = delete;
    ~TemporaryPostgres() override { crash(); }

    void start() const { shell(R"("$bin/pg_ctl" -D data -l log -w start)"); }
    void crash() const { shell(R"([ ! -e data/postmaster.pid ] || "$bin/pg_ctl" -D data -m immediate -w stop)"); }

    /// Stops at the first error, which fails the test.
    QByteArray sql(const QByteArray &statements, const QString &database = QStringLiteral("postgres")) const
    {
        const std::unique_ptr<QProcess> psql = session(statements, database);
        psql->closeWriteChannel();
        EXPECT_TRUE(psql->waitForFinished(120'000));
        EXPECT_EQ(psql->exitCode(), 0) << psql->readAllStandardError().toStdString();
        return psql->readAllStandardOutput().trimmed();
    }

    /// Stays connected after the statements.
    [[nodiscard]] std::unique_ptr<QProcess> session(const QByteArray &statements,
                                                    const QString &database = QStringLiteral("postgres")) const
    {
        auto psql = std::make_unique<QProcess>();
        psql->start("env", {"PGDATABASE=" + database, "PGUSER=postgres", "PGCLIENTENCODING=UTF8",
                            home_.filePath("psql"), "-XAtq", "-v", "ON_ERROR_STOP=1"});
        psql->write(statements + '\n');
        EXPECT_TRUE(psql->waitForBytesWritten());
        return psql;
    }

    [[nodiscard]] static bool eventually(const std::function<bool()> &condition)
    {
        for (const QDeadlineTimer deadline(60'000); !deadline.hasExpired();) {
            if (condition())
                return true;
        }
        return false;
    }
    [[nodiscard]] bool awaitTrue(const QByteArray &query) const
    {
        return eventually([&] { return sql(query) == "t"; });
    }

    [[nodiscard]] QString newDirectory(const QString &name) const
    {
        shell("mkdir " + name);
        return home_.filePath(name);
    }

    /// In a project, the bin directory that run() replaces.
    static constexpr auto binDir = "/temporary-postgres";

    Result<CommandOutput> run(const Command &command, std::stop_token, const OutputSink &) override
    {
        QStringList argv = command.argv();
        argv.replaceInStrings(binDir, home_.path());
        const ScriptRun ran = runHere(Command::program(argv), command.input());
        return CommandOutput{ran.status, ran.out, ran.err};
    }
    Result<> reconnect(std::chrono::seconds, std::stop_token) override { return {}; }

private:
    [[nodiscard]] static QString programs()
    {
        const QStringList versions = QDir("/usr/lib/postgresql").entryList({"[1-9][0-9]"}, QDir::Dirs, QDir::Name);
        return qEnvironmentVariable("HOWDAH_BIN",
                                    "/usr/lib/postgresql/" + versions.value(versions.size() - 1) + "/bin");
    }

    /// PostgreSQL refuses to run as root.
    void shell(const QString &script) const
    {
        QStringList argv{"env", "-C", home_.path(), "bin=" + programs(), "PGUSER=postgres", "sh", "-ec", script};
        if (ownUser() == "root")
            argv = QStringList{"setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"} + argv;
        const ScriptRun ran = runHere(Command::program(argv), {});
        EXPECT_EQ(ran.status, 0) << ran.err.toStdString() << contentOf(home_.filePath("log")).toStdString();
    }

    void create(const QString &command, const QByteArray &settings) const
    {
        const QByteArray home = home_.path().toUtf8();
        writeProgram(home_.path(), "psql",
                     "unset PGREQUIREPEER\nPGHOST=" + home + " exec " + programs().toUtf8() + "/psql \"$@\"\n");
        if (ownUser() == "root") {
            EXPECT_EQ(runHere(Command::program({"chown", "postgres", home_.path()}), {}).status, 0);
        }
        shell(command);
        QFile file(home_.filePath("data/postgresql.auto.conf"));
        EXPECT_TRUE(file.open(QIODevice::Append));
        file.write("listen_addresses = ''\nunix_socket_directories = '" + home + "'\nfsync = off\n" + settings + '\n');
        file.close();
        start();
    }

    QTemporaryDir home_;
};

} // namespace howdah::test
