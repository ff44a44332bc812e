#include "core/workflow/restore/recover/found_text.h"

#include "core/cluster/operation/operation_parts.h"

namespace howdah {

namespace {

QString dataText(const MemberFound &member)
{
    if (!member.unmounted.isEmpty())
        return Words::tr("%1 is not mounted, so the state of its data is unknown").arg(member.unmounted);
    switch (member.data) {
    case DataFound::Unknown: break;
    case DataFound::Absent:
        return Words::tr("data directory %1 does not exist; check that its disk is mounted").arg(member.dataDirectory);
    case DataFound::Empty: return Words::tr("%1 is empty").arg(member.dataDirectory);
    case DataFound::Unreadable:
        return Words::tr("%1 is not a readable PostgreSQL data directory").arg(member.dataDirectory);
    case DataFound::Renamed:
        if (!member.position)
            return Words::tr("%1 is not a readable PostgreSQL data directory").arg(member.renamedTo);
        [[fallthrough]];
    case DataFound::Cluster: {
        QString line = member.data == DataFound::Renamed
                           ? Words::tr("data directory renamed to %1 by a restore, ").arg(member.renamedTo)
                       : member.recovering ? Words::tr("restored but not started yet, ")
                                           : QString();
        line += QStringLiteral("\"%1\"").arg(member.state);
        if (member.position)
            line += QStringLiteral(", %1%2").arg(
                member.isExact || member.postgresRuns ? QString() : Words::tr("at least "), text(*member.position));
        line += Words::tr(", system identifier %1").arg(member.systemIdentifier);
        if (!member.lastCheckpoint.isEmpty())
            line += Words::tr(", last checkpoint %1 UTC").arg(member.lastCheckpoint);
        return line;
    }
    }
    return Words::tr("unknown");
}

QString servicesText(const MemberFound &member)
{
    if (member.leads)
        return Words::tr("leader");
    if (!member.portTaker.isEmpty())
        return (member.patroniRuns
                    ? Words::tr("Patroni is running, but PostgreSQL cannot start: its port is in use by %1")
                    : Words::tr("stopped and cannot start: its port is in use by %1"))
            .arg(member.portTaker);
    if (member.patroniRuns)
        return member.postgresRuns ? Words::tr("Patroni and PostgreSQL are running")
                                   : Words::tr("Patroni is running, PostgreSQL is stopped");
    if (member.postgresRuns)
        return Words::tr("PostgreSQL is running, Patroni is stopped");
    if (!member.hasUnit)
        return Words::tr("stopped, with no systemd unit for this cluster");
    return member.patroniEnabled ? Words::tr("stopped") : Words::tr("stopped and not enabled at boot");
}

} // namespace

QString describe(const MemberFound &member)
{
    if (!member.answered())
        return Words::tr("%1: state unknown: %2").arg(member.name, member.silence);
    return QStringLiteral("%1: %2; %3").arg(member.name, servicesText(member), dataText(member));
}

QString describe(const VoterFound &voter)
{
    if (!voter.answered())
        return Words::tr("etcd on %1: state unknown: %2").arg(voter.host, voter.silence);
    const QString runs = voter.healthy                           ? Words::tr("healthy")
                         : voter.runs                            ? Words::tr("running without quorum")
                         : voter.unit == QLatin1String("failed") ? Words::tr("failed")
                                                                 : Words::tr("stopped");
    QString line =
        Words::tr("etcd on %1: %2, %3")
            .arg(voter.host, runs,
                 voter.hasData ? Words::tr("its data is present")
                 : !voter.unmounted.isEmpty()
                     ? Words::tr("%1 is not mounted, so the state of its data is unknown").arg(voter.unmounted)
                     : Words::tr("its data is missing"));
    if (voter.hasData && (voter.index > 0 || voter.revision > 0))
        line += Words::tr(" (term %1, index %2%3)")
                    .arg(voter.term)
                    .arg(voter.index)
                    .arg(voter.revision > 0 ? Words::tr(", revision %1").arg(voter.revision) : QString());
    return line;
}

} // namespace howdah
