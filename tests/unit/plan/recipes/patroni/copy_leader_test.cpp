// The script with which Patroni makes replicas, run for real on programs that play PostgreSQL's: what it leaves, and when.

#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/patroni/patroni_files.h"
#include "core/render/text_template.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::copy_leader_test {
namespace {

class CopyLeader : public testing::Test {
protected:
    CopyLeader()
    {
        // It waits 5 s before a second try, and looks once in a second whether it is still wanted.
        test::writeProgram(host_.path(), "sleep", "[ \"$1\" = 5 ] || exec /bin/sleep \"$1\"\n");
        test::writeProgram(host_.path(), "pg_basebackup",
                           "echo \"$*\" >>" + path("copied")
                               + "\ndir=${1#--pgdata=}\n[ -z \"$(ls -A \"$dir\")\" ] || exit 3\n"
                                 "echo 'in production' >\"$dir/state\"; echo 17 >\"$dir/PG_VERSION\"\n");
        test::writeProgram(host_.path(), "pg_controldata",
                           "echo \"Database cluster state:               $(cat \"$2/state\")\"\n"
                           "echo 'max_prepared_xacts setting:           7'\n");
        play("echo 'shut down in recovery' >\"$2/state\"");
        QFile script(host_.filePath("copy-leader"));
        EXPECT_TRUE(script.open(QIODevice::WriteOnly));
        script.write(renderTemplate(QStringLiteral("copy-leader"), {}));
        test::writeProgram(host_.path(), "replica-layout", renderTemplate(QStringLiteral("replica-layout"), {}));
    }

    /// A data directory whose WAL is in `wal`, with a tablespace in space/.
    void createLinkedData(const QString &directory, const char *wal) const
    {
        const ScriptRun run = test::runHere(
            Command::script(
                "mkdir -p \"$1/pg_tblspc\" \"$2\" \"$3/PG_17_1\"; echo 17 >\"$1/PG_VERSION\"\n"
                "touch \"$2/old\" \"$3/PG_17_1/old\"; ln -s \"$2\" \"$1/pg_wal\"; ln -s \"$3\" \"$1/pg_tblspc/1\"",
                {directory, host_.filePath(wal), host_.filePath("space")}),
            {}, host_.path());
        EXPECT_EQ(run.status, 0) << run.err.toStdString();
    }

    [[nodiscard]] QByteArray path(const char *name) const { return host_.filePath(name).toUtf8(); }
    [[nodiscard]] QString data() const { return host_.filePath("data_shop"); }

    /// What the server does when it is started. Asked for a setting, it tells one library.
    void play(const QByteArray &server) const
    {
        test::writeProgram(host_.path(), "postgres",
                           "[ \"$3\" != -C ] || { echo own_wal; exit; }\necho \"$*\" >>" + path("started")
                               + "\n[ -e \"$2/recovery.signal\" ] || exit 4\ntouch \"$2/postmaster.opts\"\n" + server
                               + "\n");
    }

    [[nodiscard]] ScriptRun copy(const char *option = "--role=replica") const
    {
        return test::runHere(
            Command::program({"sh", host_.filePath("copy-leader"), host_.path(), "--scope=shop", option,
                              "--datadir=" + data(), "--connstring=user=replicator host=192.0.2.11"}),
            {}, host_.path());
    }

    [[nodiscard]] QStringList left() const { return QDir(data()).entryList(QDir::Files, QDir::Name); }

    QTemporaryDir host_;
};

} // namespace

TEST_F(CopyLeader, SparesTheTablespaceOfAnotherVersionIfTheDataIsIncomplete)
{
    createLinkedData(data(), "wal");
    QFile::remove(data() + "/PG_VERSION");
    QDir().mkpath(host_.filePath("space/PG_13_1"));
    test::writeProgram(host_.path(), "pg_controldata", "echo 'pg_controldata (PostgreSQL) 17.2'");
    std::ignore = copy("--keep_data=True");
    EXPECT_EQ(QDir(host_.filePath("space")).entryList(QDir::Dirs | QDir::NoDotAndDotDot), QStringList{"PG_13_1"});
}

TEST_F(CopyLeader, starts_the_copy_once_before_it_is_anybodys_data)
{
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(left(), QStringList({"PG_VERSION", "state"}));
    EXPECT_EQ(test::contentOf(data() + "/state"), "shut down in recovery\n");
    EXPECT_FALSE(QDir(data() + ".copying").exists());
    EXPECT_TRUE(test::contentOf(path("copied")).contains("--dbname=user=replicator host=192.0.2.11"));
    EXPECT_TRUE(test::contentOf(path("started")).contains("max_prepared_transactions=7 -c shared_preload_libraries= "));
}

TEST_F(CopyLeader, does_not_start_the_copy_of_a_standby)
{
    test::writeProgram(host_.path(), "pg_basebackup",
                       "cd \"${1#--pgdata=}\"; echo 'in archive recovery' >state; touch standby.signal\n");
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(left(), QStringList({"standby.signal", "state"}));
    EXPECT_FALSE(QFile::exists(path("started")));
}

TEST_F(CopyLeader, never_starts_a_copy_as_a_standby_which_would_wait_for_more_wal)
{
    test::writeProgram(host_.path(), "pg_basebackup",
                       "cd \"${1#--pgdata=}\"; echo 'in production' >state; touch standby.signal\n");
    play("[ ! -e \"$2/standby.signal\" ] && echo 'shut down in recovery' >\"$2/state\"");
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
}

TEST_F(CopyLeader, takes_the_place_of_an_empty_directory_alone)
{
    QDir().mkpath(data());
    EXPECT_EQ(copy().status, 0);
    const ScriptRun second = copy();
    EXPECT_EQ(second.status, 1);
    EXPECT_TRUE(second.err.contains("could not take the place of")) << second.err.toStdString();
    EXPECT_EQ(left(), QStringList({"PG_VERSION", "state"}));
}

TEST_F(CopyLeader, leaves_no_data_that_do_not_start)
{
    play("echo 'FATAL:  could not map anonymous shared memory' >&2; exit 1");
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 1);
    EXPECT_TRUE(run.err.contains("could not map anonymous shared memory")) << run.err.toStdString();
    EXPECT_FALSE(QDir(data()).exists());
    EXPECT_TRUE(QDir(data() + ".copying").isEmpty());
}

TEST_F(CopyLeader, trusts_the_control_data_and_not_the_exit_code)
{
    play("echo 'in archive recovery' >\"$2/state\"");
    EXPECT_EQ(copy().status, 1);
    EXPECT_FALSE(QDir(data()).exists());
}

TEST_F(CopyLeader, starts_with_the_leaders_libraries_where_it_does_not_go_without)
{
    play("case $* in *libraries=own_wal*) echo 'shut down in recovery' >\"$2/state\" ;; *) exit 1 ;; esac");
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
}

TEST_F(CopyLeader, begins_anew_where_another_was_cut_off)
{
    QDir().mkpath(data() + ".copying/base");
    QFile half(data() + ".copying/PG_VERSION");
    ASSERT_TRUE(half.open(QIODevice::WriteOnly));
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_FALSE(QDir(data() + "/base").exists());
}

TEST_F(CopyLeader, leaves_alone_what_lies_in_a_tablespace_of_somebody)
{
    QDir().mkpath(host_.filePath("space/PG_17"));
    test::writeProgram(host_.path(), "pg_basebackup",
                       "echo >>" + path("tries") + "\necho 'pg_basebackup: error: directory \"" + path("space")
                           + "\" exists but is not empty' >&2; exit 1\n");
    const ScriptRun run = copy();
    EXPECT_EQ(run.status, 1);
    EXPECT_TRUE(run.err.contains("exists but is not empty")) << run.err.toStdString();
    EXPECT_EQ(test::contentOf(path("tries")), "\n\n");
    EXPECT_TRUE(QDir(host_.filePath("space/PG_17")).exists());
}

TEST_F(CopyLeader, overwriting_keeps_the_directories_and_a_manual_wal_link)
{
    createLinkedData(data(), "wal");
    QDir().mkpath(host_.filePath("space/PG_16_1"));
    const ScriptRun run = copy("--keep_data=True");
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_TRUE(test::contentOf(path("copied")).contains("--waldir=" + path("wal") + " "));
    EXPECT_EQ(QDir(host_.filePath("space")).entryList({"PG_*"}), QStringList{"PG_16_1"});
    EXPECT_TRUE(QDir(host_.filePath("wal")).exists());
    EXPECT_FALSE(QFile::exists(host_.filePath("wal/old")));
}

TEST_F(CopyLeader, a_renamed_data_directory_keeps_its_wal)
{
    Project project;
    project.cluster = "shop";
    project.postgres.walParent = host_.path();
    createLinkedData(data() + ".old", "wal_shop");
    const ScriptRun run = test::runHere(
        Command::script(withLayoutEnvironment(project, "replica-layout prepare \"$1\""), {data()}), {}, host_.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(run.out, path("wal_shop") + "\n");
    EXPECT_TRUE(QFile::exists(data() + ".old/pg_wal/old"));
    EXPECT_FALSE(QFile::exists(host_.filePath("wal_shop/old")));
}

TEST_F(CopyLeader, a_restore_links_the_wal_and_empties_a_tablespace_that_the_backup_lacks)
{
    createLinkedData(data(), "wal");
    test::writeProgram(host_.path(), "pgbackrest", "echo \"$*\"; rm " + path("data_shop/pg_tblspc/1") + "\n");
    const ScriptRun run = test::runHere(
        Command::program({"sh", host_.filePath("replica-layout"), "restore", data(), "pgbackrest", "restore"}), {},
        host_.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(run.out, "restore --link-map=pg_wal=" + path("wal") + "\n");
    EXPECT_FALSE(QDir(host_.filePath("space/PG_17_1")).exists());
    EXPECT_TRUE(QFile::exists(host_.filePath("wal/old")));
}

TEST_F(CopyLeader, a_restore_in_its_place_ends_with_all_its_workers_when_patroni_is_stopped)
{
    // Each of them holds the lock for as long as it lives.
    test::writeProgram(host_.path(), "pgbackrest",
                       "exec 9>" + path("lock")
                           + " >&- 2>&-\nflock 9\nsleep 30 &\nkill $(cut -d ' ' -f 4 /proc/$PPID/stat)\nwait\n");
    const QString restore = restoreReplicaCommand("shop", data()).remove("/usr/bin/").remove("/usr/local/lib/howdah/");
    const ScriptRun run = test::runHere(
        Command::script("! " + restore + " && flock -w 10 \"$1\" true", {host_.filePath("lock")}), {}, host_.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
}

} // namespace howdah::test::copy_leader_test
