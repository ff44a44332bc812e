// The script that archive_command ends with, run for real: which refusals of pgBackRest it lets pass.

#include "core/render/text_template.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::spare_wal_test {
namespace {

constexpr int differs = 45;
constexpr qint64 megabyte = 1 << 20;

class SpareWal : public testing::Test {
protected:
    SpareWal()
    {
        write("spare-wal", renderTemplate(QStringLiteral("spare-wal"), {}));
        // Timeline 3 was a branch that nobody followed.
        write("00000003.history",
              "1\t0/901A470\tno recovery target specified\n\n2\t0/A000100\tno recovery target specified\n");
        write("0000000B.history",
              "1\t0/901A470\tno recovery target specified\n\n2\t0/C000000\tno recovery target specified\n\n"
              "10\t1A/FF000028\tno recovery target specified\n");
    }

    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(wal_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }

    [[nodiscard]] int after(int status, const QString &name, qint64 size = 16 * megabyte) const
    {
        QFile file(wal_.filePath(name));
        EXPECT_TRUE(file.exists() || (file.open(QIODevice::WriteOnly) && file.resize(size)));
        const ScriptRun run =
            runHere(Command::program({"sh", wal_.filePath("spare-wal"), QString::number(status), file.fileName()}), {});
        EXPECT_EQ(run.err.contains("already has another version of it"), run.status == 0) << run.err.toStdString();
        return run.status;
    }

    QTemporaryDir wal_;
};

} // namespace

TEST_F(SpareWal, spares_what_the_cluster_has_left_behind)
{
    EXPECT_EQ(after(differs, "000000010000000000000009"), 0) << "the fork lies in it";
    EXPECT_EQ(after(differs, "000000010000000000000009.partial"), 0) << "two members were promoted in it";
    EXPECT_EQ(after(differs, "00000001000000000000000A"), 0);
    EXPECT_EQ(after(differs, "00000002000000000000000C"), 0) << "it begins at the fork";
    EXPECT_EQ(after(differs, "00000003000000000000000A"), 0);
    EXPECT_EQ(after(differs, "0000000A0000001A000000FF"), 0);
}

TEST_F(SpareWal, insists_on_what_a_restore_reads)
{
    EXPECT_EQ(after(differs, "000000010000000000000008"), differs);
    EXPECT_EQ(after(differs, "00000002000000000000000B"), differs) << "it ends at the fork";
    EXPECT_EQ(after(differs, "0000000A0000001A000000FE"), differs);
    EXPECT_EQ(after(differs, "0000000B0000001A000000FF"), differs) << "of the server's own timeline";
    EXPECT_EQ(after(differs, "00000003.history"), differs);
    EXPECT_EQ(after(differs, "000000010000000000000009.00000028.backup"), differs);
}

TEST_F(SpareWal, reckons_with_the_size_of_the_segments)
{
    EXPECT_EQ(after(differs, "000000010000000000000001", 64 * megabyte), differs);
    EXPECT_EQ(after(differs, "000000010000000000000002", 64 * megabyte), 0);
}

TEST_F(SpareWal, spares_nothing_on_the_first_timeline)
{
    ASSERT_TRUE(QFile::remove(wal_.filePath("00000003.history")) && QFile::remove(wal_.filePath("0000000B.history")));
    EXPECT_EQ(after(differs, "000000010000000000000009"), differs);
}

TEST_F(SpareWal, hands_every_other_failure_on)
{
    for (const int status : {1, 44, 82, 103, 143})
        EXPECT_EQ(after(status, "000000010000000000000009"), status);
}

} // namespace howdah::test::spare_wal_test
