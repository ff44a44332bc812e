#include "core/plan/firewall_rules.h"
#include "core/plan/summary/plan_summary.h"
#include "core/platform/cloud.h"
#include "core/project/clone/clone_source.h"
#include "core/project/validation.h"
#include "core/resource/firewall_access.h"
#include "core/tls/cluster_certificates.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/script_names.h"
#include "tests/unit/plan/virtual_ip_fixture.h"

#include <gmock/gmock.h>

namespace howdah::test::virtual_ip_test {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string refusalOf(const Simulation &simulation)
{
    const Plan plan = simulation.plan();
    return plan.blocked.empty() ? "" : describe(plan.blocked.front()).toStdString();
}

std::string reductionsOf(const Simulation &simulation)
{
    QStringList lines;
    for (const Reduction &reduction : summarizePlan(simulation.project, simulation.facts, simulation.plan()).reductions)
        lines << reduction.text;
    return lines.join('\n').toStdString();
}

std::string commandsOf(const Check &check)
{
    QStringList lines;
    if (const auto *change = std::get_if<Change>(&check)) {
        for (const Command &command : change->commands)
            lines << command.display();
    }
    return lines.join('\n').toStdString();
}

TEST(VirtualIp, the_project_needs_an_unused_ipv4_address_and_two_load_balancers)
{
    const auto findings = [](Project project, const char *address, int routerId = 0) {
        project.haproxy.virtualIp = address;
        project.haproxy.virtualRouterId = routerId;
        QStringList found;
        for (const Finding &finding : validate(project)) {
            if (finding.field.startsWith(u"haproxy.virtual"))
                found << finding.rule;
        }
        return found.join(' ').toStdString();
    };
    const Project project = beforeVirtualIp().project;
    EXPECT_EQ(findings(project, virtualIp, 255), "");
    for (const char *bad :
         {"10.1.0.200/24", "db.example.net", "10.1.0.020", " 10.1.0.200", "fd00::1", "::ffff:10.1.0.200", "0.0.0.0",
          "127.0.0.2", "169.254.0.1", "224.0.0.18", "255.255.255.255", "10.1.0.11"})
        EXPECT_EQ(findings(project, bad), "virtual-ip") << bad;
    EXPECT_EQ(findings(project, virtualIp, 256), "virtual-router-id");
    EXPECT_EQ(findings(project, virtualIp, -1), "virtual-router-id");
    EXPECT_EQ(findings(plainProject(), virtualIp), "virtual-ip-balancers");
}

TEST(VirtualIp, the_files_of_a_load_balancer)
{
    const Simulation simulation = withVirtualIp();
    const HostFacts host = simulation.facts["lb1"];
    for (const auto &[name, path] :
         {std::pair{"keepalived_CLUSTER.conf", "/etc/keepalived/keepalived_prod.conf"},
          std::pair{"keepalived_CLUSTER.service", "/etc/systemd/system/keepalived_prod.service"},
          std::pair{"check_CLUSTER", "/usr/libexec/keepalived/check_prod"}})
        expectGolden(QStringLiteral("files/") + name, withoutScriptComments(QString::fromUtf8(contentIn(host, path))));
    EXPECT_TRUE(certificateNames(simulation.project, simulation.project.hosts[0]).contains(virtualIp));
}

TEST(VirtualIp, starts_on_one_load_balancer_at_a_time_after_a_probe)
{
    const Plan plan = beforeVirtualIp().plan();
    ASSERT_TRUE(plan.blocked.empty());
    EXPECT_TRUE(waitsFor(plan, "pg3/virtual-ip", "lb2/packages"));
    EXPECT_TRUE(waitsFor(plan, "lb2/virtual-ip", "lb1/virtual-ip"));
    EXPECT_THAT(summariesOf(plan, "lb1/virtual-ip").toStdString(),
                testing::ContainsRegex("Disable the package's.*is free.*enable, start.*Wait until"));
    EXPECT_EQ(plan.find("pg1/packages"), nullptr);
}

TEST(VirtualIp, the_plan_is_empty_whichever_load_balancer_has_it)
{
    Simulation simulation = withVirtualIp();
    for (const char *holder : {"pg3", "lb1", "lb2"}) {
        moveVirtualIp(simulation, holder);
        EXPECT_TRUE(simulation.plan().isEmpty()) << textOf(simulation.plan()).toStdString();
    }
}

TEST(VirtualIp, a_new_load_balancer_starts_after_the_others_are_reloaded)
{
    Simulation simulation = withVirtualIp();
    simulation.project.hosts[0].roles.insert(Role::Haproxy);
    simulation.facts["pg1"].network.probe = {{"mac-of-lb1"}, {{virtualRouterId(simulation.project), "10.1.0.20"}}};
    ASSERT_EQ(refusalOf(simulation), "");
    const Plan plan = simulation.plan();
    EXPECT_TRUE(waitsFor(plan, "pg1/virtual-ip", "lb2/virtual-ip"));
    EXPECT_THAT(summariesOf(plan, "lb1/virtual-ip").toStdString(), HasSubstr("keepalived_prod.service: reload"));
    EXPECT_EQ(plan.find("lb1/virtual-ip-stop"), nullptr);
}

TEST(VirtualIp, another_address_or_router_id_stops_every_instance_first)
{
    Simulation simulation = withVirtualIp();
    simulation.project.haproxy.virtualRouterId = virtualRouterId(simulation.project) % 255 + 1;
    EXPECT_TRUE(waitsFor(simulation.plan(), "pg3/virtual-ip", "lb2/virtual-ip-stop"));
    simulation.project.haproxy.virtualRouterId = 0;
    simulation.project.haproxy.virtualIp = "10.1.0.201";
    EXPECT_TRUE(waitsFor(simulation.plan(), "pg3/virtual-ip", "lb2/virtual-ip-stop"));
    EXPECT_THAT(summariesOf(simulation.plan(), "lb1/virtual-ip").toStdString(), HasSubstr("enable, start"));
    EXPECT_THAT(reductionsOf(simulation), HasSubstr("10.1.0.200 must change to 10.1.0.201"));
    simulation.facts["lb2"].network.probe = SubnetProbe{{"52:54:00:00:00:01"}};
    EXPECT_THAT(refusalOf(simulation), HasSubstr("10.1.0.201 is already in use"));
}

TEST(VirtualIp, is_removed_before_a_firewall_blocks_vrrp)
{
    Simulation simulation = withVirtualIp();
    simulation.project.haproxy.virtualIp.clear();
    simulation.facts["lb2"].firewalls.emplace_back();
    EXPECT_TRUE(waitsFor(simulation.plan(), "lb2/firewall", "lb1/virtual-ip-remove"));
    EXPECT_THAT(reductionsOf(simulation), HasSubstr("no longer connect through the virtual IP address 10.1.0.200"));
    simulation.facts["lb2"].firewalls.clear();
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
    EXPECT_EQ(simulation.facts["lb1"].file("/etc/keepalived/keepalived_prod.conf").kind, FileKind::Absent);
}

TEST(VirtualIp, its_check_requires_the_pooler_only_while_that_is_deployed)
{
    Simulation simulation = withVirtualIp();
    simulation.project.pooler.enabled = true;
    simulation.inputs = markedInputs(simulation.project);
    EXPECT_TRUE(waitsFor(simulation.plan(), "lb1/virtual-ip", "lb1/pooler"));
    simulation.run([](const Step &step) { return step.id == "lb1/virtual-ip"; });
    HostFacts &host = simulation.facts["lb1"];
    EXPECT_TRUE(contentIn(host, "/usr/libexec/keepalived/check_prod").contains("/run/pgbouncer_prod@replica/"));
    host.files["/etc/systemd/system/pgbouncer_prod@.service"].content = Secret(QByteArray("# Written by Howdah.\n"));
    simulation.project.pooler.enabled = false;
    EXPECT_TRUE(waitsFor(simulation.plan(), "lb1/pooler", "lb1/virtual-ip"));
}

TEST(VirtualIp, a_load_balancer_cannot_be_dropped_from_the_project_while_its_keepalived_runs)
{
    Simulation simulation = withVirtualIp();
    simulation.project.hosts.pop_back();
    simulation.facts.remove("lb2");
    EXPECT_THAT(refusalOf(simulation), HasSubstr("howdahctl remove PROJECT lb2"));
}

TEST(VirtualIp, must_be_a_host_address_in_the_subnet_of_every_load_balancer)
{
    Simulation simulation = beforeVirtualIp();
    for (const char *address : {"10.1.0.0", "10.1.0.255"}) {
        simulation.project.haproxy.virtualIp = address;
        EXPECT_THAT(refusalOf(simulation), HasSubstr("network or broadcast address of 10.1.0.0/24"));
    }
    simulation.project.haproxy.virtualIp = virtualIp;
    simulation.facts["lb2"].network.interfaces[0].prefix = 25;
    EXPECT_THAT(refusalOf(simulation), HasSubstr("outside the subnets of lb2"));
}

TEST(VirtualIp, must_not_be_in_use)
{
    const int id = virtualRouterId(beforeVirtualIp().project);
    const auto refusal = [](const std::function<void(NetworkFacts &)> &change, const char *packaged = "disabled") {
        Simulation simulation = beforeVirtualIp();
        change(simulation.facts["lb2"].network);
        simulation.facts["lb2"].units["keepalived.service"].enabled = packaged;
        return refusalOf(simulation);
    };
    using Network = NetworkFacts;
    EXPECT_THAT(refusal([](Network &n) { n.probe = SubnetProbe{{"52:54:00:00:00:01"}}; }),
                HasSubstr("52:54:00:00:00:01"));
    EXPECT_THAT(refusal([](Network &n) { n.probe = SubnetProbe{.fault = "Operation not permitted"}; }),
                HasSubstr("could not check"));
    EXPECT_THAT(refusal([](Network &n) {
                    n.interfaces.push_back({"eth0", virtualIp, 24, true, true});
                }),
                HasSubstr("lb2 has it on interface eth0"));
    EXPECT_THAT(refusal([](Network &n) {
                    n.configured = {{0, "/etc/keepalived/keepalived_shop.conf", {virtualIp}}};
                }),
                HasSubstr("keepalived_shop.conf on lb2"));
    EXPECT_THAT(refusal([&](Network &n) {
                    n.probe = SubnetProbe{{}, {{id, "10.1.0.1"}}};
                }),
                HasSubstr("10.1.0.1 advertises it"));
    EXPECT_EQ(refusal([&](Network &n) { n.probe = SubnetProbe{{}, {{id + 1, "10.1.0.1"}}}; }), "");
    const auto sample = [&](Network &n) { n.configured = {{id, "/etc/keepalived/keepalived.conf"}}; };
    EXPECT_EQ(refusal(sample), "");
    EXPECT_THAT(refusal(sample, "enabled"), HasSubstr("haproxy.virtual_router_id"));
}

TEST(VirtualIp, a_cloud_host_gets_the_connection_string_instead)
{
    Simulation simulation = beforeVirtualIp();
    HostFacts &host = simulation.facts["lb1"];
    for (const char *vendor :
         {"QEMU", "VMware, Inc.", "Microsoft Corporation", "Xen", "Google", "OpenStack Foundation"}) {
        host.network.dmi = {{"sys_vendor", vendor}, {"product_name", "Virtual Machine"}};
        EXPECT_TRUE(cloudOf(host).isEmpty()) << vendor;
    }
    host.network.dmi = {{"sys_vendor", "Xen"}, {"bios_version", "4.11.amazon"}};
    EXPECT_EQ(cloudOf(host).toStdString(), "Amazon EC2");
    host.network.dmi = {{"chassis_asset_tag", "7783-7084-3265-9085-8269-3286-77"}};
    EXPECT_THAT(refusalOf(simulation), HasSubstr("lb1 runs in Microsoft Azure"));
    EXPECT_THAT(refusalOf(simulation), HasSubstr("10.1.0.20:5000,10.1.0.21:5000"));
    EXPECT_THAT(refusalOf(simulation), Not(HasSubstr(virtualIp)));
}

TEST(VirtualIp, a_clone_cannot_have_the_address_of_its_source)
{
    Project source = fullProject();
    source.id = "11111111-6f0c-4e51-9d53-6a1b0c7d2e3f";
    source.hosts.clear();
    source.haproxy.virtualIp = virtualIp;
    const Result<Project> clone = asCloneOf(beforeVirtualIp().project, source, 1, {});
    ASSERT_FALSE(clone.has_value());
    EXPECT_THAT(clone.error().what.toStdString(), HasSubstr("virtual IP address"));
}

TEST(VirtualIp, firewalls_allow_vrrp_only_between_the_load_balancers)
{
    Simulation simulation = beforeVirtualIp();
    const auto sources = [&](const char *host) {
        QStringList found;
        for (const FirewallRule &rule :
             neededAccess(simulation.project, *simulation.project.findHost(host), simulation.facts)) {
            if (rule.ports.contains(vrrpTraffic))
                found << rule.source;
        }
        return found.join(' ').toStdString();
    };
    EXPECT_EQ(sources("lb1"), "10.1.0.13 10.1.0.21");
    EXPECT_EQ(sources("pg1"), "");
    simulation.facts["lb1"].firewalls.emplace_back();
    simulation.facts["lb1"].installed["ufw"] = "0.36.1-4ubuntu0.1";
    EXPECT_THAT(refusalOf(simulation), HasSubstr("cannot allow VRRP"));
    simulation.facts["lb1"].installed["ufw"] = "0.36.2-1";
    EXPECT_EQ(refusalOf(simulation), "");
}

TEST(VirtualIp, ufw_has_a_separate_rule_that_another_cluster_inherits)
{
    HostFacts host;
    host.firewalls.emplace_back();
    const std::vector<FirewallRule> rules{{"10.1.0.13", {vrrpTraffic, 5000}}};
    EXPECT_EQ(commandsOf(UfwAccess{"prod", rules}.check(host)),
              "ufw allow proto vrrp from 10.1.0.13 to any comment howdah_prod\n"
              "ufw allow proto tcp from 10.1.0.13 to any port 5000 comment howdah_prod");
    host.firewalls[0].own = splitByProtocol(rules);
    EXPECT_EQ(commandsOf(UfwAccess{"prod", rules}.check(host)), "");
    const UfwAccess without{"prod", {{"10.1.0.13", {5000}}}};
    host.network.configured = {{1, "/etc/keepalived/keepalived_prod.conf"}};
    EXPECT_EQ(commandsOf(without.check(host)), "ufw delete allow proto vrrp from 10.1.0.13 to any");
    host.network.configured.push_back({2, "/etc/keepalived/keepalived_shop.conf"});
    EXPECT_EQ(commandsOf(without.check(host)), "ufw allow proto vrrp from 10.1.0.13 to any comment howdah_shop");
}

} // namespace
} // namespace howdah::test::virtual_ip_test
