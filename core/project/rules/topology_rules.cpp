#include "core/project/rules/rules.h"

#include <algorithm>

namespace howdah::rules {

namespace {

const auto hostsField = QStringLiteral("hosts");

void checkVoters(std::size_t voters, Findings &findings)
{
    if (voters == 0) {
        findings.problem("etcd-voters", hostsField, Text::tr("no host has the etcd role"),
                         Text::tr("Assign the etcd role to three hosts, such as the PostgreSQL hosts."));
    } else if (voters == 1) {
        findings.warning("etcd-voters", hostsField,
                         Text::tr("only one etcd member: if its host fails, the cluster accepts no writes"),
                         Text::tr("Assign the etcd role to three hosts."));
    } else if (voters > 7) {
        findings.problem(
            "etcd-voters", hostsField,
            Text::tr("too many etcd members (%1): every etcd write waits for a majority of them").arg(voters),
            Text::tr("Use 3 or 5 members, and no more than 7."));
    } else if (voters % 2 == 0) {
        // A majority of 2n is n + 1, so 2n voters bear the loss of n - 1: as many as 2n - 1 voters do.
        findings.problem("etcd-voters", hostsField,
                         voters == 2 ? Text::tr("2 etcd members tolerate no failures, the same as 1 member; the second "
                                                "member is only one more point of failure")
                                     : Text::tr("%1 etcd members tolerate the same number of failures (%3) as %2 "
                                                "members; the extra member is only one more point of failure")
                                           .arg(voters)
                                           .arg(voters - 1)
                                           .arg(voters / 2 - 1),
                         voters == 2 ? Text::tr("Assign the etcd role to a third host, such as the HAProxy host.")
                                     : Text::tr("Use %1 or %2 members.").arg(voters - 1).arg(voters + 1));
    }
}

void checkMembers(std::size_t members, Findings &findings)
{
    if (members == 0)
        findings.problem("postgres-members", hostsField, Text::tr("no host has the postgres role"),
                         Text::tr("Assign the postgres role to three hosts."));
    else if (members == 1)
        findings.warning("postgres-members", hostsField,
                         Text::tr("only one PostgreSQL host: there is no replica to fail over to"),
                         Text::tr("Add two more hosts with the postgres role."));
    else if (members == 2)
        findings.warning("postgres-members", hostsField,
                         Text::tr("only two PostgreSQL hosts: one failure leaves no replica"),
                         Text::tr("Add a third host with the postgres role."));
}

} // namespace

namespace {

/// Lines of pg_hba.conf for the local socket let in nobody from elsewhere.
bool letsInByRule(const QStringList &hba)
{
    return std::any_of(hba.begin(), hba.end(),
                       [](const QString &line) { return !line.trimmed().startsWith(QLatin1String("local")); });
}

void checkClients(const Project &project, Findings &findings)
{
    const bool hasBalancer = !project.withRole(Role::Haproxy).empty();
    if (!project.postgres.clientNetworks.isEmpty() || (!hasBalancer && letsInByRule(project.postgres.hba)))
        return;
    findings.warning(
        "no-clients", QStringLiteral("postgres.client_networks"),
        hasBalancer ? Text::tr(
            "no client network is set, so the load balancers reject all clients except the cluster's own hosts")
                    : Text::tr("no client network is set, so only cluster members can connect"),
        Text::tr("List your applications' networks in postgres.client_networks, such as 10.1.0.0/16."));
}

} // namespace

void checkTopology(const Project &project, Findings &findings)
{
    if (project.hosts.empty()) {
        findings.problem("hosts", hostsField, Text::tr("the project has no hosts"),
                         Text::tr("Add three hosts, each with the postgres and etcd roles."));
        return;
    }
    checkMembers(project.withRole(Role::Postgres).size(), findings);
    checkVoters(project.withRole(Role::Etcd).size(), findings);
    checkClients(project, findings);
    if (project.withRole(Role::Haproxy).empty())
        findings.warning("no-haproxy", hostsField,
                         Text::tr("no host has the haproxy role: clients must find the leader themselves"),
                         Text::tr("Assign the haproxy role to a host, or list all hosts in the client connection "
                                  "string with target_session_attrs=read-write."));
}

} // namespace howdah::rules
