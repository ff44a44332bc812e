// Debian's packages enable HAProxy and etcd, so a reboot in the middle of a deployment starts them with the packaged configuration.

#include "core/workflow/update/update.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::packaged_services_test {
namespace {

using testing::HasSubstr;

TEST(PackagedServices, haproxy_reads_its_configuration_even_if_a_boot_has_started_it)
{
    const Plan plan = Simulation(plainProject()).plan();
    EXPECT_THAT(textOf(plan).toStdString(), HasSubstr("systemctl reload-or-restart haproxy.service"));
    EXPECT_TRUE(plan.find("lb1/haproxy")->restarts().isEmpty());
}

TEST(PackagedServices, haproxy_is_reloaded_if_it_does_not_listen_on_the_ports_of_the_project)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["lb1"].listeners = {{"0.0.0.0", 22, "sshd"}};
    EXPECT_THAT(textOf(simulation.plan()).toStdString(), HasSubstr("systemctl reload haproxy.service"));
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(PackagedServices, a_reload_of_haproxy_announces_that_sessions_end)
{
    Simulation simulation = converged(plainProject());
    simulation.project.haproxy.replicaPort = 6001;
    const Plan deployment = simulation.plan();
    EXPECT_THAT(deployment.find("lb1/haproxy")->restarts().join(' ').toStdString(), HasSubstr("1 hour"));

    simulation = converged(plainProject());
    simulation.facts["lb1"].candidates["haproxy"] = "3.0.12-1";
    const Plan update = planUpdate(simulation.project, simulation.facts, simulation.inputs, false);
    EXPECT_THAT(update.find("lb1/update")->restarts().join(' ').toStdString(), HasSubstr("1 hour"));
}

TEST(PackagedServices, etcd_cannot_start_between_its_installation_and_its_configuration)
{
    const auto *dropIn = "/etc/systemd/system/etcd.service.d/howdah.conf";
    Simulation simulation(plainProject());
    simulation.run([](const Step &step) { return step.id.endsWith("/packages"); });
    EXPECT_TRUE(contentIn(simulation.facts["pg1"], dropIn).contains("\nConditionPathExists=!/\n"));
    simulation.run();
    EXPECT_FALSE(contentIn(simulation.facts["pg1"], dropIn).contains("Condition"));
}

} // namespace
} // namespace howdah::test::packaged_services_test
