// Which member restores, by which method, and when the disks are too small.

#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "tests/unit/workflow/restore/found.h"
#include "tests/unit/workflow/restore/restorable_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::restore_space_test {
namespace {

using testing::HasSubstr;

const QString dataDirectory = QStringLiteral("/data1/data_demo");

class RestoreSpaceTest : public testing::Test, protected RestorableCluster {
protected:
    void setDisks(qint64 size, qint64 available, bool hasReflinks)
    {
        for (HostFacts &host : facts) {
            host.mounts.front().available = available;
            host.dataParts = {{"", dataDirectory, size, hasReflinks}};
        }
    }
    void changeBackups(const std::function<void(QJsonArray &)> &change)
    {
        for (HostFacts &host : facts) {
            QJsonArray backups = host.backupInfo.value().at(0)["backup"].toArray();
            change(backups);
            host.backupInfo = QJsonArray{QJsonObject{{"name", "demo"}, {"backup", backups}}};
        }
    }
    [[nodiscard]] std::string refusal() const
    {
        const std::optional<Error> refused = picture().forecast.refused;
        return refused ? describe(*refused).toStdString() : std::string();
    }
};

TEST_F(RestoreSpaceTest, ReflinksNeedLittleSpaceOnTheMemberThatWasBackedUp)
{
    setDisks(10 * gib, 5 * gib, true);
    EXPECT_EQ(refusal(), "");
    EXPECT_EQ(picture().restore.on, "pg1");
    EXPECT_EQ(picture().cost.method, RestoreMethod::Reflink);
    order.on = "pg2";
    EXPECT_THAT(refusal(), HasSubstr("pg2 has 5.0 GiB free on /data1"));
}

TEST_F(RestoreSpaceTest, TheHistoryNamesTheMemberThatWasBackedUp)
{
    setDisks(10 * gib, 5 * gib, true);
    changeBackups([](QJsonArray &backups) {
        QJsonObject backup = backups[0].toObject();
        backup.insert("archive", QJsonObject{{"start", "000000020000000000000005"}});
        backups[0] = backup;
    });
    facts["pg1"].patroni->insert("timeline", 3);
    facts["pg1"].patroniHistory = QJsonArray{QJsonArray{1, 100, "no recovery target specified", "", "pg2"},
                                             QJsonArray{2, 200, "no recovery target specified", "", "pg1"}};
    EXPECT_EQ(picture().restore.on, "pg2");
}

TEST_F(RestoreSpaceTest, ADroppedTableCountsAlthoughTheNewestBackupLacksIt)
{
    setDisks(gib, 8 * gib, false);
    changeBackups([](QJsonArray &backups) {
        backups.append(QJsonObject{{"label", "20261122-115000F"},
                                   {"type", "full"},
                                   {"timestamp", QJsonObject{{"stop", now.toSecsSinceEpoch() - 600}}},
                                   {"info", QJsonObject{{"size", gib}}}});
    });
    EXPECT_THAT(refusal(), HasSubstr("not enough disk space"));
    EXPECT_FALSE(picture().cost.offersInPlace);
    order.target = timeTarget(now.addSecs(-60));
    EXPECT_EQ(refusal(), "");
}

TEST_F(RestoreSpaceTest, APartialCopyIsCreditedAndItsMemberIsPreferred)
{
    setDisks(10 * gib, 20 * gib, false);
    facts["pg2"].mounts.front().available = 8 * gib;
    EXPECT_THAT(refusal(), HasSubstr("pg2 has 8.0 GiB"));
    facts["pg2"].partialCopies.insert(restoredCopy(dataDirectory, order), 8 * gib);
    EXPECT_EQ(refusal(), "");
    EXPECT_EQ(picture().restore.on, "pg2");
}

TEST_F(RestoreSpaceTest, EachFilesystemIsChecked)
{
    setDisks(gib, 20 * gib, false);
    for (HostFacts &host : facts) {
        host.mounts.push_back({"/dev/vdc", "/data2", "ext4", "rw", 12 * gib, 3 * gib});
        host.dataParts.push_back({"pg_tblspc/16384", "/data2/indexes", 9 * gib});
    }
    EXPECT_THAT(refusal(), HasSubstr("3.0 GiB free on /data2"));
    EXPECT_THAT(refusal(), testing::Not(HasSubstr("/data1")));
}

TEST_F(RestoreSpaceTest, APartThatCannotBeRenamedIsRefusedBeforehand)
{
    setDisks(10 * gib, 20 * gib, true);
    facts["pg2"].dataParts.push_back({"pg_wal", "/wal", gib, true, "mount-point"});
    EXPECT_THAT(refusal(), HasSubstr("cannot replace /wal on pg2, because it is a mount point"));
    order.onlyCopy = true;
    EXPECT_EQ(refusal(), "");
}

TEST_F(RestoreSpaceTest, InPlaceOverwritesTheLeadersDataLast)
{
    setDisks(10 * gib, 5 * gib, false);
    EXPECT_THAT(refusal(), HasSubstr("--in-place"));
    EXPECT_TRUE(picture().cost.offersInPlace);
    order.inPlace = true;
    EXPECT_EQ(stepsOf(picture()).join(", ").toStdString(),
              "archive-wal pg1, release-data pg2, restore-copy pg2, stop-patroni pg3, archive-wal pg1, "
              "stop-patroni pg1, put-data-aside pg3, put-data-aside pg1, forget-position, take-copy pg2, "
              "end-recovery pg2, start-patroni pg2, await-leader pg2, checkpoint pg2, rewind-member pg3, back-up pg2, "
              "start-patroni pg3, await-member pg3, rewind-member pg1, start-patroni pg1, await-member pg1");
    EXPECT_EQ(picture().forecast.peril.losses.size(), 2U);
    order.on = "pg1";
    EXPECT_THAT(refusal(), HasSubstr("cannot run on the leader pg1"));
    order.on = "pg2";
    order.onlyCopy = true;
    EXPECT_THAT(refusal(), HasSubstr("both in place and only a copy"));
}

TEST_F(RestoreSpaceTest, AnInterruptedInPlaceRestoreContinuesOnItsMember)
{
    setDisks(10 * gib, 5 * gib, false);
    facts["pg3"].control.clear();
    facts["pg3"].partialCopies.insert(workingCopy(dataDirectory), 10 * gib);
    EXPECT_THAT(refusal(), HasSubstr("has left pg3 without data"));
    order.inPlace = true;
    EXPECT_EQ(refusal(), "");
    EXPECT_EQ(picture().restore.on, "pg3");
    order.on = "pg2";
    EXPECT_THAT(refusal(), HasSubstr("has left pg3 without data"));
}

} // namespace
} // namespace howdah::test::restore_space_test
