#include "core/plan/plan_builder.h"
#include "core/project/availability/withheld_slots.h"
#include "core/workflow/update/update.h"
#include "core/workflow/update/update_commands.h"
#include "core/workflow/workflow.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_golden.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QFile>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::update_test {
namespace {

using testing::HasSubstr;

/// A cluster that runs, and sources that have something newer for it.
class Update : public testing::Test {
protected:
    Update()
    {
        for (HostFacts &host : simulation_.facts) {
            for (QString &version : host.installed)
                version = "17.9-1";
            host.candidates = host.installed;
            if (host.patroni)
                host.patroni->insert("server_version", 170009);
        }
    }
    void offers(const char *package, const char *version)
    {
        for (HostFacts &host : simulation_.facts) {
            if (host.installed.contains(package))
                host.candidates[package] = version;
        }
    }
    [[nodiscard]] Plan plan(bool system = false) const
    {
        return planUpdate(simulation_.project, simulation_.facts, simulation_.inputs, system);
    }
    /// Without the steps that protect clients.
    [[nodiscard]] std::string steps(bool system = false) const
    {
        QStringList ids;
        for (const Step &step : plan(system).steps) {
            if (!step.optional)
                ids << step.id;
        }
        return ids.join(' ').toStdString();
    }
    [[nodiscard]] std::string refusal() const
    {
        const Plan plan = this->plan();
        return plan.blocked.empty() ? "" : describe(plan.blocked.front()).toStdString();
    }
    Simulation simulation_ = converged(plainProject());
};

/// With the psql in `programs`.
ScriptRun runExtensionUpdate(const QString &programs)
{
    const Project project = plainProject();
    const ClusterFacts facts = bareFacts(project);
    const PlanInputs inputs;
    PlanBuilder builder;
    const PlanContext context = learnContext(project, facts, inputs, builder).value();
    QStringList argv = updateExtensions(context, project.hosts.front()).argv();
    argv.replaceInStrings(context.platformOf(project.hosts.front()).binDir, programs);
    return runHere(Command::program(argv), {});
}

TEST(ExtensionUpdate, a_failure_names_the_database_the_extension_and_the_cause)
{
    const QTemporaryDir programs;
    writeProgram(programs.path(), "psql", R"sh(case $* in
*pg_is_in_recovery*) echo f ;;
*pg_database*) echo shop ;;
*pg_available_extensions*) echo 't|pg_stat_statements|1.9|1.11' ;;
*) printf 'ERROR:  cannot drop\nDETAIL:  view mine depends on it\nHINT:  Use CASCADE\n' >&2; exit 1 ;;
esac
)sh");
    const ScriptRun run = runExtensionUpdate(programs.path());
    EXPECT_EQ(run.status, 1);
    EXPECT_EQ(run.err, "ERROR: could not update extension pg_stat_statements in database shop: cannot drop;view mine "
                       "depends on it\n");
}

TEST(ExtensionUpdate, stops_without_the_community_edition_that_the_data_requires)
{
    const QTemporaryDir programs;
    writeProgram(programs.path(), "psql", R"sh(case $* in
*pg_is_in_recovery*) echo f ;;
*pg_database*) echo shop ;;
*pg_available_extensions*) echo 't|timescaledb|2.18.0|2.19.3' ;;
*timescaledb-tsl-*) echo timescaledb-tsl-2.18.0 ;;
*PKGLIBDIR*) dirname "$0" ;;
*'ALTER EXTENSION'*) touch "${0%/*}/updated" ;;
esac
)sh");
    EXPECT_EQ(runExtensionUpdate(programs.path()).status, 1);
    EXPECT_FALSE(QFile::exists(programs.filePath("updated")));
    writeProgram(programs.path(), "timescaledb-tsl-2.19.3.so", {});
    EXPECT_EQ(runExtensionUpdate(programs.path()).status, 0);
    EXPECT_TRUE(QFile::exists(programs.filePath("updated")));
}

TEST_F(Update, is_refused_on_another_tools_cluster)
{
    offers("postgresql-17", "17.10-1");
    simulation_.project.patroni.foreign.unit = "patroni.service";
    EXPECT_EQ(plan().blocked.at(0).code, "cluster-unmanaged");
}

TEST_F(Update, a_new_haproxy_reloads_only_the_instance_of_this_cluster)
{
    HostFacts &balancer = simulation_.facts["lb1"];
    balancer.files["/etc/haproxy/haproxy_prod.cfg"] = balancer.file("/etc/haproxy/haproxy.cfg");
    balancer.files["/etc/haproxy/haproxy.cfg"].content = Secret(QByteArray("# HAProxy of cluster other.\n"));
    offers("haproxy", "17.10-1");
    const std::string commands =
        goldenTextOf(plan()).split('\n').filter(QRegularExpression("^ *[$=] ")).join('\n').toStdString();
    EXPECT_THAT(commands, HasSubstr("reload-or-restart haproxy_prod.service"));
    EXPECT_THAT(commands, testing::Not(HasSubstr("haproxy.service")));
    EXPECT_EQ(plan().notes().at(0).hint, "run howdahctl update for cluster other afterwards");
}

} // namespace

TEST_F(Update, has_nothing_to_do_where_everything_is_new_and_runs)
{
    EXPECT_EQ(steps(), "");
    EXPECT_EQ(refusal(), "");
}

TEST_F(Update, takes_one_host_after_another_and_the_leader_last)
{
    offers("postgresql-17", "17.10-1");
    offers("haproxy", "3.0.12-1");
    EXPECT_EQ(
        steps(),
        "lb1/update pg2/update pg3/update pg1/backup-wait pg1/update pg1/extensions pg2/extensions pg3/extensions");
    const Plan plan = this->plan();
    for (std::size_t i = 1; !plan.steps.at(i).id.endsWith("/extensions"); ++i)
        EXPECT_TRUE(plan.steps[i].needs.contains(plan.steps[i - 1].id)) << plan.steps[i].id.toStdString();
    const std::string text = textOf(plan).toStdString();
    EXPECT_THAT(text, HasSubstr("Update postgresql-17 17.9-1 → 17.10-1"));
    EXPECT_THAT(text, HasSubstr("apt-get install --no-install-recommends -- postgresql-17=17.10-1\n"));
}

TEST_F(Update, pauses_the_pooler_only_for_the_switchover)
{
    offers("postgresql-17", "17.10-1");
    simulation_.project.pooler.enabled = true;
    simulation_.project.pooler.mode = PoolMode::Transaction;
    simulation_.facts["lb1"].listeners.emplace_back().port = 6432;
    simulation_.facts["pg1"].live.emplace().oldest = OldestTransaction{4711, "app", 600};
    const Plan plan = this->plan();
    QStringList ids;
    for (const Step &step : plan.steps)
        ids << step.id;
    ASSERT_THAT(
        ids.join(' ').toStdString(),
        HasSubstr(
            "lb1/undrain-pg3 pg1/backup-wait lb1/drain-pg1 pg1/readers pg1/checkpoint lb1/pause-pooler pg1/switchover "
            "lb1/resume-pooler pg1/update lb1/undrain-pg1"));
    const Step &switchover = *plan.find("pg1/switchover");
    EXPECT_EQ(commandsOf(switchover).size(), 2U) << "everything slow precedes the pause";
    EXPECT_FALSE(switchover.changes.front().when);
    EXPECT_THAT(switchover.notes().at(0).what.toStdString(), HasSubstr("PID 4711"));
}

TEST_F(Update, matches_the_golden_plan)
{
    for (const char *package : {"postgresql-17", "etcd-server", "haproxy"})
        offers(package, "17.10-1");
    expectGoldenPlan("update", plan());
}

TEST_F(Update, interrupts_no_database_for_a_program_that_no_database_needs)
{
    offers("haproxy", "3.0.12-1");
    EXPECT_EQ(steps(), "lb1/update");
}

// A run that was cut between the packages and the restart.
TEST_F(Update, restarts_what_is_older_than_its_package)
{
    simulation_.facts["pg2"].patroni->insert("server_version", 170008);
    EXPECT_EQ(steps(), "pg2/update pg1/extensions pg2/extensions pg3/extensions");
    EXPECT_THAT(textOf(plan()).toStdString(), Not(HasSubstr("apt-get install")));
}

TEST_F(Update, restarts_what_a_run_that_was_cut_has_marked)
{
    FileFact mark;
    mark.kind = FileKind::File;
    simulation_.facts["pg3"].files.insert("/run/howdah/replaced/patroni_prod.service", mark);
    EXPECT_EQ(steps(), "pg3/update pg1/extensions pg2/extensions pg3/extensions");
    EXPECT_THAT(textOf(plan()).toStdString(), HasSubstr("systemctl restart patroni_prod.service"));
}

TEST_F(Update, updates_extensions_that_an_earlier_run_left)
{
    simulation_.facts["pg1"].postgres.found()->databases.front().outdated = QStringList{"postgis"};
    EXPECT_EQ(steps(), "pg1/extensions pg2/extensions pg3/extensions");
}

TEST_F(Update, takes_what_an_installation_left_in_the_middle_and_nothing_that_is_on_hold)
{
    offers("patroni", "4.0.10-1");
    for (HostFacts &host : simulation_.facts)
        host.held = QStringList{"patroni"};
    EXPECT_EQ(steps(), "");
    simulation_.facts["pg2"].installed.remove("pgbackrest");
    simulation_.facts["pg2"].installed.remove("postgresql-17");
    EXPECT_EQ(steps(), "pg2/update pg1/extensions pg2/extensions pg3/extensions");
}

TEST_F(Update, restarts_what_runs_a_library_that_was_replaced)
{
    simulation_.facts["pg3"].listeners.push_back({"::", 2379, "etcd", 7, {}, {}, "/usr/lib/libc.so.6"});
    ASSERT_EQ(steps(), "pg3/update");
    EXPECT_EQ(plan().steps.front().restarts(), QStringList{"etcd"});
}

TEST_F(Update, takes_every_extension_of_this_server_and_none_of_another)
{
    for (const char *member : {"pg1", "pg2", "pg3"})
        simulation_.facts[member].installed.insert(
            {{"postgresql-17-cron", "1.6.4-1"}, {"postgresql-16-cron", "1.6.4-1"}});
    offers("postgresql-17-cron", "1.6.5-1");
    offers("postgresql-16-cron", "1.6.5-1");
    const std::vector<PackageUpdate> updates = packageUpdates(simulation_.project, simulation_.facts);
    ASSERT_EQ(updates.size(), 1U);
    EXPECT_EQ(updates.front().package, "postgresql-17-cron");
    EXPECT_EQ(updates.front().hosts, (QStringList{"pg1", "pg2", "pg3"}));
    EXPECT_EQ(plan().find("pg2/update")->restarts(), QStringList{"PostgreSQL"});
}

TEST_F(Update, leaves_no_member_behind_whose_mirror_is)
{
    offers("postgresql-17", "17.10-1");
    simulation_.facts["pg3"].candidates["postgresql-17"] = "17.9-1";
    EXPECT_THAT(refusal(), HasSubstr("postgresql-17 would have version 17.10 on pg1 but version 17.9 on pg3"));
}

TEST_F(Update, goes_on_first_with_a_member_that_it_has_left_down)
{
    offers("postgresql-17", "17.10-1");
    simulation_.facts["pg3"].patroni.reset();
    simulation_.facts["pg3"].installed.remove("postgresql-17");
    EXPECT_EQ(refusal(), "");
    EXPECT_THAT(steps(), testing::StartsWith("pg3/update pg2/update pg1/backup-wait pg1/update"));
}

TEST_F(Update, keeps_unattended_upgrades_from_the_packages_of_the_hosts_roles)
{
    simulation_.facts["lb1"].files["/usr/bin/unattended-upgrade"].kind = FileKind::File;
    ASSERT_EQ(steps(), "lb1/update");
    const Change change = plan().steps.front().changes.front();
    EXPECT_THAT(change.diffs.front().after.toStdString(), HasSubstr("Package-Blacklist {\n    \"haproxy$\";\n};"));
    EXPECT_EQ(change.notes.size(), 1U);
}

TEST_F(Update, adds_to_what_dnf_automatic_leaves_out_already)
{
    FileFact &file = simulation_.facts["lb1"].files["/etc/dnf/automatic.conf"];
    file.kind = FileKind::File;
    const auto after = [&](const char *before) {
        file.content = Secret(QByteArray(before));
        const QString text = plan().steps.at(0).changes.front().diffs.at(0).after;
        file.content = Secret(text);
        EXPECT_EQ(steps(), "") << "once is enough for " << before;
        return text.toStdString();
    };
    EXPECT_EQ(after("[base]\nexclude=kernel*\n[email]\n"), "[base]\nexclude=kernel* haproxy\n[email]\n");
    EXPECT_THAT(after("[base]\n#exclude=a\n[email]\nexclude=b\n"),
                HasSubstr("excludepkgs = haproxy\n#exclude=a\n[email]\nexclude=b\n"));
    EXPECT_THAT(after("[commands]\napply_updates = yes"),
                testing::ContainsRegex("yes\n.base.\n#.*\nexcludepkgs = haproxy\n"));
}

TEST_F(Update, of_the_whole_system_only_when_asked_for)
{
    simulation_.facts["pg3"].upgradable = 40;
    EXPECT_EQ(steps(), "");
    EXPECT_EQ(steps(true), "pg3/update pg1/extensions pg2/extensions pg3/extensions");
}

TEST_F(Update, begins_with_a_cluster_that_can_spare_a_host)
{
    offers("postgresql-17", "17.10-1");
    Simulation whole = simulation_;
    simulation_.facts["pg3"].patroni.reset();
    EXPECT_THAT(refusal(), HasSubstr("pg3 is unhealthy"));
    simulation_ = whole;
    simulation_.facts["pg2"].etcdHealth.reset();
    EXPECT_THAT(refusal(), HasSubstr("pg2 is unhealthy"));
    simulation_ = whole;
    for (HostFacts &host : simulation_.facts) {
        if (host.patroniConfig)
            host.patroniConfig->insert("pause", true);
    }
    EXPECT_THAT(refusal(), HasSubstr("prod is paused"));
}

TEST_F(Update, names_the_logical_slots_that_its_switchover_leaves_behind)
{
    offers("postgresql-17", "17.10-1");
    simulation_.project.postgres.logicalSlots.emplace_back().name = "follows";
    simulation_.facts["pg1"].live = LivePostgres();
    const auto notes = [&](const QStringList &names) {
        simulation_.facts["pg1"].live->logicalSlots = names;
        QStringList found;
        for (const Note &note : plan().notes())
            found << note.what;
        return found.filter("logical replication slots");
    };
    EXPECT_EQ(notes({"follows"}), QStringList());
    EXPECT_EQ(notes({"follows", "debezium"}),
              QStringList{"leaves these logical replication slots behind on pg1: debezium"});
}

TEST_F(Update, refuses_a_switchover_that_can_lose_a_declared_slot)
{
    offers("postgresql-17", "17.10-1");
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        HostFacts &facts = simulation_.facts[member];
        facts.patroniConfig = releasingPatch({{"cdc", "app"}});
        facts.live.emplace().risks.replicationSlots = {{.name = "cdc"}};
    }
    EXPECT_EQ(refusal(), "");
    simulation_.facts["pg3"].live->risks.replicationSlots.front().lost = true;
    ASSERT_FALSE(plan().blocked.empty());
    EXPECT_EQ(plan().blocked.front().code, "slot-not-ready");
}

TEST_F(Update, switches_over_with_the_rest_password_that_the_member_has)
{
    offers("postgresql-17", "17.10-1");
    simulation_.inputs.secrets.clear();
    const QByteArray credentials = (QByteArray("patroni:") + secretMarker + "patroni/rest").toBase64();
    int requests = 0;
    for (const Step &step : plan().steps) {
        for (const Command &command : commandsOf(step)) {
            EXPECT_FALSE(command.fullText().contains(secretMarker) || command.fullText().contains(credentials));
            requests += static_cast<int>(command.input().contains("Authorization: Basic " + credentials));
        }
    }
    EXPECT_EQ(requests, 3);
}

TEST_F(Update, leaps_over_no_version_that_its_makers_want)
{
    const auto goes = [&](const char *package, const char *from, const char *to) {
        for (HostFacts &host : simulation_.facts) {
            if (host.installed.contains(package))
                host.installed[package] = from;
        }
        offers(package, to);
        return refusal();
    };
    EXPECT_THAT(goes("etcd-server", "3.4.23-4", "3.6.4-1"), HasSubstr("one minor version at a time"));
    EXPECT_THAT(goes("etcd-server", "3.5.16-4", "3.6.4-1"), HasSubstr("3.5.32"));
    EXPECT_EQ(goes("etcd-server", "3.5.32-1", "3.6.4-1"), "");
    EXPECT_EQ(goes("etcd-server", "3.4.23-4", "3.5.16-4"), "");
    EXPECT_THAT(goes("patroni", "3.0.2-1", "4.0.7-1"), HasSubstr("3.1 to 3.3"));
    EXPECT_EQ(goes("patroni", "3.3.8-1", "4.0.7-1"), "");
}

} // namespace howdah::test::update_test
