// The script that collects the logs from which a failed backup step is explained.

#include "core/run/diagnosis/diagnosis.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDateTime>
#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::backup_logs_test {
namespace {

class BackupLogs : public testing::Test {
protected:
    BackupLogs()
    {
        writeProgram(host_.path(), "journalctl", "echo \"journalctl $*\"");
        writeProgram(host_.path(), "runuser", "shift 3\nexec \"$@\"\n");
        append("prod-archive-push-async.log",
               "2026-03-01 09:59:59.000 P00  ERROR: [103]: unable to find a valid repository:\n"
               "                                    repo1: unable to load info file\n");
    }

    void append(const QString &name, const char *text) const
    {
        QFile file(host_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::Append | QIODevice::Unbuffered));
        file.write(text);
        ASSERT_TRUE(file.setFileTime(QDateTime({2026, 3, 1}, {10, 0, 1}), QFileDevice::FileModificationTime));
    }

    void createStanza() const
    {
        append("prod-stanza-create.log",
               "2026-03-01 10:00:00.000 P00  ERROR: [055]: archive.info exists but backup.info is missing on repo1\n"
               "2026-03-01 10:00:01.000 P00   INFO: stanza-create command end: completed successfully\n");
    }

    [[nodiscard]] QString logs(const QString &stanza) const
    {
        const Command show = Command::script(hostScript("show_backup_logs.sh"), {"patroni", host_.path(), stanza});
        return QString::fromUtf8(runHere(show, {}, host_.path()).out);
    }

    [[nodiscard]] QString codeOfFailedCheck() const
    {
        const QStringList check{"ERROR: [082]: WAL segment 000000010000000000000004 was not archived"};
        return diagnose({check, {}, logs("prod").split('\n')}).code;
    }

    QTemporaryDir host_;
};

TEST_F(BackupLogs, an_error_from_before_the_stanza_was_created_is_not_the_cause)
{
    createStanza();
    EXPECT_EQ(codeOfFailedCheck(), "archiving-failed");
    EXPECT_FALSE(logs("prod").contains("info file"));
    EXPECT_TRUE(logs("prod").contains("--since 2026-03-01 10:00:01.000 "));
}

TEST_F(BackupLogs, a_later_error_is_shown_with_all_its_lines)
{
    createStanza();
    append("prod-archive-push-async.log", "2026-03-01 10:00:02.000 P00  ERROR: [104]: archive-push failed:\n"
                                          "                                    repo1: No space left on device\n");
    EXPECT_TRUE(logs("prod").contains("[104]"));
    EXPECT_TRUE(logs("prod").contains("No space left"));
    EXPECT_NE(codeOfFailedCheck(), "archiving-failed");
}

TEST_F(BackupLogs, nothing_is_omitted_without_a_stanza_or_its_log)
{
    EXPECT_TRUE(logs("prod").contains("[103]"));
    createStanza();
    EXPECT_TRUE(logs({}).contains("[055]"));
    EXPECT_FALSE(logs({}).contains("--since"));
}

} // namespace
} // namespace howdah::test::backup_logs_test
