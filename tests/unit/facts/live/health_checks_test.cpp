#include "core/facts/gather.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <QDir>
#include <QTemporaryDir>

#include <gtest/gtest.h>

namespace howdah::test::health_checks_test {
namespace {

constexpr auto full = "20261122-010000F";
constexpr auto differential = "20261122-010000F_20261123-010000D";

/// Runs check_repository.sh against a directory. The primary is in segment 9 of timeline 2, which began in segment 6.
class RepositoryCheck : public testing::Test {
protected:
    RepositoryCheck()
    {
        writeProgram(folder_.path(), "psql", "cat \"${0%/*}/position\"\n");
        writeProgram(folder_.path(), "pgbackrest", R"sh(cd "${0%/*}"
echo "$*" >>calls
filter=. depth='-maxdepth 1'
for path; do case $path in --filter=*) filter=${path#*=} ;; --recurse) depth= ;; esac; done
if [ -e "$path.denied" ]; then echo 'ERROR: [039]: HTTP request failed with 403' >&2; exit 39; fi
case $* in
*repo-get*) cat "$path" 2>/dev/null ;;
*--output=json*) find "$path" -mindepth 1 -printf '%P %Ts\n' | while read -r name time; do
    ! echo "$name" | grep -qE "$filter" || printf '"%s":{"type":"file","size":1,"time":%s},' "$name" "$time"; done ;;
*) find "$path" -mindepth 1 $depth -printf '%P\n' 2>/dev/null | grep -E "$filter" || true ;;
esac
)sh");
        setPosition("0/9000100");
        setBackup("000000010000000000000004", "0/4000100");
        put("archive/demo/17-1/00000002.history");
        for (int number = 4; number < 9; ++number)
            put(segment(number < 6 ? 1 : 2, number));
        put(inBackup(differential, "backup.manifest"), QByteArray(R"([cipher]
cipher-pass="KEY"

[target:file]
pg_data/PG_VERSION={"bni":1,"checksum":"a","reference":"FULL","repo-size":9,"size":3}
pg_data/base/1/112={"checksum":"b","reference":"FULL","size":9000000}
pg_data/base/1/113={"size":0,"timestamp":1}
pg_data/global/pg_control={"bni":1,"bno":20,"checksum":"c","size":8192}

[target:file:default]
group="postgres"
)")
                                                           .replace("FULL", full));
        put(inBackup(differential, "bundle/1"));
        for (const char *file : {"backup.manifest", "bundle/1", "pg_data/base/1/112.zst"})
            put(inBackup(full, file));
    }

    static QString inBackup(const char *label, const char *file)
    {
        return QStringLiteral("backup/demo/%1/%2").arg(QLatin1String(label), QLatin1String(file));
    }
    static QString segment(int timeline, int number)
    {
        const QString name = QString::asprintf("%08X%08X%08X", timeline, number / 256, number % 256);
        return QStringLiteral("archive/demo/17-1/%1/%2-%3.zst").arg(name.left(16), name, QString(40, 'a'));
    }
    void put(const QString &path, const QByteArray &content = "x")
    {
        QDir().mkpath(QFileInfo(folder_.filePath(path)).path());
        QFile file(folder_.filePath(path));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    void remove(const QString &path) { ASSERT_TRUE(QFile::remove(folder_.filePath(path))); }
    void setPosition(const QByteArray &lsn, const QByteArray &waiting = "{}")
    {
        put("position", R"({"timeline": "00000002", "segment_size": 16777216, "history": "1\t0/6000100\tno target\n", )"
                        R"("promoted": 4000000000, "lsn": ")"
                            + lsn + R"(", "waiting": )" + waiting + "}\n");
    }
    void setBackup(const QByteArray &start, const QByteArray &stop)
    {
        put("backup/demo/backup.info",
            QByteArray("[backup:current]\n") + full + R"(={"backup-archive-start":"000000010000000000000004"})" + '\n'
                + differential + R"(={"backup-archive-start":")" + start + R"(","backup-lsn-stop":")" + stop
                + "\"}\n\n[cipher]\ncipher-pass=\"KEY\"\n");
    }

    HealthFacts check()
    {
        QByteArray output = "\nhowdah-facts 1 M\n\n== M host\nclock=1\n\n== M health-databases\ncomplete\n";
        for (const char *part : {"archive", "backup"}) {
            const ScriptRun run =
                runHere(Command::program({"env", "PGHOST=" + folder_.path(), "sh", "-c",
                                          hostScript("check_repository.sh"), "check", "psql", "demo", part}),
                        {}, folder_.path());
            output += QByteArray("\n== M health-") + part + '\n' + run.out + run.err;
        }
        EXPECT_FALSE(output.contains("KEY"));
        const Result<HostFacts> facts = parseFacts("pg1", output + "\n== M clock\nclock=1\n\n== M end\n");
        EXPECT_TRUE(facts && facts->health);
        return facts ? facts->health.value_or(HealthFacts()) : HealthFacts();
    }

    QTemporaryDir folder_;
};

TEST_F(RepositoryCheck, ACompleteRepositoryAcrossAFailoverHasNoFinding)
{
    const HealthFacts health = check();
    EXPECT_EQ(health.archive.backup, differential);
    EXPECT_EQ((health.archive.fault + health.backup.fault).toStdString(), "");
    EXPECT_EQ((health.archive.missing.first + health.backup.missing.first).toStdString(), "");
    EXPECT_EQ(health.archive.newestTimeline, 2);
    EXPECT_GE(health.archive.archivedAt, QFileInfo(folder_.filePath(segment(2, 8))).lastModified().toSecsSinceEpoch());
    EXPECT_FALSE(health.archive.backupDiverged || health.archive.partial);
}

TEST_F(RepositoryCheck, FindsMissingSegmentsAndHistoryFiles)
{
    remove(segment(2, 8));
    EXPECT_EQ(check().archive.missing.first, "000000020000000000000008");
    remove(segment(2, 6));
    put(segment(1, 6));
    EXPECT_EQ(check().archive.missing.first, "000000020000000000000006") << "the old leader's version is no substitute";
    remove(segment(1, 5));
    put(segment(1, 5).replace("-a", ".partial-a"));
    EXPECT_EQ(check().archive.missing.first, "000000010000000000000005");
    remove("archive/demo/17-1/00000002.history");
    EXPECT_EQ(check().archive.missing.count, 4);

    setBackup("000000020000000000000009", "0/9000100");
    const ArchiveCheck later = check().archive;
    EXPECT_EQ(later.missing.count, 0) << "a new backup resolves it";
    ASSERT_EQ(later.gaps.size(), 2U);
    EXPECT_EQ(later.gaps[0].first + later.gaps[0].last, "000000010000000000000005000000020000000000000006");
    EXPECT_EQ(later.gaps[0].after, QFileInfo(folder_.filePath(segment(1, 4))).lastModified().toSecsSinceEpoch());
}

TEST_F(RepositoryCheck, FilesThatWaitForTheArchiverAreNotMissing)
{
    remove(segment(2, 7));
    remove("archive/demo/17-1/00000002.history");
    setPosition("0/9000100", R"({"segment": "0000000000000007", "history": ["00000002.history"]})");
    const ArchiveCheck archive = check().archive;
    EXPECT_EQ(archive.timeline, 2);
    EXPECT_EQ(archive.missing.count, 0);
}

TEST_F(RepositoryCheck, FindsABackupAfterTheTimelineSwitch)
{
    setBackup("000000010000000000000006", "0/6000200");
    EXPECT_TRUE(check().archive.backupDiverged);
}

TEST_F(RepositoryCheck, FollowsARecoveryToBeforeAnEarlierSwitchover)
{
    put("position", R"({"timeline": "00000003", "segment_size": 16777216, "lsn": "0/7000100", "waiting": {}, )"
                    R"("history": "1\t0/6000100\tno target\n2\t0/5000100\tbefore\n"})");
    put("archive/demo/17-1/00000003.history");
    put(segment(3, 6));
    EXPECT_EQ(check().archive.missing.first, "000000030000000000000005");
}

TEST_F(RepositoryCheck, FindsALaterTimeline)
{
    put(segment(3, 7));
    EXPECT_EQ(check().archive.newestTimeline, 3);
    EXPECT_FALSE(check().archive.promotionSkipsThem);
    put("archive/demo/17-1/00000003.history");
    EXPECT_TRUE(check().archive.promotionSkipsThem);
}

TEST_F(RepositoryCheck, FindsMissingFilesOfTheBackupAndOfThoseItDependsOn)
{
    remove(inBackup(full, "pg_data/base/1/112.zst"));
    EXPECT_EQ(check().backup.missing.first, QString(full) + "/pg_data/base/1/112");
    remove(inBackup(full, "bundle/1"));
    remove(inBackup(differential, "bundle/1"));
    EXPECT_EQ(check().backup.missing.count, 3);
    remove(inBackup(differential, "backup.manifest"));
    EXPECT_EQ(check().backup.missing.first, QString(differential) + "/backup.manifest");
}

TEST_F(RepositoryCheck, AnErrorIsNeitherAGapNorSuccess)
{
    put("archive/demo/17-1/0000000200000000.denied");
    put(inBackup(differential, "backup.manifest.denied"));
    const HealthFacts health = check();
    EXPECT_TRUE(health.archive.fault.contains("403") && health.backup.fault.contains("403"));
    EXPECT_EQ(health.archive.missing.count + health.backup.missing.count, 0);
}

TEST_F(RepositoryCheck, TheNumberOfRequestsIsBounded)
{
    for (int directory = 1; directory <= 50; ++directory)
        put(segment(2, directory * 256));
    setPosition("32/1000000");
    EXPECT_TRUE(check().archive.partial);
    EXPECT_LE(contentOf(folder_.filePath("calls")).count('\n'), 40);
}

TEST_F(RepositoryCheck, LaterChecksCoverTheOlderDirectories)
{
    // Four segments fill a directory.
    const auto large = [](int number) { return segment(2, number / 4 * 256 + number % 4); };
    for (int number = 4; number < 4 * 50; ++number)
        put(large(number));
    remove(large(4 * 3 + 1));
    setBackup("000000020000000100000000", "1/100");
    put("position", R"({"timeline": "00000002", "segment_size": 1073741824, "lsn": "32/100", "waiting": {}})"
                    "\n");
    const ArchiveCheck first = check().archive;
    EXPECT_TRUE(first.partial);
    EXPECT_EQ(first.missing.count, 0);
    for (int again = 0; again < 2; ++again) {
        const ArchiveCheck later = check().archive;
        EXPECT_FALSE(later.partial);
        EXPECT_EQ(later.missing.first, "000000020000000300000001");
        EXPECT_EQ(later.missing.count, 1);
    }
}

} // namespace
} // namespace howdah::test::health_checks_test
