#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/status/member_detail.h"

namespace howdah {

namespace {

/// The server answers with an error of its own, which is not that it is starting or stopping.
bool failsEverySession(const LoginFault &fault)
{
    return (fault.reason.startsWith(QLatin1String("FATAL: ")) || fault.reason.startsWith(QLatin1String("PANIC: ")))
           && !fault.reason.contains(QLatin1String("the database system is"));
}

Alert brokenServer(const QString &member, const LoginFault &fault)
{
    const bool lostMemory = fault.reason.contains(QLatin1String("could not open shared memory segment"));
    return alertOn(
        member, AlertKind::NoConnections, AlertLevel::Problem,
        AlertText::tr("%1 is not accepting new connections: %2.").arg(member, fault.reason),
        lostMemory
            ? AlertText::tr("the server’s files in /dev/shm were removed, for example by systemd-logind (RemoveIPC)")
            : AlertText::tr("Patroni does not detect the failure because it reuses an existing connection"),
        withCommand(lostMemory ? AlertText::tr("Restart PostgreSQL.")
                               : AlertText::tr("Fix the error, and restart PostgreSQL if logins still fail."),
                    taskCommand(TaskId::Restart, "PROJECT %1", member)));
}

/// Why a login came to nothing that PostgreSQL should have answered.
void addLoginFault(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const LoginFault &fault = *member.loginFault;
    const bool leads = member.name == sight.input.status.leader;
    switch (fault.kind) {
    case LoginFault::Kind::Silent:
        if (failsEverySession(fault)) {
            found.push_back(brokenServer(member.name, fault));
            return;
        }
        found.push_back(alertOn(
            member.name, AlertKind::NoConnections, AlertLevel::Problem,
            AlertText::tr("%1 is not accepting new connections: %2.").arg(member.name, fault.reason),
            member.isStalled ? QString()
                             : AlertText::tr("the server is overloaded or hangs; Patroni does not detect that, because "
                                             "it reuses an existing connection"),
            leads ? AlertText::tr("Check the load, memory and disks on %1; if the problem persists, power off the host "
                                  "to trigger a failover.")
                        .arg(member.name)
                  : AlertText::tr("Check the load, memory and disks on %1, and the PostgreSQL log.").arg(member.name)));
        return;
    case LoginFault::Kind::Full:
        found.push_back(alertOn(
            member.name, AlertKind::NoConnections, AlertLevel::Problem,
            AlertText::tr("%1 is not accepting new connections: all connection slots are in use.").arg(member.name),
            fault.reason,
            AlertText::tr("Terminate idle sessions, or stop the application that is opening too many connections.")));
        return;
    case LoginFault::Kind::Barred:
        found.push_back(alertOn(member.name, AlertKind::NoConnections, AlertLevel::Unknown,
                                AlertText::tr("%1: PostgreSQL rejected the login used for health checks: %2.")
                                    .arg(member.name, fault.reason),
                                {},
                                AlertText::tr("Allow the operating system user postgres to log in over the local "
                                              "socket (“local all postgres peer” in pg_hba.conf).")));
        return;
    case LoginFault::Kind::Unseen: break;
    }
    found.push_back(
        alertOn(member.name, AlertKind::NoConnections, AlertLevel::Unknown,
                AlertText::tr("Could not check whether %1 accepts connections: %2.").arg(member.name, fault.reason), {},
                AlertText::tr("Run psql on %1 as the postgres user.").arg(member.name)));
}

void addConnectionsOf(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    if (!member.state.acceptsConnections()) // which has an alert of its own
        return;
    if (member.loginFault)
        addLoginFault(sight, member, found);
    if (!member.sessions || !member.maxSessions
        || *member.sessions < sight.limits.connectionsPercent / 100.0 * *member.maxSessions)
        return;
    const LivePostgres live = hostIn(sight.input.facts, member.name).live.value_or(LivePostgres());
    const QString what = member.isFull()
                             ? AlertText::tr("%1 is not accepting new connections: %2 of %3 connections are in use.")
                             : AlertText::tr("%1: %2 of %3 connections are in use.");
    found.push_back(alertOn(
        member.name, member.isFull() ? AlertKind::NoConnections : AlertKind::ConnectionsUsed,
        member.isFull() ? AlertLevel::Problem : AlertLevel::Warning,
        what.arg(member.name).arg(*member.sessions).arg(live.connections),
        live.reserved > 0 ? AlertText::tr("the last %1 connections are reserved for superusers").arg(live.reserved)
                          : QString(),
        AlertText::tr("Terminate idle sessions, or stop the application that is opening too many connections.")));
}

} // namespace

void addConnections(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members)
        addConnectionsOf(sight, member, found);
}

} // namespace howdah
