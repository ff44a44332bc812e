// The scripts that rename data, run on a data directory with a tablespace and a separate pg_wal.

#include "core/workflow/restore/point_in_time/restore_commands.h"

#include "core/facts/postgres/data_parts_parser.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/unit/workflow/restore/found.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QTemporaryDir>

namespace howdah::test::restore_commands_test {
namespace {

using testing::HasSubstr;

const QString stamp = QStringLiteral("20261123-101500");
const QString keptSuffix = QStringLiteral(".before-restore-") + stamp;

// Fails instead of running for the Nth time, where N is the content of the file "cut".
constexpr auto interruptible = R"sh(echo >>"${0%/*}/calls"
[ "$(wc -l <"${0%/*}/calls")" != "$(cat "${0%/*}/cut" 2>/dev/null)" ] || exit 9
exec "/bin/${0##*/}" "$@"
)sh";

struct Disks {
    Disks()
    {
        order.target = {TargetKind::Name, "mark"};
        copySuffix = restoredCopy(data, order).mid(data.size());
        writeProgram(folder.path(), "systemctl", R"([ "$2" != is-active ])");
        writeProgram(folder.path(), "sync", ":");
        writeProgram(folder.path(), "id", "echo 1000"); // root renames only directories of postgres
        for (const char *program : {"mv", "mkdir", "rm"})
            writeProgram(folder.path(), program, interruptible);
        create({}, "old");
        create(copySuffix, "new");
    }

    void write(const QString &name, const QByteArray &content) const
    {
        QDir().mkpath(QFileInfo(folder.filePath(name)).path());
        QFile file(folder.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }

    void create(const QString &suffix, const QByteArray &content) const
    {
        write("one/data" + suffix + "/PG_VERSION", content);
        write("two/my wal" + suffix + "/segment", content);
        write("three/space" + suffix + "/PG_17/table", content);
        QDir().mkpath(data + suffix + "/pg_tblspc");
        QFile::link(folder.filePath("two/my wal" + suffix), data + suffix + "/pg_wal");
        QFile::link(folder.filePath("three/space" + suffix), data + suffix + "/pg_tblspc/16384");
    }

    /// Through the links, and by the paths that the parts must have.
    void expectContent(const QString &suffix, const QByteArray &content) const
    {
        for (const QString &file :
             QStringList{"one/data%1/PG_VERSION", "one/data%1/pg_wal/segment", "one/data%1/pg_tblspc/16384/PG_17/table",
                         "two/my wal%1/segment", "three/space%1/PG_17/table"})
            EXPECT_EQ(contentOf(folder.filePath(file.arg(suffix))), content) << file.arg(suffix).toStdString();
    }

    [[nodiscard]] ScriptRun run(const Command &command) const { return runHere(command, {}, folder.path()); }
    [[nodiscard]] ScriptRun swap() const { return run(takeCopy(Found().project, order, data, stamp)); }

    QTemporaryDir folder;
    QString data = folder.filePath("one/data");
    RestoreOrder order;
    QString copySuffix;
};

class InterruptedSwap : public testing::TestWithParam<int> {
protected:
    InterruptedSwap()
    {
        disks_.write("cut", QByteArray::number(GetParam()));
        EXPECT_NE(disks_.swap().status, 0);
        QFile::remove(disks_.folder.filePath("cut"));
    }

    Disks disks_;
};

TEST_P(InterruptedSwap, CanBeRepeated)
{
    EXPECT_EQ(disks_.swap().status, 0);
    disks_.expectContent({}, "new");
    disks_.expectContent(keptSuffix, "old");
}

TEST_P(InterruptedSwap, CanBeReverted)
{
    EXPECT_EQ(disks_.run(putDataBack(disks_.data, disks_.data + keptSuffix)).status, 0);
    disks_.expectContent({}, "old");
    disks_.expectContent(disks_.copySuffix, "new");
}

// The last of these calls renames the restored data directory.
INSTANTIATE_TEST_SUITE_P(AtEachChange, InterruptedSwap, testing::Range(1, 15));

TEST(RestoreCommands, ACopyThatLinksToTheOriginalIsNotSwappedIn)
{
    const Disks disks;
    const QString link = disks.data + disks.copySuffix + "/pg_tblspc/16384";
    QFile::remove(link);
    QFile::link(disks.folder.filePath("three/space"), link);
    EXPECT_THAT(disks.swap().err.toStdString(), HasSubstr("howdah-error shared-part"));
    disks.expectContent({}, "old");
}

TEST(RestoreCommands, AMemberIsNotReinitializedNextToKeptDataWithoutSpace)
{
    const Disks disks;
    ASSERT_EQ(disks.run(putDataAside(Found().project, disks.data, stamp)).status, 0);
    const Command start = Command::script(hostScript("start_patroni.sh"), {"patroni_demo.service", disks.data});
    writeProgram(disks.folder.path(), "du", "echo 300");
    writeProgram(disks.folder.path(), "df", "echo 2000 999 /data1");
    EXPECT_THAT(disks.run(start).err.toStdString(), HasSubstr("howdah-error reinitialize-space"));
    writeProgram(disks.folder.path(), "df", "echo 2000 1000 /data1");
    EXPECT_EQ(disks.run(start).status, 0);
}

TEST(RestoreCommands, ATablespaceWithForeignFilesIsNotRenamed)
{
    const Disks disks;
    disks.write("three/space/PG_15/table", "of another server");
    EXPECT_THAT(disks.swap().err.toStdString(), HasSubstr("three/space (shared)"));
    disks.expectContent({}, "old");
}

TEST(RestoreCommands, ALinkedDataDirectoryIsAnObstacle)
{
    const Disks disks;
    const QString link = disks.folder.filePath("link");
    QFile::link(disks.data, link);
    EXPECT_TRUE(disks.run(Command::script(hostScript("measure_data.sh"), {link})).out.contains("symlink"));
    EXPECT_FALSE(disks.run(Command::script(hostScript("measure_data.sh"), {disks.data})).out.contains("symlink"));
}

TEST(RestoreCommands, TheWorkingCopyIsDiscardedOnlyOnAMemberWithoutData)
{
    const Disks disks;
    disks.create(".restoring", "partial");
    EXPECT_EQ(disks.run(discardWorkingCopy(disks.data)).status, 0);
    disks.expectContent(".restoring", "partial");
    EXPECT_EQ(disks.run(releaseData(Found().project, disks.data)).status, 0);
    disks.expectContent(".restoring", "old");
    EXPECT_EQ(disks.run(discardWorkingCopy(disks.data)).status, 0);
    for (const char *path : {"one/data.restoring", "two/my wal.restoring", "three/space.restoring"})
        EXPECT_FALSE(QFile::exists(disks.folder.filePath(path))) << path;
    disks.expectContent(disks.copySuffix, "new");
}

TEST(RestoreCommands, PartsAndPartialCopiesAreMeasured)
{
    const Disks disks;
    disks.write("three/space/PG_17/large", QByteArray(100'000, 'x'));
    HostFacts facts;
    parseDataParts(disks.run(Command::program({"sh", "-c", hostScript("measure_data.sh"), "sh", disks.data})).out,
                   facts);
    ASSERT_EQ(facts.dataParts.size(), 3U);
    EXPECT_LT(facts.dataParts.front().size, 100'000);
    EXPECT_EQ(facts.dataParts.back().path, disks.folder.filePath("three/space"));
    EXPECT_GT(facts.dataParts.back().size, 100'000);
    EXPECT_TRUE(facts.partialCopies.contains(disks.folder.filePath("two/my wal" + disks.copySuffix)));
}

} // namespace
} // namespace howdah::test::restore_commands_test
