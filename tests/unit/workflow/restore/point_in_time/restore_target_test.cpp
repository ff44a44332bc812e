#include "core/workflow/restore/point_in_time/restore_target.h"

#include "tests/unit/workflow/restore/restorable_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::restore_target_test {
namespace {

using testing::HasSubstr;

class RestoreTarget : public testing::Test, protected RestorableCluster {
protected:
    /// Adds a backup on timeline 3 that ended two hours ago.
    RestoreTarget() : status_(clusterStatus(project, facts))
    {
        status_.backups.push_back({.label = "20261122-100000F",
                                   .type = "full",
                                   .stopped = now.toSecsSinceEpoch() - 2 * 3600,
                                   .walTo = "000000030000000000000009",
                                   .endLsn = "0/9000100"});
    }

    /// The label of the starting backup, or the refusal.
    std::string start(const RecoveryTarget &target)
    {
        order.target = target;
        const TargetAssessment found = assessTarget(project, status_, facts, order, now);
        return (found.refused ? describe(*found.refused) : found.backup.value_or(BackupStatus()).label).toStdString();
    }

    ClusterStatus status_;
};

TEST_F(RestoreTarget, AnLsnStartsFromTheNewestBackupBeforeIt)
{
    EXPECT_EQ(start({TargetKind::Lsn, "0/9000100"}), "20261122-100000F");
    EXPECT_EQ(start({TargetKind::Lsn, "0/90000FF"}), "20261122-020000F");
    EXPECT_THAT(start({TargetKind::Lsn, "0/3000000"}), HasSubstr("no backup is available for recovery target LSN"));
}

TEST_F(RestoreTarget, ABackupFromBeforeAMajorUpgradeIsRestoredOnlyAsACopy)
{
    const auto backup = [](const char *label, int database, int hoursAgo) {
        return QJsonObject{{"label", label},
                           {"type", "full"},
                           {"database", QJsonObject{{"id", database}}},
                           {"timestamp", QJsonObject{{"stop", now.toSecsSinceEpoch() - qint64{hoursAgo} * 3600}}}};
    };
    const QJsonArray databases{QJsonObject{{"id", 1}, {"version", "15"}}, QJsonObject{{"id", 2}, {"version", "17"}}};
    for (HostFacts &host : facts)
        host.backupInfo = QJsonArray{QJsonObject{
            {"name", "demo"}, {"db", databases}, {"backup", QJsonArray{backup("old", 1, 10), backup("new", 2, 2)}}}};
    status_ = clusterStatus(project, facts);
    EXPECT_EQ(status_.backups.size(), 1U);
    EXPECT_EQ(start(timeTarget(now.addSecs(-3600))), "new");
    EXPECT_THAT(start({TargetKind::Backup, "old"}), HasSubstr("backup old of PostgreSQL 15 cannot replace its data"));
    EXPECT_THAT(start(timeTarget(now.addSecs(-9000))), HasSubstr("--only-copy"));
    order.onlyCopy = true;
    EXPECT_EQ(start(timeTarget(now.addSecs(-9000))), "old");
    EXPECT_EQ(picture().restore.leaderTimeline, 0);
}

TEST_F(RestoreTarget, AnUnknownPositionStartsFromTheNewestBackupOfTheTimeline)
{
    for (const TargetKind kind : {TargetKind::Xid, TargetKind::Name, TargetKind::Latest}) {
        order.timeline = 0;
        EXPECT_EQ(start({kind, "759"}), "20261122-100000F");
        order.timeline = 2;
        EXPECT_EQ(start({kind, "759"}), "20261122-020000F");
    }
}

TEST_F(RestoreTarget, AChosenBackupMustExistAndBeIntact)
{
    EXPECT_EQ(start({TargetKind::Backup, "20261122-020000F"}), "20261122-020000F");
    EXPECT_THAT(start({TargetKind::Backup, "20261121-020000F"}), HasSubstr("are 20261122-100000F, 20261122-020000F"));
    status_.backups.back().failed = true;
    EXPECT_THAT(start({TargetKind::Backup, "20261122-100000F"}), HasSubstr("--allow-bad-pages"));
}

TEST_F(RestoreTarget, ABackupWithBadPagesIsTheLastResortAndOnlyOnRequest)
{
    status_.backups.back().failed = true;
    order.allowBadPages = true;
    EXPECT_EQ(start({TargetKind::Latest, {}}), "20261122-020000F");
    status_.backups.front().failed = true;
    EXPECT_EQ(start({TargetKind::Latest, {}}), "20261122-100000F");
    order.allowBadPages = false;
    EXPECT_EQ(assessTarget(project, status_, facts, order, now).refused.value_or(Error()).code, "backup-damaged");
}

TEST_F(RestoreTarget, DeletedBackupsReplaceTheClusterOnlyWithANewPath)
{
    const auto code = [&] { return assessTarget(project, status_, facts, order, now).refused.value_or(Error()).code; };
    order.target = {TargetKind::Latest, {}};
    order.earlier.time = "2026-11-22T11:00:00Z";
    project.backup.type = RepositoryType::S3;
    EXPECT_EQ(code(), "unsupported-request");
    order.earlier.path = project.backup.path;
    EXPECT_EQ(code(), "unsupported-request");
    project.backup.path = "/second";
    EXPECT_EQ(code(), "");
    project.backup.type = RepositoryType::Posix;
    EXPECT_EQ(code(), "unsupported-request") << "a directory has no versions";
}

TEST_F(RestoreTarget, OnlyTheChosenRepositoryIsUsed)
{
    order.repository = 2;
    EXPECT_THAT(start({}), HasSubstr("demo has no repository 2"));
    project.backup.second.type = RepositoryType::S3;
    status_.secondRepository = RepositoryStatus{2, true};
    status_.backups.front().repository = 2;
    status_.repositoryFault = "timeout";
    EXPECT_EQ(start({}), "20261122-020000F");
    order.repository = 1;
    EXPECT_THAT(start({}), HasSubstr("--repo 2"));
}

TEST_F(RestoreTarget, TheLossNamesTheTarget)
{
    order.target = {TargetKind::Xid, "759", true};
    const OperationForecast forecast = picture().forecast;
    ASSERT_EQ(forecast.peril.losses.size(), 1U);
    EXPECT_EQ(forecast.peril.losses.front().what,
              "all changes made to demo after the point just before transaction 759");
    EXPECT_THAT(forecast.effects.join(' ').toStdString(), HasSubstr("The transaction is not included."));
}

TEST_F(RestoreTarget, ARestorePointLosesAsMuchAsItsTime)
{
    const QDateTime created = now.addSecs(-3600);
    status_.backups.back().points.push_back({"before-release", created});
    const auto lostSpan = [&](const RecoveryTarget &target) {
        order.target = target;
        return assessTarget(project, status_, facts, order, now).lostSpan;
    };
    EXPECT_NE(lostSpan({TargetKind::Name, "before-release"}), "");
    EXPECT_EQ(lostSpan({TargetKind::Name, "before-release"}),
              lostSpan({TargetKind::Time, created.toString(Qt::ISODateWithMs)}));
    EXPECT_EQ(lostSpan({TargetKind::Name, "created-by-hand"}), "");
}

TEST(RecoveryTargetText, ValidTextIsNormalized)
{
    const auto value = [](TargetKind kind, const char *text) {
        return parseRecoveryTarget(kind, text).value_or(RecoveryTarget()).value.toStdString();
    };
    EXPECT_EQ(value(TargetKind::Lsn, " 0a/03000f60 "), "A/3000F60");
    EXPECT_EQ(value(TargetKind::Xid, "04294968055"), "4294968055");
    EXPECT_EQ(value(TargetKind::Name, " it's "), " it's ");
    EXPECT_EQ(value(TargetKind::Backup, "20261122-020000F_20261123-020000D"), "20261122-020000F_20261123-020000D");
    EXPECT_EQ(value(TargetKind::Time, "2026-05-01T04:00:00.25+02:00"), "2026-05-01T02:00:00.250Z");
}

TEST(RecoveryTargetText, InvalidTextIsRejected)
{
    const std::vector<std::pair<TargetKind, QStringList>> invalid{
        {TargetKind::Lsn, {"", "3000060", "0/", "0/123456789", "0/g"}},
        {TargetKind::Xid, {"", "2", "-5", "0x10", "4294967296", "99999999999999999999"}},
        {TargetKind::Name, {"", "a\nb", "a\tb", QString(32, QChar(0xe4))}},
        {TargetKind::Backup, {"", "latest", "20261122-020000F/.."}},
        {TargetKind::Time, {"", "yesterday"}}};
    for (const auto &[kind, texts] : invalid) {
        for (const QString &text : texts)
            EXPECT_FALSE(parseRecoveryTarget(kind, text)) << text.toStdString();
    }
}

TEST(RecoveryTargetText, FileNamesAreSafeAndDistinct)
{
    QSet<QString> parts;
    const std::vector<RecoveryTarget> targets{{},
                                              {TargetKind::Lsn, "0/3000060"},
                                              {TargetKind::Lsn, "0/3000060", true},
                                              {TargetKind::Name, "../a b"},
                                              {TargetKind::Name, "../a'b"},
                                              {TargetKind::Name, "___a_b"}};
    for (const RecoveryTarget &target : targets) {
        EXPECT_THAT(fileNamePart(target).toStdString(), testing::MatchesRegex("[A-Za-z0-9_-]+"));
        parts << fileNamePart(target);
    }
    EXPECT_EQ(parts.size(), std::ssize(targets));
}

} // namespace
} // namespace howdah::test::restore_target_test
