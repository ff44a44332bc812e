// The collector runs without Howdah, so it has its own evaluation of check_repository.sh. Both must agree.

#include "core/facts/live/archive_listing.h"
#include "core/remote/command.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <gmock/gmock.h>

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTemporaryDir>

#include <set>

namespace howdah::test::archive_metrics_test {
namespace {

constexpr int segmentSize = 16 << 20;

QString segmentName(int timeline, int number)
{
    return QString::asprintf("%08X%08X%08X", timeline, number / 256, number % 256);
}

QString lsnIn(int segment, int offset)
{
    return QString::asprintf("%X/%X", segment / 256,
                             static_cast<unsigned>(segment % 256) * segmentSize + static_cast<unsigned>(offset));
}

/// Three timelines around the end of a WAL directory, with some files missing or waiting to be archived.
CheckOutput randomListing(QRandomGenerator &random)
{
    const int start = 248 + random.bounded(6);
    const int end = 262;
    const QString history =
        QStringLiteral("1\t%1\tfirst\n\n2\t%2\tsecond\n")
            .arg(lsnIn(250 + random.bounded(6), random.bounded(2) * 40), lsnIn(253 + random.bounded(6), 40));
    const QJsonObject waiting{
        {"segment", random.bounded(2) == 0 ? QJsonValue(segmentName(3, 260).right(16)) : QJsonValue()}};
    const QJsonObject position{{"lsn", lsnIn(end, 96)},
                               {"timeline", "00000003"},
                               {"segment_size", segmentSize},
                               {"history", history},
                               {"waiting", waiting}};
    CheckOutput listing{
        {"backup", {"20300501-010000F"}},
        {"position", {QString::fromUtf8(QJsonDocument(position).toJson(QJsonDocument::Compact))}},
        {"start", {segmentName(1 + random.bounded(2), start)}},
        {"stop", {lsnIn(start, 256)}},
        {"entry", {"00000002.history", random.bounded(4) == 0 ? "00000005.history" : "00000003.history"}}};
    for (int number = 0; number < 3 * 20; ++number) {
        if (random.bounded(12) != 0)
            listing["segment"] << segmentName(1 + number / 20, 245 + number % 20);
    }
    return listing;
}

TEST(ArchiveMetrics, AgreeWithStatus)
{
    const QTemporaryDir folder;
    const Command program =
        Command::script("exec python3 -I -S -c \"$1\" archive 1", {hostScript("metrics_from_checks.py")});
    QRandomGenerator random(1);
    std::set<std::pair<bool, bool>> outcomes;
    for (int round = 0; round < 40; ++round) {
        const CheckOutput listing = randomListing(random);
        QByteArray text;
        for (const auto &[keyword, values] : listing.asKeyValueRange()) {
            for (const QString &value : values)
                text += keyword + ' ' + value.toUtf8() + '\n';
        }
        const ArchiveCheck check = checkArchive(listing);
        outcomes.insert({check.backupDiverged, check.missing.count > 0});
        const std::string metrics = runHere(program, text + "complete\n", folder.path()).out.toStdString();
        for (const auto &[finding, value] :
             {std::pair<std::string, qint64>{"diverged_backup", check.backupDiverged},
              {"missing_wal_files", check.missing.count},
              {"foreign_timeline", check.newestTimeline > check.timeline ? check.newestTimeline : 0}})
            EXPECT_THAT(metrics, testing::HasSubstr(finding + "\",repo=\"1\"} " + std::to_string(value) + "\n"))
                << text.toStdString();
    }
    EXPECT_EQ(outcomes.size(), 3U);
}

TEST(RequirementMetrics, HideThePathsOfACommand)
{
    const QTemporaryDir folder;
    const Command program =
        Command::script("exec python3 -I -S -c \"$1\" requirements ''", {hostScript("metrics_from_checks.py")});
    const QByteArray output = "primary\nrequirement\t\tfile\t/"
                              "fake+key\tarchive_command\t\nrequirement\tyes\tlibrary\tpostgis\t\tdatabase app\n"
                              "collation\tapp\t\t2.36\t2.41\ncomplete\n";
    const QByteArray metrics = runHere(program, output, folder.path()).out;
    EXPECT_FALSE(metrics.contains("fake+key"));
    for (const char *line : {" of archive_command\"} 0\n", "name=\"postgis\"} 1\n", "howdah_collation_mismatches 1\n"})
        EXPECT_TRUE(metrics.contains(line)) << metrics.toStdString();
}

} // namespace
} // namespace howdah::test::archive_metrics_test
