// With patroni.watchdog: required, a Patroni that cannot open the device gives up the leader role.

#include "tests/support/local_script.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::watchdog_test {
namespace {

Simulation changedTo(WatchdogMode mode)
{
    Simulation simulation = converged(plainProject());
    simulation.project.patroni.watchdog = mode;
    return simulation;
}

/// Runs the step of pg1 on this machine, with `folder`/watchdog as the device and `owner` as Patroni's account.
ScriptRun prepare(WatchdogMode mode, const QTemporaryDir &folder, const QString &owner = ownUser())
{
    const Plan plan = changedTo(mode).plan();
    const Step *step = plan.find("pg1/watchdog");
    if (step == nullptr) {
        ADD_FAILURE() << "the plan does not prepare the watchdog";
        return {};
    }
    QStringList argv = step->changes.front().commands.front().argv();
    argv.replace(argv.indexOf("/dev/watchdog"), folder.filePath("watchdog"));
    argv.replace(argv.indexOf("postgres"), owner);
    writeProgram(folder.path(), "udevadm", "");
    return runHere(Command::program(argv), {}, folder.path());
}

TEST(Watchdog, no_member_is_reloaded_before_all_have_a_device)
{
    Simulation simulation = changedTo(WatchdogMode::Required);
    const Plan plan = simulation.plan();
    ASSERT_NE(plan.find("pg1/watchdog"), nullptr);
    for (const char *reload : {"pg1/patroni", "pg2/patroni", "pg3/patroni"}) {
        for (const char *device : {"pg1/watchdog", "pg2/watchdog", "pg3/watchdog"})
            EXPECT_TRUE(waitsFor(plan, reload, device)) << reload << " after " << device;
    }
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Watchdog, required_names_the_device_so_that_a_running_patroni_opens_it_again)
{
    Simulation simulation = changedTo(WatchdogMode::Required);
    simulation.run();
    EXPECT_TRUE(contentIn(simulation.facts["pg1"], "/etc/patroni_prod.yml").contains("/dev/watchdog"));
}

TEST(Watchdog, required_is_refused_in_a_container_unless_the_member_is_never_promoted)
{
    Simulation simulation = changedTo(WatchdogMode::Required);
    simulation.facts["pg3"].container = true;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_TRUE(plan.blocked.front().what.contains("pg3"));
    simulation.project.hosts[2].tags.noFailover = true;
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Watchdog, patroni_is_restarted_only_if_the_failure_has_left_the_cluster_without_a_leader)
{
    Simulation simulation = changedTo(WatchdogMode::Required);
    simulation.run();
    simulation.facts["pg2"].patroni->insert("watchdog_failed", true);
    EXPECT_TRUE(simulation.plan().isEmpty());
    simulation.facts["pg1"].patroni->insert("role", "replica");
    const Plan plan = simulation.plan();
    ASSERT_NE(plan.find("pg2/patroni"), nullptr);
    EXPECT_EQ(plan.find("pg2/patroni")->restarts(), QStringList{"patroni_prod.service"});
}

TEST(Watchdog, softdog_is_tried_once)
{
    Simulation simulation = changedTo(WatchdogMode::Softdog);
    EXPECT_NE(simulation.plan().find("pg1/watchdog"), nullptr);
    simulation.run();
    simulation.facts["pg1"].files.remove("/dev/watchdog");
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Watchdog, the_module_is_loaded)
{
    const QTemporaryDir folder;
    writeProgram(folder.path(), "modprobe", "echo \"$*\" >\"${0%/*}/watchdog\"\n");
    EXPECT_EQ(prepare(WatchdogMode::Required, folder).status, 0);
    EXPECT_EQ(contentOf(folder.filePath("watchdog")), "softdog\n");
}

TEST(Watchdog, a_missing_module_fails_only_if_the_watchdog_is_required)
{
    const QTemporaryDir folder;
    writeProgram(folder.path(), "modprobe", "exit 1\n");
    EXPECT_EQ(prepare(WatchdogMode::Required, folder).status, 1);
    EXPECT_EQ(prepare(WatchdogMode::Softdog, folder).status, 0);
}

TEST(Watchdog, a_device_that_another_account_holds_open_fails)
{
    const QTemporaryDir folder;
    QFile device(folder.filePath("watchdog"));
    ASSERT_TRUE(device.open(QIODevice::WriteOnly));
    EXPECT_EQ(prepare(WatchdogMode::Required, folder).status, 0);
    const ScriptRun run = prepare(WatchdogMode::Required, folder, "nobody");
    EXPECT_EQ(run.status, 1);
    EXPECT_TRUE(run.err.contains("is in use by")) << run.err.toStdString();
}

} // namespace
} // namespace howdah::test::watchdog_test
