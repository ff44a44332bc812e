#include "core/project/monitoring/monitoring.h"
#include "core/project/validation.h"

#include <gtest/gtest.h>

namespace howdah::test::validation_monitoring_test {
namespace {

Host hostWith(const char *name, std::set<Role> roles)
{
    Host host;
    host.name = name;
    host.address = QStringLiteral("%1.example.net").arg(name);
    host.roles = std::move(roles);
    return host;
}

Project monitored()
{
    Project project;
    project.hosts = {hostWith("pg1", {Role::Postgres, Role::Etcd}), hostWith("pg2", {Role::Postgres, Role::Etcd}),
                     hostWith("witness", {Role::Etcd}), hostWith("lb1", {Role::Haproxy})};
    project.monitoring.prometheus = true;
    project.monitoring.heartbeat = true;
    project.monitoring.email = {{"dba@example.net"}, "alerts@example.net", "smtp.example.net", 587, "alerts", true};
    return project;
}

/// "rule field" of every finding about monitoring, after the change.
std::string findingsAfter(const std::function<void(MonitoringSettings &)> &change)
{
    Project project = monitored();
    change(project.monitoring);
    QStringList found;
    for (const Finding &finding : validate(project)) {
        if (finding.field.startsWith(u"monitoring"))
            found << finding.rule + ' ' + finding.field;
    }
    return found.join(", ").toStdString();
}

QStringList monitorNames(const Project &project)
{
    QStringList names;
    for (const Host *host : monitorHosts(project))
        names << host->name;
    return names;
}

TEST(MonitoringRules, AcceptACompleteSetup)
{
    EXPECT_EQ(findingsAfter([](auto &m) { m.scrapers = {"192.0.2.50", "2001:db8::/64"}; }), "");
}

TEST(MonitoringRules, CheckScrapers)
{
    EXPECT_EQ(findingsAfter([](auto &m) {
                  m.scrapers = {"192.0.2.50", "prometheus } accept"};
              }),
              "scraper-address monitoring.scrapers[1]");
    EXPECT_EQ(findingsAfter([](auto &m) { m.scrapers = {"0.0.0.0/0"}; }), "scraper-any monitoring.scrapers[0]");
}

TEST(MonitoringRules, CheckEmail)
{
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.to = {"{{.x}}@example.net"}; }),
              "email-address monitoring.email.to[0]");
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.from.clear(); }), "email-address monitoring.email.from");
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.server = "smtp.example.net:25"; }),
              "smtp-server monitoring.email.server");
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.port = 0; }), "port-range monitoring.email.port");
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.user = "a\nb"; }), "smtp-user monitoring.email.user");
    EXPECT_EQ(findingsAfter([](auto &m) { m.email.tls = false; }), "smtp-tls monitoring.email.tls");
}

TEST(MonitoringRules, ReportAlertsThatReachNobody)
{
    EXPECT_EQ(findingsAfter([](auto &m) { m.email = {}; }), "alert-receiver monitoring.email.to");
    EXPECT_EQ(findingsAfter([](auto &m) {
                  m.email = {};
                  m.pagerDuty = true;
              }),
              "no-warning-receiver monitoring.pagerduty");
    EXPECT_EQ(findingsAfter([](auto &m) { m.heartbeat = false; }), "no-heartbeat monitoring.heartbeat");
    EXPECT_EQ(findingsAfter([](auto &m) { m.prometheus = false; }),
              "alerting-unanswered monitoring.prometheus, alerting-off monitoring.prometheus");
}

TEST(MonitoringRules, CheckHostsAndRetention)
{
    EXPECT_EQ(findingsAfter([](auto &m) { m.hosts = {"lb2"}; }), "monitor-host monitoring.hosts[0]");
    EXPECT_EQ(findingsAfter([](auto &m) { m.retainDays = 0; }), "metrics-retention monitoring.retain_days");
    EXPECT_EQ(findingsAfter([](auto &m) { m.retainMegabytes = 0; }), "metrics-retention monitoring.retain_mb");
}

TEST(MonitoringRules, CheckOnlyThePortsInUse)
{
    EXPECT_EQ(findingsAfter([](auto &m) { m.ports.node = 8008; }), "port-clash monitoring.ports.node");
    EXPECT_EQ(findingsAfter([](auto &m) { m.ports.node = 0; }), "port-range monitoring.ports.node");
    EXPECT_EQ(findingsAfter([](auto &m) { m.ports.prometheus = 8008; }), "");
    EXPECT_EQ(findingsAfter([](auto &m) {
                  m = {};
                  m.isDeclined = true;
                  m.ports.node = 8008;
              }),
              "");
}

TEST(MonitorHosts, AreTheLoadBalancersUnlessNamed)
{
    Project project = monitored();
    EXPECT_EQ(monitorNames(project), QStringList{"lb1"});
    project.hosts.pop_back();
    EXPECT_EQ(monitorNames(project), (QStringList{"witness", "pg1"}));
    project.monitoring.hosts = {"pg2"};
    EXPECT_EQ(monitorNames(project), QStringList{"pg2"});
    project.monitoring.prometheus = false;
    EXPECT_EQ(monitorNames(project), QStringList());
}

} // namespace
} // namespace howdah::test::validation_monitoring_test
