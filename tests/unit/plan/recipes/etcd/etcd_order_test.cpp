// Steps of different hosts run side by side unless one needs the other. Whatever comes together in one deployment: no two take a voter of a
// running etcd away at once, and none does so while patronictl writes.

#include "tests/unit/plan/simulation.h"

#include "core/project/tls_names.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::etcd_order_test {
namespace {

bool shows(const Step &step, const QStringList &texts)
{
    QString commands;
    for (const Change &change : step.changes) {
        for (const Command &command : change.commands)
            commands += command.display();
    }
    return std::ranges::any_of(texts, [&](const QString &text) { return commands.contains(text); });
}

bool disturbsEtcd(const Step &step)
{
    if (step.id.endsWith("/etcd-stop")) // off the list by then
        return false;
    return step.restarts().contains("etcd.service") || step.id.endsWith("/reboot") || shows(step, {"etcdctl member"});
}

bool writesThroughEtcd(const Step &step)
{
    return shows(step, {"edit-config", "patronictl restart"});
}

void expectOrder(const Plan &plan)
{
    ASSERT_TRUE(plan.blocked.empty()) << describe(plan.blocked.front()).toStdString();
    for (const Step &one : plan.steps) {
        EXPECT_FALSE(waitsFor(plan, one.id, one.id)) << one.id.toStdString() << " waits for itself";
        if (!disturbsEtcd(one))
            continue;
        for (const Step &other : plan.steps) {
            if (&other != &one && (disturbsEtcd(other) || writesThroughEtcd(other))) {
                EXPECT_TRUE(waitsFor(plan, one.id, other.id) || waitsFor(plan, other.id, one.id))
                    << one.id.toStdString() << " may run beside " << other.id.toStdString();
            }
        }
    }
}

Simulation running()
{
    static const Simulation cluster = [] {
        Project project = plainProject();
        project.hosts.back().roles.insert(Role::Etcd); // a fourth, so that one can leave
        Simulation simulation(project);
        simulation.inputs.secrets.insert(QLatin1String(secret_name::revoked), revokedList(0));
        simulation.run();
        return simulation;
    }();
    return cluster;
}

void editEtcdSettings(Simulation &simulation, const char *host)
{
    HostFacts &facts = simulation.facts[host];
    facts.files["/etc/default/etcd"].content = Secret(contentIn(facts, "/etc/default/etcd") + "ETCD_LOG_LEVEL=debug\n");
}

void addHost(Simulation &simulation, const Host &host)
{
    simulation.project.hosts.push_back(host);
    simulation.facts.insert(host.name, bareHost(host));
    const Secret revoked = simulation.inputs.secrets.value(QLatin1String(secret_name::revoked));
    simulation.inputs = markedInputs(simulation.project);
    simulation.inputs.secrets.insert(QLatin1String(secret_name::revoked), revoked);
}

struct Cause {
    const char *step; ///< that it brings into the plan
    void (*bring)(Simulation &);
};

const std::vector<Cause> &causes()
{
    static const std::vector<Cause> all{
        {"pg1/etcd", [](Simulation &cluster) { editEtcdSettings(cluster, "pg1"); }},
        {"pg3/etcd", [](Simulation &cluster) { editEtcdSettings(cluster, "pg3"); }},
        {"pg2/etcd-revoked",
         [](Simulation &cluster) {
             cluster.inputs.secrets.insert(QLatin1String(secret_name::revoked), revokedList(1));
         }},
        {"pg1/etcd-members", [](Simulation &cluster) { cluster.project.hosts[3].roles.erase(Role::Etcd); }},
        {"pg1/etcd-add-dcs5",
         [](Simulation &cluster) { addHost(cluster, planHost("dcs5", "10.1.0.15", {Role::Etcd})); }},
        {"pg2/reboot",
         [](Simulation &cluster) {
             cluster.project.os.upgrade = true;
             cluster.project.os.allowReboot = true;
             cluster.facts["pg2"].rebootRequired = true;
         }},
        {"pg4/patroni", [](Simulation &cluster) { addHost(cluster, planHost("pg4", "10.1.0.14", {Role::Postgres})); }},
        {"pg1/settings", [](Simulation &cluster) { cluster.project.postgres.parameters.insert("work_mem", "64MB"); }},
        {"pg1/dynamic-config", [](Simulation &cluster) { --cluster.project.patroni.loopWait; }},
        {"pg2/libraries", [](Simulation &cluster) {
             cluster.project.postgres.parameters.insert("shared_preload_libraries", "auto_explain");
             ServerSettings none;
             none.inForce["shared_preload_libraries"] = {"", {"string"}, "default", ""};
             cluster.facts["pg2"].settings = none;
         }}};
    return all;
}

TEST(EtcdOrder, holds_for_any_two_changes)
{
    for (auto one = causes().begin(); one != causes().end(); ++one) {
        for (auto other = one + 1; other != causes().end(); ++other) {
            SCOPED_TRACE(std::string(one->step) + " with " + other->step);
            Simulation simulation = running();
            one->bring(simulation);
            other->bring(simulation);
            const Plan plan = simulation.plan();
            expectOrder(plan);
            EXPECT_NE(plan.find(one->step), nullptr);
            EXPECT_NE(plan.find(other->step), nullptr);
        }
    }
}

TEST(EtcdOrder, holds_for_all_at_once)
{
    Simulation simulation = running();
    for (const Cause &cause : causes())
        cause.bring(simulation);
    simulation.project.os.upgrade = false; // refused while one voter leaves and another is yet to come
    const Plan plan = simulation.plan();
    expectOrder(plan);
    EXPECT_GE(std::ranges::count_if(plan.steps, disturbsEtcd), 6);
    EXPECT_EQ(std::ranges::count_if(plan.steps, writesThroughEtcd), 3);
}

TEST(EtcdOrder, a_voter_that_is_down_holds_back_a_restart_and_no_setting)
{
    Simulation simulation = running();
    simulation.facts["pg3"].units["etcd.service"].active = "failed";
    simulation.facts["pg3"].etcdHealth.reset();
    simulation.project.postgres.parameters.insert("work_mem", "64MB");
    ASSERT_NE(simulation.plan().find("pg1/settings"), nullptr);
    EXPECT_FALSE(waitsFor(simulation.plan(), "pg1/settings", "pg3/etcd-health"));

    editEtcdSettings(simulation, "pg1");
    ASSERT_NE(simulation.plan().find("pg1/etcd"), nullptr);
    EXPECT_TRUE(waitsFor(simulation.plan(), "pg1/etcd", "pg3/etcd-health")) << "else two are missing";
}

} // namespace
} // namespace howdah::test::etcd_order_test
