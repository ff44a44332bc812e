// Making room for a copy, run for real on programs that play the host: what is renamed, and what is left alone.

#include "core/cluster/operation/copy_beside.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace howdah::test {
namespace {

class CopyBeside : public testing::Test {
protected:
    CopyBeside()
    {
        writeProgram(host_.path(), "systemctl", "echo \"$*\" >>" + host_.filePath("log").toUtf8() + "\n");
        writeProgram(host_.path(), "runuser", "shift 3\nexec \"$@\"\n");
        writeProgram(host_.path(), "id", "echo 1000\n"); // root renames only directories of postgres
        free(1000);
        EXPECT_TRUE(QDir().mkpath(data() + "/pg_tblspc"));
        EXPECT_TRUE(QDir().mkpath(data() + "/pg_wal"));
        write("data_shop/PG_VERSION", "17\n");
    }

    /// Something that is called as a server is, and works in the data.
    void startServer()
    {
        ASSERT_TRUE(QFile::copy(QStandardPaths::findExecutable("sleep"), host_.filePath("postgres")));
        server_.setWorkingDirectory(data());
        server_.start(host_.filePath("postgres"), {"60"});
        ASSERT_TRUE(server_.waitForStarted());
    }
    /// How many KiB the filesystem of the data has left.
    void free(qint64 kib) const
    {
        writeProgram(host_.path(), "df",
                     "echo Filesystem 1024-blocks Used Available\necho /dev/vdb 9000 0 " + QByteArray::number(kib)
                         + "\n");
    }
    void write(const QString &name, const QByteArray &text) const
    {
        QFile file(host_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    [[nodiscard]] QString data() const { return host_.filePath("data_shop"); }
    void TearDown() override
    {
        server_.kill();
        server_.waitForFinished();
    }
    [[nodiscard]] QStringList kept() const { return QDir(host_.path()).entryList({"data_shop.before-copy-*"}); }
    [[nodiscard]] QByteArray done() const
    {
        return QFile::exists(host_.filePath("log")) ? contentOf(host_.filePath("log")) : QByteArray();
    }
    [[nodiscard]] ScriptRun run() const
    {
        return runHere(copyBesideOldData(data(), "patroni_shop.service", atLeast_), {}, host_.path());
    }

    void expectUntouched(const char *why) const
    {
        const ScriptRun refused = run();
        EXPECT_EQ(refused.status, 1);
        EXPECT_TRUE(refused.err.contains(why)) << refused.err.toStdString();
        EXPECT_EQ(done(), "") << "Patroni was stopped";
        EXPECT_EQ(kept(), QStringList());
    }

    QTemporaryDir host_;
    qint64 atLeast_ = 0;
    QProcess server_;
};

TEST_F(CopyBeside, TheOldDataAreRenamedWhilePatroniIsStopped)
{
    const ScriptRun made = run();
    EXPECT_EQ(made.status, 0) << made.err.toStdString();
    EXPECT_EQ(done(), "stop patroni_shop.service\nstart patroni_shop.service\n");
    ASSERT_EQ(kept().size(), 1);
    EXPECT_TRUE(QFile::exists(host_.filePath(kept().front() + "/PG_VERSION")));
    EXPECT_TRUE(made.out.contains(kept().front().toUtf8())) << made.out.toStdString();
    EXPECT_TRUE(QDir(data()).isEmpty()) << "Patroni copies only into an empty one";
}

TEST_F(CopyBeside, WithoutRoomForBothNothingIsTouched)
{
    free(1);
    expectUntouched("not enough disk space");
    free(1000);
    atLeast_ = 2 << 20;
    expectUntouched("2 MiB needed");
}

TEST_F(CopyBeside, TheKeptCopyHasItsOwnWalAndTablespaces)
{
    ASSERT_TRUE(QDir(data()).rmdir("pg_wal"));
    for (const auto &[part, link] : {std::pair("wal", "/pg_wal"), std::pair("space", "/pg_tblspc/16385")}) {
        ASSERT_TRUE(QDir(host_.path()).mkdir(part));
        write(QString(part) + "/file", part);
        ASSERT_TRUE(QFile::link(host_.filePath(part), data() + link));
    }
    const ScriptRun made = run();
    ASSERT_EQ(made.status, 0) << made.err.toStdString();
    ASSERT_EQ(kept().size(), 1);
    EXPECT_EQ(contentOf(host_.filePath(kept().front() + "/pg_wal/file")), "wal");
    EXPECT_EQ(contentOf(host_.filePath(kept().front() + "/pg_tblspc/16385/file")), "space");
    EXPECT_FALSE(QFile::exists(host_.filePath("wal/file")));
    EXPECT_FALSE(QFile::exists(host_.filePath("space/file")));
    EXPECT_EQ(QFile::symLinkTarget(data() + ".wal-link"), host_.filePath("wal"));
}

TEST_F(CopyBeside, AMissingTablespaceIsRefused)
{
    ASSERT_TRUE(QFile::link(host_.filePath("gone"), data() + "/pg_tblspc/16385"));
    expectUntouched("gone cannot be renamed (missing)");
    expectUntouched("--overwrite");
}

TEST_F(CopyBeside, WhoHasBecomeLeaderIsLeftAlone)
{
    startServer();
    expectUntouched("may be the leader");
}

TEST_F(CopyBeside, TheServerOfAReplicaEndsFirst)
{
    write("data_shop/standby.signal", {});
    startServer();
    // It ends some time after its Patroni was stopped.
    writeProgram(host_.path(), "systemctl",
                 "echo \"$*\" >>" + host_.filePath("log").toUtf8() + "\n[ $1 = start ] || (sleep 0.3; kill "
                     + QByteArray::number(server_.processId()) + ") &\n");
    const ScriptRun made = run();
    EXPECT_EQ(made.status, 0) << made.err.toStdString();
    EXPECT_EQ(kept().size(), 1);
    EXPECT_TRUE(server_.waitForFinished(0)) << "the data were renamed under it";
}

TEST_F(CopyBeside, WhoOnlyReadsThereIsNoObstacle)
{
    QFile read(data() + "/PG_VERSION");
    ASSERT_TRUE(read.open(QIODevice::ReadOnly));
    EXPECT_EQ(run().status, 0);
}

TEST_F(CopyBeside, WhatAPowerCutLeftOfAServerIsNoObstacle)
{
    write("data_shop/postmaster.pid", "1\n");
    EXPECT_EQ(run().status, 0);
    EXPECT_EQ(kept().size(), 1);
}

TEST_F(CopyBeside, PatroniIsStartedAgainThoughNobodyListens)
{
    const Command unheard =
        Command::script("\"$@\" | true", copyBesideOldData(data(), "patroni_shop.service", 0).argv());
    EXPECT_EQ(runHere(unheard, {}, host_.path()).status, 0);
    EXPECT_EQ(done(), "stop patroni_shop.service\nstart patroni_shop.service\n");
    EXPECT_EQ(kept().size(), 1);
}

TEST_F(CopyBeside, PatroniIsStartedAgainThoughStoppingFailed)
{
    writeProgram(host_.path(), "systemctl", "echo \"$*\" >>" + host_.filePath("log").toUtf8() + "\n[ $1 = start ]\n");
    EXPECT_NE(run().status, 0);
    EXPECT_EQ(done(), "stop patroni_shop.service\nstart patroni_shop.service\n");
    EXPECT_EQ(kept(), QStringList());
    EXPECT_FALSE(QFile::exists(data() + ".fresh"));
}

} // namespace
} // namespace howdah::test
