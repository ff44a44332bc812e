#include "core/record/revert.h"

#include "core/project/access/users.h"
#include "core/project/availability/failover_preset.h"
#include "core/project/file/project_file.h"
#include "core/record/change_text.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::revert_test {
namespace {

using Edit = std::function<void(Project &)>;

class Reverts : public testing::Test {
protected:
    void deploy(const Edit &edit = [](Project &) {})
    {
        edit(project);
        const std::optional<ClusterRecord> before = record.revisions.empty() ? std::nullopt : std::optional(record);
        const ClusterRecord next = withState(before, {sharedProject(project), secrets},
                                             {0, QString::number(record.revisions.size()), "alice@laptop", "alice",
                                              QDateTime::fromSecsSinceEpoch(1'900'000'000).toUTC(), true});
        const Result<ClusterRecord> read = parseRecord(formatRecord(next), project.cluster);
        ASSERT_TRUE(read) << read.error().what.toStdString();
        record = *read;
    }
    /// As releases up to 0.10.0 wrote the record.
    void dropExactValues()
    {
        for (Revision &revision : record.revisions) {
            for (RecordedChange &change : revision.settings)
                change.exactBefore.clear();
        }
    }
    [[nodiscard]] Result<Revert> tryRevert(int revision = 0) const
    {
        return planRevert(record, revision, project, {.author = "alice"});
    }
    [[nodiscard]] Revert revert(int revision = 0) const
    {
        const Result<Revert> planned = tryRevert(revision);
        EXPECT_TRUE(planned) << describe(planned.error()).toStdString();
        return planned.value_or(Revert());
    }
    /// "kind key", without the limit that every revert has.
    [[nodiscard]] std::string limits() const
    {
        QStringList found;
        for (const RevertLimit &limit : revert().limits)
            found << (name(limit.kind) + ' ' + limit.key).trimmed();
        EXPECT_EQ(found.removeAll("data"), 1);
        found.sort();
        return found.join(", ").toStdString();
    }
    void expectProject(const Project &wanted, int revision = 0) const
    {
        EXPECT_EQ(formatProject(revert(revision).project).toStdString(), formatProject(wanted).toStdString());
    }
    static void changeWorkMem(Project &project) { project.postgres.parameters["work_mem"] = "1GB"; }

    Project project = fullProject();
    Secrets secrets;
    ClusterRecord record;
};

TEST_F(Reverts, RestoreAnyRevisionAndByDefaultThePreviousOne)
{
    deploy();
    const Project first = project;
    deploy(changeWorkMem);
    const Project second = project;
    deploy([](Project &edited) {
        edited.postgres.parameters["work_mem"] = "2GB";
        edited.backup.retainDays = 35;
    });
    expectProject(second);
    expectProject(first, 1);
    EXPECT_EQ(revert(1).changes, (std::vector<RecordedChange>{{"backup.retain_days", "35", ""},
                                                              {"postgres.parameters.work_mem", "2GB", ""}}));
    EXPECT_TRUE(revert(3).changes.empty());
    EXPECT_EQ(tryRevert(4).error().kind, ErrorKind::Usage);
}

TEST_F(Reverts, NeedAnEarlierRevision)
{
    deploy();
    EXPECT_EQ(tryRevert().error().kind, ErrorKind::Usage);
}

TEST_F(Reverts, RebuildPunctuationFromTheRecordOfAnEarlierRelease)
{
    const Project plain = project;
    deploy([](Project &edited) {
        PostgresSettings &postgres = edited.postgres;
        postgres.parameters.insert({{"log_line_prefix", "%m [%p]: user=%u, db: %d # "},
                                    {"search_path", R"("$user", public)"},
                                    {"auto_explain.log_format", "json"},
                                    {"myapp.list", "[a, {b: c}]"},
                                    {"myapp.word", "listed"}});
        postgres.hba = {"host app, plain bi, web 10.7.0.0/16 scram-sha-256",
                        R"(hostssl all all 10.8.0.0/16 ldap ldapserver=dc1 ldapbasedn="dc=example, dc=com")",
                        "local all backup peer # nightly: [dump]"};
        postgres.clientNetworks << "fd00::/64";
        postgres.databases.push_back({"hr", "hr", {"pgcrypto", "pg_trgm"}});
        postgres.users = {{.name = "jane.doe",
                           .access = {{"app", "read-only"}, {"hr", "read-write"}},
                           .settings = {{"search_path", "hr, public"}},
                           .networks = {"fd00::/80"}}};
        postgres.logicalSlots = {{"feed", "app"}};
        edited.hosts[1].tags.noFailover = true;
        edited.backup.differentialSchedule.clear();
        edited.backup.test.sql = "select 'a: b',\n  \"c\";\n";
        applyPreset(FailoverPreset::Fast, edited.patroni);
    });
    const Project rich = project;
    deploy([&](Project &edited) { edited = plain; });
    expectProject(rich);
    dropExactValues();
    expectProject(rich);
}

TEST_F(Reverts, NeverGuessAnAmbiguousValue)
{
    const auto parameter = [](const char *value) -> Edit {
        return [value](Project &edited) { edited.postgres.parameters["search_path"] = value; };
    };
    const auto rules = [](const QStringList &lines) -> Edit {
        return [lines](Project &edited) { edited.postgres.hba = lines; };
    };
    const auto settings = [](const QMap<QString, QString> &values) -> Edit {
        return [values](Project &edited) {
            edited.postgres.users = {{.name = "bi", .access = {{"app", "read-only"}}, .settings = values}};
        };
    };
    const std::vector<std::pair<std::string, Edit>> cases{
        {"postgres.parameters.search_path", parameter("")},
        {"postgres.parameters.search_path", parameter("\"\"")},
        {"postgres.hba", rules({"local all a peer # old, local all b peer"})},
        {"postgres.hba", rules({"local all a peer # old", "local all b peer"})},
        {"postgres.hba", rules({R"(local all a ldap ldapprefix="x, local all b peer y=")"})},
        {"postgres.hba", rules({"host all a, local 10.0.0.0/8 md5"})},
        {"postgres.users[bi]", settings({{"application_name", "a, work_mem: 1MB"}})},
        {"postgres.users[bi]", settings({{"application_name", "a"}, {"work_mem", "1MB"}})}};
    const Project plain = project;
    for (const auto &[key, edit] : cases) {
        record = {};
        project = plain;
        deploy(edit);
        const Project earlier = project;
        project = plain;
        deploy(changeWorkMem);
        expectProject(earlier);
        dropExactValues();
        expectProject(plain);
        EXPECT_EQ(limits(), "unreadable " + key);
    }
}

TEST_F(Reverts, NameWhatTheyCannotUndo)
{
    secrets["postgres/superuser"] = Secret(QByteArray("fake-old"));
    deploy([](Project &edited) { edited.postgres.logicalSlots = {{"old", "app"}}; });
    secrets["postgres/superuser"] = Secret(QByteArray("fake-new"));
    deploy([](Project &edited) {
        edited.hosts.push_back({"lb2", "10.1.0.77", {}, {Role::Haproxy}, {}, {}, {}});
        edited.postgres.version = 18;
        edited.postgres.tablespaces = {{"fast", "/data2"}};
        edited.backup.s3.caFile = "ca.pem";
        edited.postgres.logicalSlots = {{"feed", "app"}};
        edited.postgres.databases.push_back({"hr", "hr", {}});
        edited.postgres.users = {{.name = "bi", .access = {{"hr", "read-only"}}}};
        edited.packages.extra << "htop";
        edited.patroni.synchronousNodeCount = 2;
    });
    EXPECT_EQ(limits(), "database postgres.databases[hr], fixed postgres.tablespaces[fast], host hosts[lb2], "
                        "local-file backup.s3.ca_file, package packages.extra[htop], role postgres.users[bi], secret, "
                        "slot postgres.slots[feed], slot postgres.slots[old], "
                        "unmanaged patroni.synchronous_node_count, version postgres.version");
    const Project reverted = revert().project;
    EXPECT_TRUE(reverted.hosts == project.hosts);
    EXPECT_EQ(reverted.postgres.version, 18);
    EXPECT_EQ(reverted.postgres.tablespaces.size(), 1U);
    EXPECT_EQ(reverted.backup.s3.caFile, "ca.pem");
    deploy([](Project &edited) { edited.hosts.pop_back(); });
    EXPECT_EQ(tryRevert().error().code, "unsupported-change");
    expectWords<RevertLimit::Kind>("revert.not_undone.kind");
}

TEST_F(Reverts, KeepTheLoginsThatApplicationsUse)
{
    deploy([](Project &edited) { edited.postgres.users = {{.name = "bi", .access = {{"app", "read-only"}}}}; });
    Project wanted = project;
    deploy([](Project &edited) { edited.postgres.users[0].access["app"] = "read-write"; });
    for (Project *each : {&project, &wanted}) {
        storeRotation(*each, {.name = "bi", .login = UserLogin::Second});
        storeRotation(*each, {.name = "app_owner", .login = UserLogin::Second, .rotating = true});
    }
    deploy();
    expectProject(wanted, 1);
}

TEST_F(Reverts, ReportEveryUndeployedEdit)
{
    deploy([](Project &edited) { edited.patroni.ttl = 50; });
    deploy([](Project &edited) { edited.patroni.ttl = 60; });
    project.patroni.loopWait = 3;
    project.backup.retainDays = 35;
    project.hosts[0].ssh.user = "me";
    const Revert planned = revert();
    EXPECT_EQ(planned.replacedEdits, (std::vector<RecordedChange>{{"patroni.loop_wait", "3", ""}}));
    EXPECT_EQ(planned.keptEdits, (std::vector<RecordedChange>{{"backup.retain_days", "", "35"}}));
    project.patroni = {.ttl = 50};
    expectProject(project);
}

TEST_F(Reverts, TakeNoLocalFileOrPermissionFromAForgedRecord)
{
    deploy();
    const Project first = project;
    deploy(changeWorkMem);
    const std::vector<RecordedChange> forged{
        {"ssh.jump_host", "other", ""},
        {"security.ca_file", "/etc/shadow", ""},
        {"postgres.ldap", "{ca_file: /etc/shadow}", "", "value: {ca_file: /etc/shadow}"},
        {"postgres.stop_other_servers[]", "{host: pg1, cluster: 17/main}", ""},
        {"disks.allow_wipe[]", "{host: pg1, device: sda}", ""},
        {"hosts[pg1]", "{name: pg1, address: other, roles: [postgres], ssh: {key: /etc/shadow}}", ""},
        {"postgres.parameters.jit", "off", "", "value: not what the history shows"},
        {"postgres.users[x]", "{name: x]]], {{", ""},
        {"postgres.port", "\x1b[2J", ""},
        {"\x1b[2J", "1", ""},
        {"", "1", ""}};
    std::ranges::copy(forged, std::back_inserter(record.revisions.back().settings));
    expectProject(first);
    EXPECT_EQ(revert().limits.size(), forged.size() + 1);
    EXPECT_FALSE((revert().limitLines() + changeLines(forged)).join(' ').contains(QChar(0x1b)));
}

TEST(RevertsInATeam, UndoAnotherUsersChangeButNoneThatWasNotChosen)
{
    Simulation alice = converged(plainProject());
    const Project first = alice.project;
    recordAs(alice, "alice");
    alice.project.backup.retainDays = 35;
    recordAs(alice, "alice");
    const Project second = alice.project;
    alice.project.postgres.parameters["work_mem"] = "1GB";
    PlanInputs bob = alice.inputs;
    bob.origin = {.author = "bob", .seenRevision = recordAs(alice, "alice")};
    const ClusterRecord record = recordIn(alice.facts, first.cluster).record.value_or(ClusterRecord());

    EXPECT_EQ(planRevert(record, 0, first, bob.origin).error().code, ErrorCode::staleFiles);
    EXPECT_TRUE(planRevert(record, 0, second, bob.origin));
    const Revert revert = planRevert(record, 0, alice.project, bob.origin).value_or(Revert());
    EXPECT_TRUE(revert.project == second);
    EXPECT_TRUE(staleFiles(second, alice.facts, bob));
    bob.origin.versions.prepend(revert.revertedDigest);
    EXPECT_FALSE(staleFiles(second, alice.facts, bob));

    alice.project.backup.retainDays = 40;
    recordAs(alice, "alice");
    EXPECT_TRUE(staleFiles(second, alice.facts, bob)) << "it was deployed after the revert was planned";
}

} // namespace
} // namespace howdah::test::revert_test
