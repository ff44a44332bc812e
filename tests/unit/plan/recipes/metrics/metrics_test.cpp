#include "core/facts/host/firewall_parser.h"
#include "core/plan/firewall_rules.h"
#include "core/plan/recipes/metrics/monitoring_removal.h"
#include "core/plan/summary/plan_summary.h"
#include "core/workflow/removal/decommission_workflow.h"
#include "core/workflow/removal/remove_host.h"
#include "core/workflow/runner.h"
#include "core/workflow/update/update.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/plan/simulated_metrics.h"

#include <gmock/gmock.h>

namespace howdah::test::metrics_test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr auto guardFile = "/etc/metrics_guard_prod.nft";

Simulation scrapedCluster()
{
    static const Simulation cluster = converged(scrapedProject());
    return cluster;
}

/// New hosts, with lb1 as the monitor host.
Simulation monitoredHosts(Release release = Release::Debian13)
{
    Project project = plainProject();
    project.monitoring.prometheus = true;
    project.monitoring.email = {.to = {"dba@example.net"}, .from = "db@example.net", .server = "smtp", .user = {}};
    return Simulation(project, release);
}

std::string refusalsOf(const Simulation &hosts)
{
    QString text;
    for (const Error &error : hosts.plan().blocked)
        text += error.what + ": " + error.hint + '\n';
    return text.toStdString();
}

std::string commandsIn(const Plan &plan, const QString &id)
{
    QString text;
    if (const Step *step = plan.find(id)) {
        for (const Command &command : commandsOf(*step))
            text += command.display() + '\n';
    }
    return text.toStdString();
}

std::string fileOn(const Simulation &hosts, const QString &host, const QString &path)
{
    return contentIn(hosts.facts[host], path).toStdString();
}

void putFile(HostFacts &host, const QString &path, const QByteArray &content = {})
{
    host.files[path].kind = FileKind::File;
    host.files[path].content = Secret(content);
}

std::string summaryOf(const Simulation &hosts)
{
    QString text;
    for (const SummarySection &section : sectionsOf(summarizePlan(hosts.project, hosts.facts, hosts.plan())))
        text += section.title + ": " + section.lines.join(" | ") + '\n';
    return text.toStdString();
}

TEST(Metrics, enabling_restarts_only_etcd_and_one_member_at_a_time)
{
    Simulation hosts = converged(plainProject());
    hosts.project.monitoring = scrapedProject().monitoring;
    const Plan plan = hosts.plan();
    for (const Step &step : plan.steps)
        EXPECT_TRUE(step.restarts().isEmpty() || step.id.endsWith("/etcd") || step.id.endsWith("/haproxy"))
            << step.id.toStdString();
    EXPECT_EQ(plan.find("pg1/patroni"), nullptr);
    EXPECT_TRUE(waitsFor(plan, "pg2/etcd", "pg1/etcd-health"));
    EXPECT_TRUE(waitsFor(plan, "pg3/etcd", "pg2/etcd-health"));
    EXPECT_TRUE(waitsFor(plan, "pg1/etcd", "pg1/metrics-guard"));
    EXPECT_TRUE(waitsFor(plan, "lb1/metrics", "lb1/metrics-guard"));
}

TEST(Metrics, only_scrapers_are_allowed_and_patroni_is_not_restricted)
{
    const Simulation hosts = scrapedCluster();
    const std::string rules = fileOn(hosts, "pg1", guardFile);
    EXPECT_THAT(rules, HasSubstr("ip saddr 10.7.0.5 accept\n        ip6 saddr fd00:7::/64 accept\n        drop\n"));
    EXPECT_THAT(rules, HasSubstr("tcp dport { 2381, 19100 }"));
    EXPECT_THAT(fileOn(hosts, "lb1", guardFile), HasSubstr("tcp dport { 8405, 19100 }"));
    const std::string haproxy = fileOn(hosts, "lb1", "/etc/haproxy/haproxy.cfg");
    EXPECT_THAT(haproxy, HasSubstr("acl scraper src 10.7.0.5\n"));
    EXPECT_THAT(haproxy, Not(HasSubstr("acl allowed src 10.7.0.5")));
}

TEST(Metrics, a_firewall_is_opened_to_scrapers_and_monitor_hosts)
{
    Simulation hosts = monitoredHosts();
    hosts.project.monitoring.scrapers = {"10.7.0.5"};
    const std::vector<FirewallRule> rules = neededAccess(hosts.project, hosts.project.hosts.front(), hosts.facts);
    EXPECT_THAT(rules, testing::Contains(FirewallRule{"10.7.0.5", {2381, 8008, 19100}}));
    EXPECT_THAT(rules, testing::Contains(FirewallRule{hosts.project.hosts.back().address, {2381, 5432, 8008, 19100}}));
}

TEST(Metrics, the_table_is_not_taken_for_a_firewall)
{
    const QString ruleset = R"({"nftables": [
        {"chain": {"family": "inet", "table": "%1", "name": "input", "type": "filter", "hook": "input", "policy": "accept"}},
        {"rule": {"family": "inet", "table": "%1", "chain": "input", "expr": [{"jump": {"target": "scrapers"}}]}}]})";
    EXPECT_TRUE(parseNftables(ruleset.arg("howdah_metrics_other").toUtf8(), "howdah_prod").empty());
    EXPECT_EQ(parseNftables(ruleset.arg("filter").toUtf8(), "howdah_prod").size(), 1U);
}

TEST(Metrics, a_former_port_stays_restricted_until_it_is_closed)
{
    Simulation hosts = scrapedCluster();
    hosts.project.monitoring.ports.node = 19200;
    Simulation interrupted = hosts;
    interrupted.run([](const Step &step) { return step.id.endsWith("/metrics-guard"); });
    EXPECT_THAT(fileOn(interrupted, "pg1", guardFile), HasSubstr("{ 2381, 19100, 19200 }"));
    hosts.run();
    EXPECT_THAT(fileOn(hosts, "pg1", guardFile), HasSubstr("{ 2381, 19200 }"));
}

TEST(Metrics, turning_off_removes_everything_after_etcd_has_closed_its_port)
{
    Simulation hosts = scrapedCluster();
    hosts.project.monitoring = {};
    EXPECT_TRUE(waitsFor(hosts.plan(), "pg3/metrics", "pg3/etcd-health"));
    EXPECT_THAT(summaryOf(hosts), HasSubstr("Reduced monitoring: The hosts no longer export metrics."));
    hosts.run();
    EXPECT_TRUE(hosts.plan().isEmpty());
    const Simulation never = converged(plainProject());
    for (const HostFacts &host : never.facts)
        EXPECT_EQ(hosts.facts[host.host].files.keys(), host.files.keys());
}

TEST(Metrics, a_port_in_use_is_refused)
{
    Simulation hosts(scrapedProject());
    hosts.facts["pg2"].listeners.push_back({"0.0.0.0", 2381, "nginx"});
    putFile(hosts.facts["lb1"], "/etc/haproxy/haproxy_other.cfg", "# HAProxy of cluster other.\n    bind *:8405\n");
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("on pg2 are already in use: 2381 by nginx: choose free ports in "
                                             "monitoring.ports.etcd"));
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("on lb1 are already in use: 8405 by cluster other"));
}

TEST(Metrics, an_etcd_that_waits_for_its_quorum_may_have_its_port)
{
    Simulation hosts = scrapedCluster();
    hosts.facts["pg2"].units["etcd.service"].active = "activating";
    hosts.facts["pg2"].listeners.push_back({"0.0.0.0", 2381, "etcd"});
    EXPECT_TRUE(hosts.plan().blocked.empty()) << refusalsOf(hosts);
}

TEST(Metrics, a_foreign_unit_of_the_same_name_is_not_replaced)
{
    Simulation hosts(scrapedProject());
    putFile(hosts.facts["pg1"], "/etc/systemd/system/node_exporter_prod.service", "[Service]\n");
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("node_exporter_prod.service on pg1 was not written by Howdah"));
    hosts.project.monitoring = {};
    EXPECT_EQ(hosts.plan().find("pg1/metrics"), nullptr);
}

TEST(Metrics, the_summary_lists_receivers_and_those_that_are_lost)
{
    Simulation hosts = scrapedCluster();
    hosts.project.monitoring = monitoredHosts().project.monitoring;
    hosts.project.monitoring.slack = true;
    recordAs(hosts, "alice");
    hosts.project.monitoring.slack = false;
    EXPECT_THAT(summaryOf(hosts), HasSubstr("Reduced monitoring: Alerts no longer go to Slack."));
    EXPECT_THAT(summaryOf(hosts), HasSubstr("Prometheus and Alertmanager on lb1 | Alerts go to dba@example.net"));
    putFile(hosts.facts["lb1"], "/etc/systemd/system/prometheus_prod.service", "# Written by Howdah.\n");
    hosts.project.monitoring.prometheus = false;
    EXPECT_THAT(summaryOf(hosts), HasSubstr("Reduced monitoring: Alerting is turned off"));
}

TEST(MonitoringPackages, their_services_are_disabled_before_the_installation)
{
    const std::string commands = commandsIn(monitoredHosts().plan(), "lb1/packages");
    for (const char *preset : {"node_exporter.preset", "prometheus.preset", "alertmanager.preset"})
        EXPECT_LT(commands.find(preset), commands.find("apt-get install")) << commands;
}

TEST(MonitoringPackages, an_installed_package_and_its_unit_are_left_alone)
{
    Simulation hosts(scrapedProject());
    hosts.facts["pg1"].installed.insert("prometheus-node-exporter", "1.5");
    const Plan plan = hosts.plan();
    EXPECT_THAT(commandsIn(plan, "pg1/packages"), Not(HasSubstr("exporter")));
    EXPECT_THAT(commandsIn(plan, "pg1/metrics"), Not(HasSubstr("prometheus-node-exporter.service")));
}

TEST(MonitoringPackages, programs_at_their_paths_are_used_and_never_overwritten)
{
    Simulation hosts = monitoredHosts();
    putFile(hosts.facts["lb1"], "/usr/bin/prometheus");
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("would overwrite /usr/bin/prometheus: install /usr/bin/promtool"));
    putFile(hosts.facts["lb1"], "/usr/bin/promtool");
    EXPECT_EQ(refusalsOf(hosts), "");
    EXPECT_FALSE(wantedPackages(hosts.project, hosts.project.hosts.back(), hosts.facts["lb1"])->contains("prometheus"));
    // After an interrupted installation they are the package's.
    putFile(hosts.facts["lb1"], "/etc/systemd/system-preset/00-howdah-prometheus.preset");
    EXPECT_TRUE(wantedPackages(hosts.project, hosts.project.hosts.back(), hosts.facts["lb1"])->contains("prometheus"));
}

TEST(MonitoringPackages, an_existing_account_and_data_directory_are_respected)
{
    Simulation hosts(scrapedProject());
    hosts.facts["pg1"].files["/var/lib/prometheus"] = directoryOf("metrics", "metrics", 0700, false);
    EXPECT_THAT(commandsIn(hosts.plan(), "pg1/packages"), HasSubstr("present owner of /var/lib/prometheus"));
    putFile(hosts.facts["pg1"], "/etc/passwd", "root:x:0:0::/root:/bin/sh\nprometheus:x:1001:1001::/:/bin/false\n");
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("to be a system account, but that user has UID 1001"));

    Simulation rocky(scrapedProject(), Release::Rocky9);
    rocky.facts["pg1"].files["/var/lib/prometheus"] = directoryOf("metrics", "metrics", 0700, false);
    EXPECT_THAT(refusalsOf(rocky), HasSubstr("would take /var/lib/prometheus away from user metrics"));
}

TEST(MonitoringPackages, a_missing_package_is_refused_with_the_remedy)
{
    Simulation hosts = monitoredHosts();
    hosts.facts["lb1"].candidates = {{"prometheus-node-exporter", "1.9"}, {"prometheus", "2.53"}};
    EXPECT_EQ(refusalsOf(hosts), "") << "a list is missing";
    hosts.facts["lb1"].hasAllPackageLists = true;
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("on lb1: package prometheus-alertmanager is not available: refresh"));
    hosts.project.packages.folder = "/srv/debs";
    EXPECT_THAT(refusalsOf(hosts), HasSubstr("package prometheus is not available: add the package and its "
                                             "dependencies to /srv/debs"));

    Simulation rocky = monitoredHosts(Release::Rocky9);
    EXPECT_EQ(refusalsOf(rocky), "");
    rocky.facts["lb1"].os.versionId = "10.0";
    EXPECT_THAT(refusalsOf(rocky), HasSubstr("cannot install Prometheus on lb1: no package is known"));
}

TEST(MonitoringPackages, an_update_restarts_the_own_instance_and_skips_a_package_that_the_host_uses)
{
    Simulation hosts = scrapedCluster();
    listMembers(hosts.facts, {"pg1", "pg2", "pg3"});
    for (HostFacts &host : hosts.facts)
        host.candidates = {{"prometheus-node-exporter", "2.0"}, {"nftables", "2.0"}};
    hosts.facts["pg2"].units["prometheus-node-exporter.service"].active = "active";
    const Plan plan = planUpdate(hosts.project, hosts.facts, hosts.inputs, false);
    EXPECT_THAT(commandsIn(plan, "pg1/update"), HasSubstr("-- prometheus-node-exporter=2.0\n"));
    ASSERT_NE(plan.find("pg1/update"), nullptr);
    EXPECT_EQ(plan.find("pg1/update")->restarts(), QStringList{"node_exporter_prod.service"});
    EXPECT_EQ(plan.find("pg2/update"), nullptr);
}

TEST(MonitoringRemoval, decommissioning_stops_alerting_first_and_removes_all_files)
{
    Simulation hosts = scrapedCluster();
    listMembers(hosts.facts, {"pg1", "pg2", "pg3"});
    putFile(hosts.facts["lb1"], "/etc/systemd/system/prometheus_prod.service", "# Written by Howdah.\n");
    const Plan plan = planWorkflow(DecommissionWorkflow(true), {hosts.project, hosts.inputs, hosts.facts, {}, {}}).plan;
    EXPECT_THAT(commandsIn(plan, "lb1/stop-clients"), HasSubstr("alertmanager_prod.service"));
    EXPECT_THAT(commandsIn(plan, "lb1/decommission"), HasSubstr("/etc/monitoring_prod"));
    const std::string member = commandsIn(plan, "pg1/decommission");
    EXPECT_THAT(member, HasSubstr(guardFile));
    EXPECT_LT(member.find("etcd.service"), member.find("nft delete table inet howdah_metrics_prod"));
}

TEST(MonitoringRemoval, an_etcd_that_keeps_running_loses_only_its_metrics_port)
{
    const Simulation hosts = scrapedCluster();
    PlanBuilder builder;
    const std::optional<PlanContext> context = learnContext(hosts.project, hosts.facts, hosts.inputs, builder);
    if (!context)
        FAIL() << "the hosts are not known";
    StepBuilder step("pg1/close", context->factsOf(hosts.project.hosts.front()), "Close");
    closeEtcdMetricsPort(*context, hosts.project.hosts.front(), step);
    builder.add(std::move(step));
    const Plan plan = builder.finish(Redactor());
    EXPECT_THAT(commandsIn(plan, "pg1/close"), HasSubstr("systemctl try-restart etcd.service"));
    EXPECT_EQ(plan.steps.at(0).changes.at(0).diffs.at(0).after.toStdString(),
              fileOn(converged(plainProject()), "pg1", "/etc/default/etcd"));
}

TEST(MonitoringRemoval, a_removed_host_leaves_the_list_of_monitor_hosts)
{
    Project project = monitoredHosts().project;
    project.monitoring.hosts = {"lb1", "pg3"};
    RemovalOrder order;
    order.host = "lb1";
    const Result<Project> after = projectAfter(project, order);
    ASSERT_TRUE(after) << after.error().what.toStdString();
    EXPECT_EQ(after->monitoring.hosts, QStringList{"pg3"});
}

} // namespace
} // namespace howdah::test::metrics_test
