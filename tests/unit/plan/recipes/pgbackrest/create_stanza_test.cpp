// The script that makes the stanza, run for real: when it adds to a repository what pgBackRest misses, and when it leaves it alone.

#include "core/plan/recipes/recipes.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::create_stanza_test {
namespace {

constexpr int damaged = 55;
constexpr auto ours = "db-system-id=1\nwas there\n";

constexpr auto pgbackrest = R"sh(cd "$(dirname "$0")/repository"
for word; do
    case $word in --repo1-path=*) cd "${word#*=}" ;; esac
done
case "$*" in
*' repo-ls '*) [ ! -e ../unreachable ] || exit 49; ls "$word" 2>/dev/null; exit 0 ;;
*' repo-get '*) cat "$word"; exit ;;
*' --raw repo-put '*) [ ! -e ../without-repo-put ] || exit 48; mkdir -p "${word%/*}"; cat >"$word"; exit ;;
esac
! rm ../locked 2>/dev/null || exit 50
archive=archive/prod/archive.info backup=backup/prod/backup.info
[ ! -e $archive ] || [ ! -e $backup ] || exit 0
[ ! -e $archive ] && [ ! -e $backup ] || exit 55
mkdir -p archive/prod backup/prod
echo db-system-id=1 >$archive
echo made >$backup
)sh";

class CreateStanza : public testing::Test {
protected:
    CreateStanza()
    {
        writeProgram(host_.path(), "pgbackrest", pgbackrest);
        writeProgram(host_.path(), "sleep", "");
        EXPECT_TRUE(QDir(host_.path()).mkdir("repository"));
    }

    void put(const QString &name, const char *text = ours) const
    {
        QFile file(host_.filePath("repository/" + name));
        ASSERT_TRUE(QDir().mkpath(file.fileName().section('/', 0, -2)));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

    [[nodiscard]] QByteArray in(const QString &name) const { return contentOf(host_.filePath("repository/" + name)); }
    [[nodiscard]] int create() const { return runHere(createStanza(fullProject()), {}, host_.path()).status; }

    QTemporaryDir host_;
};

TEST_F(CreateStanza, waits_for_the_lock_of_the_archiver)
{
    put("../locked");
    EXPECT_EQ(create(), 0);
    EXPECT_EQ(in("backup/prod/backup.info"), "made\n");
}

TEST_F(CreateStanza, one_that_was_cut_off_is_finished_and_keeps_its_wal)
{
    put("archive/prod/archive.info");
    put("archive/prod/17-1/wal");
    put("backup/prod/backup.info.pgbackrest.tmp");
    EXPECT_EQ(create(), 0);
    EXPECT_EQ(in("backup/prod/backup.info"), "made\n");
    EXPECT_EQ(in("archive/prod/archive.info"), ours);
    EXPECT_EQ(in("archive/prod/17-1/wal"), ours);
}

TEST_F(CreateStanza, a_pgbackrest_without_repo_put_reports_the_interrupted_stanza)
{
    put("archive/prod/archive.info");
    put("../without-repo-put");
    const ScriptRun run = runHere(createStanza(fullProject()), {}, host_.path());
    EXPECT_EQ(run.status, damaged);
    EXPECT_TRUE(run.err.contains("howdah-error stanza-incomplete prod")) << run.err.toStdString();
    EXPECT_EQ(in("archive/prod/archive.info"), ours);
}

/// A new one would have another key than they are encrypted with, and pass for a repository without backups.
TEST_F(CreateStanza, backups_that_lost_their_list_get_no_new_one)
{
    put("archive/prod/archive.info");
    put("backup/prod/20261122-010000F/backup.manifest");
    EXPECT_EQ(create(), damaged);
    EXPECT_EQ(in("backup/prod/backup.info"), "<absent>");
}

TEST_F(CreateStanza, the_archive_of_another_cluster_gets_no_list_of_ours)
{
    put("archive/prod/archive.info", "db-system-id=2\n");
    EXPECT_EQ(create(), damaged);
    EXPECT_EQ(in("backup/prod/backup.info"), "<absent>");
}

TEST_F(CreateStanza, a_list_of_backups_without_an_archive_stays)
{
    put("backup/prod/backup.info");
    EXPECT_EQ(create(), damaged);
    EXPECT_EQ(in("backup/prod/backup.info"), ours);
}

TEST_F(CreateStanza, what_cannot_be_listed_is_not_taken_for_empty)
{
    put("archive/prod/archive.info");
    put("../unreachable");
    EXPECT_EQ(create(), 49);
    EXPECT_EQ(in("backup/prod/backup.info"), "<absent>");
}

} // namespace
} // namespace howdah::test::create_stanza_test
