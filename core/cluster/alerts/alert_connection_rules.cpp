#include "core/cluster/alerts/alert_rules.h"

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
        AlertText::tr("%1 takes no new connections: %2.").arg(member, fault.reason),
        lostMemory
            ? AlertText::tr("the server’s files in /dev/shm were removed, for example by RemoveIPC of systemd-logind")
            : AlertText::tr("Patroni sees nothing of it, as it keeps its connection"),
        (lostMemory
             ? AlertText::tr("Restart PostgreSQL: howdahctl restart PROJECT %1.")
             : AlertText::tr("Fix the error. If logins still fail, restart PostgreSQL: howdahctl restart PROJECT %1."))
            .arg(member));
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
            AlertText::tr("%1 takes no new connections: %2.").arg(member.name, fault.reason),
            AlertText::tr("Patroni sees nothing of it, as it keeps its connection"),
            leads ? AlertText::tr(
                        "Look at the load, the memory and the disks of %1. If it stays so, switch the host off: "
                        "another member takes over.")
                        .arg(member.name)
                  : AlertText::tr("Look at the load, the memory and the disks of %1, and at PostgreSQL’s log.")
                        .arg(member.name)));
        return;
    case LoginFault::Kind::Full:
        found.push_back(
            alertOn(member.name, AlertKind::NoConnections, AlertLevel::Problem,
                    AlertText::tr("%1 takes no new connections: every one is in use.").arg(member.name), fault.reason,
                    AlertText::tr("End sessions that do nothing, or stop the application that opens so many.")));
        return;
    case LoginFault::Kind::Barred:
        found.push_back(alertOn(
            member.name, AlertKind::NoConnections, AlertLevel::Unknown,
            AlertText::tr("%1: PostgreSQL lets nobody in who could tell how it is: %2.").arg(member.name, fault.reason),
            {},
            AlertText::tr("Let the system’s user postgres log in over the local socket (“local all postgres "
                          "peer” in pg_hba.conf).")));
        return;
    case LoginFault::Kind::Unseen: break;
    }
    found.push_back(
        alertOn(member.name, AlertKind::NoConnections, AlertLevel::Unknown,
                AlertText::tr("Whether %1 takes connections could not be tried: %2.").arg(member.name, fault.reason),
                {}, AlertText::tr("Run psql on %1 as the user postgres.").arg(member.name)));
}

void addConnectionsOf(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    if (!servesIn(member.state)) // which has an alert of its own
        return;
    if (member.loginFault)
        addLoginFault(sight, member, found);
    if (!member.sessions || !member.maxSessions
        || *member.sessions < sight.limits.connectionsWarning * *member.maxSessions)
        return;
    const LivePostgres live = sight.input.facts.value(member.name).live.value_or(LivePostgres());
    const QString what = member.isFull() ? AlertText::tr("%1 takes no new connections: %2 of %3 are in use.")
                                         : AlertText::tr("%1: %2 of %3 connections are in use.");
    found.push_back(
        alertOn(member.name, member.isFull() ? AlertKind::NoConnections : AlertKind::ConnectionsUsed,
                member.isFull() ? AlertLevel::Problem : AlertLevel::Warning,
                what.arg(member.name).arg(*member.sessions).arg(live.connections),
                live.reserved > 0 ? AlertText::tr("the last %1 are for superusers").arg(live.reserved) : QString(),
                AlertText::tr("End sessions that do nothing, or stop the application that opens so many. To raise "
                              "max_connections takes a restart.")));
}

} // namespace

void addConnections(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members)
        addConnectionsOf(sight, member, found);
}

} // namespace howdah
