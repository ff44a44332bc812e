// The restore script, run against fake pgBackRest and PostgreSQL programs: when it accepts the end of the WAL as the end of the archive.

#include "core/tools/host_program.h"
#include "tests/support/local_script.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QJsonObject>
#include <QTemporaryDir>

namespace howdah::test::verified_restore_test {
namespace {

using testing::HasSubstr;

// A segment in "archive" holds the output of pg_waldump. Each line of "SEGMENT.errors" is the exit code of one failed fetch.
constexpr auto fakePgbackrest = R"sh(cd "${0%/*}"
for word; do previous=$last last=$word; done
case " $* " in
*' info '*) echo '[{"status": {"code": 0}, "archive": [{"id": "17-1", "database": {"id": 1}}], "backup": [{"label": "F", "database": {"id": 1},
    "archive": {"start": "000000010000000000000001", "stop": "000000010000000000000001"}, "timestamp": {"stop": 60}, "info": {"size": 1}}]}]' ;;
*' version '*) echo 'pgBackRest 2.55.1' ;;
*' repo-ls '*) ls archive | sed "/history/! s|.*|wal/&-$(printf %040d 0)|" ;;
*'/backup.manifest '*) printf '\n[backup:target]\n' ;;
*' repo-get '*) cat "archive/${last##*/}" ;;
*' restore '*) echo 17 >copy/PG_VERSION && : >copy/postgresql.auto.conf &&
    mkdir -p copy/pg_wal && printf '1\t0/3000200\tno recovery target specified\n' >copy/pg_wal/00000002.history ;;
*' archive-get '*)
    if [ -s "$previous.errors" ]; then
        read -r code <"$previous.errors" && sed -i 1d "$previous.errors" && exit "$code"
    fi
    cp "archive/$previous" "$last" 2>/dev/null ;;
*) exit 31 ;;
esac
)sh";

// Replays timeline 1. As in PostgreSQL, a failed restore_command ends the recovery, and only an exit code above 125 is fatal.
// It then runs until SIGINT, which requests a fast shutdown.
constexpr auto fakePostgres = R"sh(cd "${0%/*}"
for word; do case $word in --restore_command=*) fetch=${word#*=} ;; esac; done
for number in 1 2 3 4 5 6 7 8 9; do
    segment=$(printf 00000001%016X "$number")
    sh -c "$(printf %s "$fetch" | sed "s/%f/$segment/g; s/%p/replayed/g")" || { code=$? && break; }
done
[ "$code" -le 125 ] || { echo "FATAL:  could not restore file \"$segment\" from archive" && exit 1; }
sed -E 's|lsn: ([^,]*),.*COMMIT (.*)|redo done at \1\nlast completed transaction was at log time \2|' replayed
exec python3 -c 'import os, signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
open("running", "w").close()
signal.sigtimedwait([signal.SIGINT], 60)
os.unlink("running")'
)sh";

class VerifiedRestore : public testing::Test {
protected:
    VerifiedRestore()
    {
        QDir(folder_.path()).mkdir("archive");
        writeProgram(folder_.path(), "pgbackrest", fakePgbackrest);
        writeProgram(folder_.path(), "postgres", fakePostgres);
        writeProgram(folder_.path(), "pg_isready", R"([ -e "${0%/*}/running" ])");
        writeProgram(folder_.path(), "pg_controldata", "echo 'Bytes per WAL segment: 16777216'");
        writeProgram(folder_.path(), "pg_waldump", R"(cat "$2")");
        writeProgram(folder_.path(), "psql", "cat >/dev/null");
        writeProgram(folder_.path(), "sleep", ":");
        for (int number : {1, 2, 3})
            archive(1, number, number * 10);
    }

    void write(const QString &name, const QString &content) const
    {
        QFile file(folder_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content.toUtf8());
    }

    /// Adds a segment with one commit, at that minute of 1970-01-01.
    void archive(int timeline, int number, int minute) const
    {
        write(QString::asprintf("archive/%08X%016X", timeline, number),
              QString::asprintf("lsn: 0/%X000100, prev 0/0, desc: COMMIT 1970-01-01 00:%02d:00.000000 UTC\n", number,
                                minute));
    }

    /// The output of a restore, by default to the end of the archive.
    [[nodiscard]] std::string restore(const char *kind = "latest", const char *value = "", int timeline = 0) const
    {
        const QJsonObject order{{"mode", "restore"},
                                {"stanza", "prod"},
                                {"port", 5432},
                                {"copy", folder_.filePath("copy")},
                                {"bin", folder_.path()},
                                {"target", 0},
                                {"timeline", timeline},
                                {"only_copy", true},
                                {"target_kind", kind},
                                {"target_value", value},
                                {"repository", 1},
                                {"accepted", ""},
                                {"incomplete_file", folder_.filePath("incomplete")}};
        const ScriptRun run = runHere(hostProgram("restore.main", order), {}, folder_.path());
        EXPECT_EQ(run.status == 0, run.out.contains("howdah-restored")) << run.err.toStdString();
        return (run.out + run.err).toStdString();
    }

    QTemporaryDir folder_;
};

constexpr auto complete = R"("last_commit": "1970-01-01T00:30:00.000Z")";

} // namespace

TEST_F(VerifiedRestore, AFetchErrorIsNotTheEndOfTheArchive)
{
    write("000000010000000000000002.errors", "39\n82\n39\n39\n39\n");
    EXPECT_THAT(restore(), HasSubstr("howdah-error restore-fetch 000000010000000000000002"));
}

TEST_F(VerifiedRestore, AFetchErrorAfterTheLastListedSegmentIsNotTheEndEither)
{
    write("000000010000000000000004.errors", "39\n39\n39\n39\n39\n");
    EXPECT_THAT(restore(), HasSubstr("howdah-error restore-fetch 000000010000000000000004"));
}

TEST_F(VerifiedRestore, ATransientFetchErrorIsRetried)
{
    write("000000010000000000000002.errors", "82\n39\n");
    EXPECT_THAT(restore(), HasSubstr(complete));
}

TEST_F(VerifiedRestore, CommitsOnAConcurrentTimelineStopTheRestore)
{
    write("archive/00000002.history", "1\t0/2000000\tno recovery target specified\n");
    archive(2, 2, 25); // timeline 1 has commits before and after it
    EXPECT_THAT(restore(), HasSubstr("howdah-error restore-incomplete 1970-01-01T00:30:00.000Z on timeline 1; "
                                     "timeline 2 has commits until 1970-01-01T00:25:00.000Z"));
}

TEST_F(VerifiedRestore, ATimelineThatEndedBeforeTheNextCommitIsIgnored)
{
    write("archive/00000002.history", "1\t0/2000000\tno recovery target specified\n");
    archive(2, 2, 15);
    EXPECT_THAT(restore(), HasSubstr(complete));
}

TEST_F(VerifiedRestore, ATransactionOrRestorePointIsFoundInTheArchive)
{
    const auto record = [](int xid, int offset, const char *text) {
        return QString::asprintf("rmgr: X len (rec/tot): 34/34, tx: %10d, lsn: 0/0200%04d, prev 0/0, desc: %s\n", xid,
                                 offset, text);
    };
    write("archive/000000010000000000000002",
          record(759, 10, "PREPARE gid g") + record(0, 20, "COMMIT_PREPARED 759: 1970-01-01 00:19:00.000000 UTC")
              + record(75, 30, "COMMIT 1970-01-01 00:20:00.000000 UTC") + record(0, 40, "RESTORE_POINT a.b")
              + record(0, 50, "RESTORE_POINT a.b") + record(0, 60, "RESTORE_POINT a.bc")
              + record(0, 70, "RESTORE_POINT axb"));
    EXPECT_THAT(restore("xid", "759"), HasSubstr(R"("target_lsn": "0/2000020")"));
    EXPECT_THAT(restore("xid", "4294967371"), HasSubstr(R"("target_lsn": "0/2000030")")); // 75 in epoch 1
    EXPECT_THAT(restore("name", "a.b"), HasSubstr(R"("target_lsn": "0/2000050")"));
    EXPECT_THAT(restore("xid", "59"), HasSubstr("restore-no-target 000000010000000000000001 000000010000000000000003"));
}

TEST_F(VerifiedRestore, AMissingSegmentIsReportedForEveryTarget)
{
    ASSERT_TRUE(QFile::remove(folder_.filePath("archive/000000010000000000000002")));
    EXPECT_THAT(restore("name", "a"), HasSubstr("restore-target-gap 000000010000000000000002"));
    EXPECT_THAT(restore("latest", "", 1), HasSubstr("restore-gap 000000010000000000000002 1970-01-01T00:10:00.000Z"));
}

} // namespace howdah::test::verified_restore_test
