#include "core/project/backup_options.h"
#include "tests/unit/project/sample_projects.h"

#include <gtest/gtest.h>

namespace howdah::test::backup_options_test {
namespace {

Project with(const QMap<QString, QString> &options)
{
    Project project = saneProject();
    project.cluster = "prod";
    project.backup.options = options;
    return project;
}

TEST(BackupOptions, GoToTheSectionThatOverridesHowdahs)
{
    const Project project =
        with({{"process-max", "6"}, {"restore.process-max", "32"}, {"delta", "true"}, {"repo1-bundle-size", "64MiB"}});
    EXPECT_TRUE(refusedBackupOptions(project).empty());
    const QMap<QString, QString> expected{{"global", "repo1-bundle-size=64MiB\n"},
                                          {"prod", "delta=y\nprocess-max=6\n"},
                                          {"prod:restore", "process-max=32\n"}};
    EXPECT_EQ(backupOptionLines(project), expected);
    EXPECT_EQ(backupOption(project, "restore", "process-max"), "32");
    EXPECT_EQ(backupOption(project, "backup", "process-max"), "6");
}

TEST(BackupOptions, OneThatIsManagedSecretUnsafeOrInvalidIsRefusedAndNotWritten)
{
    const std::vector<std::pair<QString, QString>> refused{
        {"repo1-path", "/elsewhere"},
        {"pg2-host", "pg2"},
        {"archive-async", "n"},
        {"repo1-cipher-pass", "hunter2"},
        {"repo2-s3-key-secret", "hunter2"},
        {"archive-push-queue-max", "1GiB"},
        {"archive-push.archive-push-queue-max", "1GiB"},
        {"repo1-retention-archive", "1"},
        {"archive-check", "n"},
        {"exclude", "base/"},
        {"proces-max", "2"},
        {"process-max", "0"},
        {"process-max", "2\narchive-push-queue-max=0"},
        {"process-max\narchive-check", "n"},
        {"info.process-max", "2"},
        {"compress-type", "xz"},
        {"buffer-size", "3MiB"},
        {"repo1-bundle-size", "1KiB"},
        {"repo-bundle-size", "64MiB"},
        {"repo2-bundle-size", "64MiB"}}; // it would define a second repository
    for (const auto &[key, value] : refused) {
        const std::vector<Error> errors = refusedBackupOptions(with({{key, value}}));
        ASSERT_EQ(errors.size(), 1U) << key.toStdString();
        EXPECT_FALSE(errors.front().what.contains("hunter2"));
        EXPECT_TRUE(backupOptionLines(with({{key, value}})).isEmpty()) << key.toStdString();
    }
}

TEST(BackupOptions, TheLevelMustSuitTheCompressionOfEachCommand)
{
    EXPECT_TRUE(refusedBackupOptions(with({{"compress-level", "19"}})).empty());
    EXPECT_EQ(refusedBackupOptions(with({{"compress-level", "19"}, {"archive-push.compress-type", "gz"}})).size(), 1U);
}

} // namespace
} // namespace howdah::test::backup_options_test
