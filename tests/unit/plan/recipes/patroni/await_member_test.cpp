// The wait for a member, run for real on programs that play its host: what it moves aside, and what it leaves alone.

#include "core/plan/recipes/patroni/await_member.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <string>
#include <utility>

namespace howdah::test::await_member_test {
namespace {

using test::runHere;
using test::ScriptRun;

constexpr auto incomplete = "CRITICAL: system ID is invalid\n";
constexpr auto strayed = "PANIC:  could not locate a valid checkpoint record at 0/6000028\n";

class AwaitMember : public testing::Test {
protected:
    AwaitMember()
    {
        test::writeProgram(host_.path(), "systemctl",
                           "case $1 in\nstop) echo \"$*\" >>" + log() + ";;\nstart | restart) echo \"$*\" >>" + log()
                               + "; echo 'HTTP/1.0 200 OK' | tee " + answer("/primary") + ' ' + answer("/health") + ' '
                               + answer("/leader") + " >" + answer("/replica")
                               + ";;\nshow) echo 0;;\nis-failed) echo active; exit 1;;\nesac\n");
        test::writeProgram(host_.path(), "sync", "echo \"$*\" >>" + path("synced") + "\n");
        test::writeProgram(host_.path(), "patroni", "");
        test::writeProgram(host_.path(), "journalctl", "cat " + path("journal") + "\n");
        test::writeProgram(host_.path(), "patronictl", "cat >/dev/null; echo \"patronictl $3\" >>" + log() + "\n");
        // Patroni, to whom it speaks by openssl.
        test::writeProgram(host_.path(), "openssl",
                           "read -r _ question _; cat " + path("answer")
                               + "$(echo \"$question\" | tr / -) 2>/dev/null || echo 'HTTP/1.0 503 no'\n");
        write("journal", QByteArray(incomplete) + incomplete);
        write("answer-config", "HTTP/1.0 502 Bad Gateway\n");
        write("answer-cluster", R"(HTTP/1.0 200 OK

{"members": [{"name": "pg1", "role": "leader", "state": "running"}], "scope": "shop"})");
        EXPECT_TRUE(QDir().mkpath(data() + "/base/5"));
        EXPECT_TRUE(QDir().mkpath(data() + "/pg_wal"));
        write("data_shop/PG_VERSION", "17\n");
        for (const char *name : {"PG_VERSION", "pg_filenode.map", "2619_fsm", "13421"})
            write(("data_shop/base/5/" + std::string(name)).c_str(), "");
    }

    [[nodiscard]] QByteArray path(const char *name) const { return host_.filePath(name).toUtf8(); }
    [[nodiscard]] QByteArray log() const { return path("log"); }
    [[nodiscard]] QByteArray answer(QByteArray question) const { return path("answer") + question.replace('/', '-'); }
    [[nodiscard]] QString data() const { return host_.filePath("data_shop"); }

    void write(const char *name, const QByteArray &text) const
    {
        QFile file(host_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly)) << name;
        file.write(text);
    }

    [[nodiscard]] ScriptRun await(MemberStart start, bool mayBeginAnew = true) const
    {
        Project project = test::plainProject();
        project.cluster = "shop";
        project.postgres.dataParent = host_.path();
        project.security.tls = true;
        ClusterFacts facts = test::bareFacts(project);
        FileFact directory;
        directory.kind = FileKind::Directory;
        directory.empty = false;
        facts[project.hosts.front().name].files.insert(data(), directory);
        const PlanInputs inputs = test::markedInputs(project);
        Platform platform;
        platform.binDir = host_.path();
        const PlanContext context{
            project, facts,  inputs, {{project.hosts.front().name, platform}}, ClusterPaths(project.cluster),
            false,   nullptr};
        return runHere(awaitMember(context, project.hosts.front(), start, mayBeginAnew), {}, host_.path());
    }

    /// The commands that changed something.
    [[nodiscard]] QByteArray done() const
    {
        return QFile::exists(log()) ? test::contentOf(QString::fromUtf8(log())) : QByteArray();
    }
    [[nodiscard]] QStringList aside() const { return QDir(host_.path()).entryList({"data_shop.interrupted-*"}); }

    void expectLeftAlone(const ScriptRun &run, const char *why) const
    {
        EXPECT_EQ(run.status, 1);
        EXPECT_TRUE(run.err.contains(why)) << run.err.toStdString();
        EXPECT_TRUE(QFile::exists(data() + "/PG_VERSION"));
        EXPECT_EQ(aside(), QStringList());
    }

    QTemporaryDir host_;
};

TEST_F(AwaitMember, what_an_interrupted_initdb_left_is_moved_aside_once)
{
    const ScriptRun run = await(MemberStart::Bootstrap);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), "stop patroni_shop.service\npatronictl remove\nstart patroni_shop.service\n");
    ASSERT_EQ(aside().size(), 1);
    EXPECT_TRUE(QFile::exists(host_.filePath(aside().front() + "/PG_VERSION")));
    EXPECT_TRUE(run.out.contains("the data directory is incomplete: reinitializing this member"))
        << run.out.toStdString();
}

/// Patroni ends the recovery after a power cut, which ends a WAL file, and the next may be there already.
TEST_F(AwaitMember, an_interrupted_initdb_that_was_started_since_is_moved_aside_too)
{
    write("data_shop/pg_wal/000000010000000000000003", "");
    write("journal", "FATAL:  database \"postgres\" does not exist\nFATAL:  database \"postgres\" does not exist\n"
                     "FATAL:  database \"postgres\" does not exist\n");
    EXPECT_EQ(await(MemberStart::Bootstrap).status, 0);
    EXPECT_EQ(aside().size(), 1);
}

TEST_F(AwaitMember, patroni_that_was_cut_off_in_its_bootstrap_is_started_again_once)
{
    write("journal", QByteArray("INFO: waiting for end of recovery after bootstrap\n").repeated(5));
    write("answer-leader", "HTTP/1.0 200 OK\n");
    const ScriptRun run = await(MemberStart::Bootstrap);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), "restart patroni_shop.service\n");

    QFile::remove(host_.filePath("answer-primary"));
    expectLeftAlone(await(MemberStart::Bootstrap, false),
                    "howdah-error bootstrap-lost-etcd"); // which only another run makes
}

TEST_F(AwaitMember, without_leave_it_only_tells)
{
    expectLeftAlone(await(MemberStart::Bootstrap, false), "howdah-error data-incomplete");
    EXPECT_EQ(done(), QByteArray());
}

TEST_F(AwaitMember, what_may_have_been_a_cluster_is_left_alone)
{
    write("answer-config", "HTTP/1.0 200 OK\n");
    expectLeftAlone(await(MemberStart::Bootstrap), "howdah-error data-incomplete");
    write("answer-config", "HTTP/1.0 502 Bad Gateway\n");

    for (const char *sign : {"data_shop/base/5/16385", "data_shop/base/5/16391.1", "data_shop/backup.manifest",
                             "data_shop/pg_wal/000000010000000000000009"}) {
        write(sign, "");
        expectLeftAlone(await(MemberStart::Bootstrap), "howdah-error data-incomplete");
        EXPECT_TRUE(QFile::remove(host_.filePath(sign))) << sign;
    }
    EXPECT_EQ(done(), QByteArray());
}

TEST_F(AwaitMember, a_directory_in_which_a_program_works_is_left_alone)
{
    QProcess restore;
    restore.setWorkingDirectory(data() + "/base");
    restore.start("/bin/sleep", {"600"});
    ASSERT_TRUE(restore.waitForStarted());
    expectLeftAlone(await(MemberStart::Bootstrap), "howdah-error data-in-use");
    restore.kill();
    restore.waitForFinished();
}

TEST_F(AwaitMember, what_an_interrupted_copy_left_is_copied_anew)
{
    write("data_shop/pg_wal/000000010000000000000042", "");
    const ScriptRun run = await(MemberStart::Replica);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), "stop patroni_shop.service\nstart patroni_shop.service\n") << "etcd's keys are the leader's";
    EXPECT_EQ(aside().size(), 1);
}

/// Whoever led since it was copied has another timeline than its backup label.
TEST_F(AwaitMember, a_copy_that_patroni_recovered_like_a_leader_is_copied_anew)
{
    write("journal", QByteArray(strayed).repeated(3));
    write("data_shop/backup_label.old", "LABEL: pg_basebackup base backup\nSTART TIMELINE: 3\n");
    const auto control = [&](const char *state, const char *timeline) {
        test::writeProgram(host_.path(), "pg_controldata",
                           "cat <<'TEXT'\nDatabase cluster state:               " + QByteArray(state)
                               + "\nLatest checkpoint's TimeLineID:       " + timeline + "\nTEXT\n");
    };
    control("shut down in recovery", "3");
    expectLeftAlone(await(MemberStart::Rejoin, false), "howdah-error data-incomplete");
    control("in production", "4");
    expectLeftAlone(await(MemberStart::Rejoin, false), "howdah-error data-incomplete");
    EXPECT_EQ(done(), QByteArray());

    control("shut down", "3");
    const ScriptRun run = await(MemberStart::Rejoin, false);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(aside().size(), 1);
}

/// A member that was stopped in the middle of its promotion has a timeline of its own.
TEST_F(AwaitMember, data_that_went_another_way_are_left_to_patroni_to_rewind)
{
    const QByteArray alone = QByteArray("INFO: Lock owner: None; I am pg1\n") + strayed;
    write("journal", alone.repeated(4) + "INFO: Lock owner: pg2; I am pg1\n" + strayed);
    write("answer-patroni", R"(HTTP/1.0 200 OK {"state": "start failed", "role": "replica"})");
    test::writeProgram(host_.path(), "sleep",
                       "echo >>" + path("slept") + "; [ \"$(wc -l <" + path("slept")
                           + ")\" -lt 3 ] || echo 'HTTP/1.0 200 OK' >" + answer("/health") + "\n");
    const ScriptRun run = await(MemberStart::Rejoin, false);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), QByteArray());
    EXPECT_EQ(aside(), QStringList());
}

TEST_F(AwaitMember, half_rewound_data_are_not_taken_for_a_copy_that_was_recovered)
{
    write("journal", QByteArray("INFO: Lock owner: pg2; I am pg1\n") + strayed + "INFO: running pg_rewind from pg2\n");
    write("data_shop/backup_label.old", "START TIMELINE: 3\n");
    test::writeProgram(host_.path(), "pg_controldata",
                       "printf 'Database cluster state:               shut down\n'\n"
                       "printf \"Latest checkpoint's TimeLineID:       3\\n\"\n");
    test::writeProgram(host_.path(), "sleep", "echo 'HTTP/1.0 200 OK' >" + answer("/health") + "\n");
    const ScriptRun run = await(MemberStart::Rejoin, false);
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(aside(), QStringList());
}

TEST_F(AwaitMember, data_that_went_another_way_need_a_leader)
{
    write("journal", QByteArray("INFO: Lock owner: None; I am pg1\n") + strayed);
    qputenv("SECONDS", "180"); // bash goes on counting there
    expectLeftAlone(await(MemberStart::Rejoin, false), "howdah-error rewind-no-leader");
    qunsetenv("SECONDS");
}

/// Patroni's word for a replica that is promoted a moment later comes first; then a database could not be made there.
TEST_F(AwaitMember, who_is_elected_is_waited_for_until_somebody_leads)
{
    const char *mine = R"(HTTP/1.0 200 OK

{"members": [{"name": "%1", "role": "leader", "state": "running"}, {"name": "pg3", "role": "replica"}], "scope": "shop"})";
    const QString self = test::plainProject().hosts.front().name;
    write("journal", "");
    write("answer-health", "HTTP/1.0 200 OK\n");
    write("answer-cluster", QString(mine).arg(self).toUtf8());
    // It has the lead, and the promotion ends while it is asked.
    const QByteArray leads = R"(HTTP/1.0 200 OK {"state": "running", "role": ")";
    write("answer-leader", leads + "replica\"}");
    test::writeProgram(host_.path(), "sleep",
                       "echo '" + leads + "primary\"}' >" + answer("/leader") + "; echo slept >>" + log() + "\n");
    EXPECT_EQ(await(MemberStart::Election).status, 0);
    EXPECT_EQ(done(), "slept\n");

    write("answer-leader", "HTTP/1.0 503 no\n");
    write("answer-cluster", QString(mine).arg("another").toUtf8());
    EXPECT_EQ(await(MemberStart::Election).status, 0);
    EXPECT_EQ(done(), "slept\n") << "another leads: there is nothing to wait for";
}

TEST_F(AwaitMember, holding_the_leader_lock_during_crash_recovery_is_not_enough)
{
    write("answer-primary", "HTTP/1.0 200 OK\n");
    write("answer-leader", R"(HTTP/1.0 200 OK {"state": "stopped", "role": "primary"})");
    test::writeProgram(host_.path(), "sleep",
                       R"(echo 'HTTP/1.0 200 OK {"state": "running", "role": "primary"}' >)" + answer("/leader")
                           + "; echo slept >>" + log() + "\n");
    EXPECT_EQ(await(MemberStart::Bootstrap).status, 0);
    EXPECT_EQ(done(), "slept\n");
}

TEST_F(AwaitMember, one_that_waits_for_the_next_write_gets_it)
{
    write("journal", "");
    write("answer-patroni", R"(HTTP/1.0 200 OK {"state": "starting", "role": "replica"})");
    test::writeProgram(host_.path(), "python3",
                       "shift 2; echo \"$*\" >>" + log() + "; echo 'HTTP/1.0 200 OK' >" + answer("/health") + "\n");
    EXPECT_EQ(await(MemberStart::Rejoin).status, 0);
    EXPECT_EQ(
        done(),
        R"(/etc/patroni_shop.yml {"members": [{"name": "pg1", "role": "leader", "state": "running"}], "scope": "shop"})"
        "\n");
}

TEST_F(AwaitMember, the_write_uses_the_python_of_patroni)
{
    write("journal", "");
    write("answer-patroni", R"(HTTP/1.0 200 OK {"state": "starting", "role": "replica"})");
    write("patroni", "#! " + path("python3.12") + " -s\n");
    for (const char *python : {"python3", "python3.12"})
        test::writeProgram(host_.path(), python,
                           "echo \"${0##*/} $1\" >>" + log() + "; echo 'HTTP/1.0 200 OK' >" + answer("/health") + "\n");
    EXPECT_EQ(await(MemberStart::Rejoin).status, 0);
    EXPECT_EQ(done(), "python3.12 -s\n");
}

TEST_F(AwaitMember, failed_starts_count_whatever_state_lies_between_them)
{
    write("journal", "");
    // Each poll sees the other state. The member comes up in the end, so that the test always ends.
    test::writeProgram(host_.path(), "openssl",
                       "read -r _ question _; touch " + path("polls") + "; polls=$(wc -l <" + path("polls") + ")\n"
                           + "[ $polls -lt 9 ] || { echo 'HTTP/1.0 200 OK'; exit; }\n"
                           + "[ $question != /patroni ] || echo >>" + path("polls") + "\n"
                           + "state='start failed'; [ $((polls % 2)) = 0 ] || state=stopped\n"
                           + "echo \"HTTP/1.0 503 no {\\\"state\\\": \\\"$state\\\"}\"\n");
    expectLeftAlone(await(MemberStart::Replica), "PostgreSQL failed to start");
}

TEST_F(AwaitMember, a_data_directory_that_cannot_be_read_is_not_incomplete)
{
    write("journal", QByteArray("pg_controldata: error: could not open file \"" + data().toUtf8()
                                + "/global/pg_control\" for reading: Permission denied\n" + incomplete)
                         .repeated(2));
    expectLeftAlone(await(MemberStart::Replica), "howdah-error data-unreadable");
    EXPECT_EQ(done(), QByteArray());
}

TEST_F(AwaitMember, the_files_of_a_started_member_are_synced)
{
    for (const char *question : {"answer-primary", "answer-leader", "answer-replica"})
        write(question, "HTTP/1.0 200 OK\n");
    EXPECT_EQ(await(MemberStart::Bootstrap).status, 0);
    EXPECT_EQ(await(MemberStart::Replica).status, 0);
    ASSERT_TRUE(QFile::exists(host_.filePath("synced")));
    EXPECT_EQ(test::contentOf(host_.filePath("synced")), QByteArray("-f " + data().toUtf8() + '\n').repeated(2));
}

TEST_F(AwaitMember, nobody_waits_for_ever_for_a_leader_to_copy_from)
{
    write("journal", "INFO: waiting for leader to bootstrap\n");
    write("answer-cluster", "HTTP/1.0 200 OK\n\n{\"members\": [{\"name\": \"pg1\", \"role\": \"replica\"}]}");
    qputenv("SECONDS", "300"); // bash goes on counting there
    expectLeftAlone(await(MemberStart::Election), "howdah-error replica-no-leader");
    qunsetenv("SECONDS");
}

TEST_F(AwaitMember, a_long_wait_says_what_it_is_for)
{
    write("journal", "FATAL:  password authentication failed for user \"somebody\"\n");
    write("data_shop/pg_wal/000000010000000000000003", QByteArray(2 << 20, '\0')); // not part of the copy's size
    // As soon as it has spoken, the member is there.
    test::writeProgram(host_.path(), "sleep", "echo 'HTTP/1.0 200 OK' >" + answer("/health") + "\n");
    qputenv("SECONDS", "10"); // bash goes on counting there
    for (const auto &[state, said] : {std::pair{"", "howdah-waits answer\n"},
                                      {"creating replica", "howdah-waits copy 1\n"},
                                      {"starting", "howdah-waits start\n"},
                                      {"stopped", "howdah-waits state stopped\n"}}) {
        write("answer-health", "HTTP/1.0 503 no\n");
        write("answer-patroni", *state == '\0' ? "" : R"(HTTP/1.0 503 no {"state": ")" + QByteArray(state) + "\"}");
        const ScriptRun run = await(MemberStart::Rejoin);
        EXPECT_EQ(run.status, 0) << run.err.toStdString();
        EXPECT_TRUE(run.out.contains(said)) << run.out.toStdString();
        EXPECT_FALSE(run.out.contains("somebody"));
    }
    qunsetenv("SECONDS");
}

TEST_F(AwaitMember, a_connected_cluster_is_polled_at_the_address_of_the_member)
{
    test::writeProgram(host_.path(), "openssl", "echo \"$*\" >" + log() + "; echo 'HTTP/1.0 200 OK'\n");
    Project project = test::plainProject();
    project.security.tls = true;
    for (const auto &[unit, endpoint] : {std::pair{"", "127.0.0.1:8008"}, {"patroni.service", "192.0.2.7:8008"}}) {
        project.patroni.foreign.unit = unit;
        EXPECT_EQ(runHere(awaitReplica(project, "192.0.2.7", data()), {}, host_.path()).status, 0);
        EXPECT_TRUE(done().contains(endpoint)) << done().toStdString();
    }
}

TEST_F(AwaitMember, a_paused_cluster_copies_nothing)
{
    write("answer-cluster", R"(HTTP/1.0 200 OK

{"members": [{"name": "pg1", "role": "leader", "state": "running"}], "pause": true, "scope": "shop"})");
    expectLeftAlone(await(MemberStart::Replica), "howdah-error reinit-paused");
    EXPECT_EQ(done(), QByteArray());
}

} // namespace
} // namespace howdah::test::await_member_test
