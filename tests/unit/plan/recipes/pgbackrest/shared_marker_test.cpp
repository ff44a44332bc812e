// Runs the script, with a directory for each member.

#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QTemporaryDir>

namespace howdah::test::shared_marker_test {
namespace {

class SharedMarker : public testing::Test {
protected:
    SharedMarker()
    {
        writeProgram(tools_.path(), "runuser", "shift 3; exec \"$@\"");
        writeProgram(tools_.path(), "sleep", "echo >>\"$0.calls\"");
        useFileSystem("xfs");
    }

    void useFileSystem(const QByteArray &type) const { writeProgram(tools_.path(), "stat", "echo " + type); }

    [[nodiscard]] ScriptRun run(const QString &action, const QTemporaryDir &disk, const QStringList &members) const
    {
        const QStringList arguments{action, disk.filePath("backups/prod"), ".marker"};
        return runHere(Command::script(hostScript("shared_marker.sh"), arguments + members), {}, tools_.path());
    }

    [[nodiscard]] qsizetype secondsWaited() const { return contentOf(tools_.filePath("sleep.calls")).size(); }
    static bool isEmpty(const QTemporaryDir &disk)
    {
        return QDir(disk.path()).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    }

    QTemporaryDir tools_;
    QTemporaryDir shared_;
    QTemporaryDir local_;
};

TEST_F(SharedMarker, PassesInASharedDirectoryEvenIfEachCommandIsRepeated)
{
    for (const char *action : {"write", "write", "rename", "rename", "verify", "verify", "remove", "remove"})
        EXPECT_EQ(run(action, shared_, {"pg2"}).status, 0) << action;
    EXPECT_TRUE(isEmpty(shared_));
}

TEST_F(SharedMarker, NamesTheMemberWithItsOwnDirectoryAndLeavesNothingBehind)
{
    EXPECT_EQ(run("write", shared_, {"pg2", "pg3"}).status, 0);
    EXPECT_EQ(run("rename", shared_, {"pg2"}).status, 0);
    EXPECT_EQ(run("rename", local_, {"pg3"}).status, 0);
    const ScriptRun verified = run("verify", shared_, {"pg2", "pg3"});
    EXPECT_EQ(verified.status, 1);
    EXPECT_EQ(verified.err,
              "howdah-error repository-not-shared " + shared_.filePath("backups/prod").toUtf8() + ": pg3\n");
    EXPECT_TRUE(isEmpty(shared_) && isEmpty(local_));
    EXPECT_EQ(run("verify", shared_, {"pg2", "pg3"}).status, 1);
}

TEST_F(SharedMarker, AMarkerOfAnEarlierRunDoesNotCount)
{
    for (const char *action : {"write", "rename", "write"})
        EXPECT_EQ(run(action, shared_, {"pg2"}).status, 0);
    EXPECT_EQ(run("verify", shared_, {"pg2"}).status, 1);
}

TEST_F(SharedMarker, WaitsForTheCacheOfANetworkFileSystemUpToALimit)
{
    useFileSystem("nfs");
    EXPECT_EQ(run("verify", shared_, {"pg2", "pg3"}).status, 1);
    EXPECT_EQ(secondsWaited(), 70);
    writeProgram(tools_.path(), "sleep", "touch " + shared_.filePath(".marker.pg2.new").toUtf8());
    EXPECT_EQ(run("rename", shared_, {"pg2"}).status, 0);
    EXPECT_EQ(run("verify", shared_, {"pg2"}).status, 0);
}

} // namespace
} // namespace howdah::test::shared_marker_test
