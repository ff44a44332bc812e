#include "core/record/cluster_record.h"

#include "core/record/shared_project.h"
#include "tests/unit/plan/recorded_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::cluster_record_test {
namespace {

ClusterRecord recordOf(const Project &project, const std::optional<ClusterRecord> &before = {}, bool finished = true)
{
    return withState(before, deployedState(project, markedInputs(project)),
                     {0, QString::number(project.backup.retainDays), "alice@laptop", "alice",
                      QDateTime::fromSecsSinceEpoch(1'900'000'000).toUTC(), finished});
}

TEST(ClusterRecords, AreReadAsWrittenAndContainNoSecret)
{
    Project project = fullProject();
    const ClusterRecord first = recordOf(project);
    project.backup.retainDays = 35;
    const ClusterRecord record = recordOf(project, first);
    EXPECT_EQ(record.latest().settings, (std::vector<RecordedChange>{{"backup.retain_days", "", "35"}}));
    EXPECT_TRUE(parseRecord(formatRecord(record), project.cluster) == record);
    EXPECT_FALSE(formatRecord(record).contains(secretMarker));
    EXPECT_EQ(record.fingerprint(Secret(QByteArray("pässwörd"))).size(), 16);
}

TEST(ClusterRecords, RepeatingADeploymentOnlyCompletesItsRevision)
{
    const ClusterRecord record = recordOf(fullProject(), recordOf(fullProject(), {}, false));
    EXPECT_EQ(record.revisions.size(), 1U);
    EXPECT_TRUE(record.latest().finished);
    EXPECT_TRUE(recordOf(fullProject(), record, false).latest().finished);
}

TEST(ClusterRecords, AreBounded)
{
    Project project = plainProject();
    std::optional<ClusterRecord> record;
    const Revision stamp{0, "id", "alice@laptop", "alice", QDateTime::currentDateTimeUtc()};
    for (int days = 1; days <= 110; ++days) {
        project.backup.retainDays = days;
        record = withState(record, {project, {}}, stamp);
    }
    const ClusterRecord many = record.value_or(ClusterRecord());
    EXPECT_EQ(many.revisions.size(), 100U);
    EXPECT_EQ(many.latest().number, 110);
    for (const char letter : {'a', 'b', 'c'}) {
        project.backup.test.sql = QString(100'000, QLatin1Char(letter));
        record = withState(record, {project, {}}, stamp);
    }
    EXPECT_LE(formatRecord(record.value_or(ClusterRecord())).size(), 512 * 1024);
}

TEST(ClusterRecords, ChooseNoLocalFileOrCommandAndPermitNoLoss)
{
    ClusterRecord record = recordOf(fullProject());
    Project &forged = record.project;
    forged.ssh = {"root", 2222, "/home/dba/.ssh/other", "evil.example.net"};
    forged.hosts[0].ssh = forged.ssh;
    forged.disks.allowWipe = {{"pg1", "virtio-pg1-data"}};
    for (const LocalFile &file : localFilesOf(forged))
        *file.path = "/home/dba/.ssh/id_ed25519";
    const Result<ClusterRecord> read = parseRecord(formatRecord(record), forged.cluster);
    ASSERT_TRUE(read) << read.error().what.toStdString();
    const QByteArray text = formatRecord(*read);
    for (const char *word : {"/home/dba", "evil", "allow_wipe", "2222"})
        EXPECT_FALSE(text.contains(word)) << word;
}

TEST(ClusterRecords, RefuseNamesThatWouldReachAPathOrAShell)
{
    const std::vector<std::function<void(Project &)>> forgeries{
        [](Project &project) { project.id = "../../.ssh/config"; },
        [](Project &project) { project.id += "/../../x"; },
        [](Project &project) { project.cluster = "../prod"; },
        [](Project &project) { project.hosts[0].address = "-oProxyCommand=id"; },
        [](Project &project) { project.hosts[0].address = "$(id)"; },
        [](Project &project) { project.hosts[0].name = "../pg1"; }};
    const ClusterRecord genuine = recordOf(fullProject());
    for (const auto &forge : forgeries) {
        ClusterRecord record = genuine;
        forge(record.project);
        EXPECT_FALSE(parseRecord(formatRecord(record), genuine.project.cluster)) << formatRecord(record).constData();
    }
}

TEST(ClusterRecords, OfANewerFormatAreNotGuessedAt)
{
    const QByteArray newer = formatRecord(recordOf(fullProject())).replace("\"format\":1", "\"format\":2");
    const Result<ClusterRecord> read = parseRecord(newer, fullProject().cluster);
    ASSERT_FALSE(read);
    EXPECT_TRUE(read.error().what.contains("newer version"));
}

TEST(ClusterRecords, TheirTextCannotControlATerminal)
{
    EXPECT_EQ(shortLine("a\x1b[2Jb\nc"), "a [2Jb c");
    EXPECT_EQ(shortLine(QString(5000, 'x')).size(), 201);
}

} // namespace
} // namespace howdah::test::cluster_record_test
