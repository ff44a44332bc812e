#include "core/recovery/found_text.h"

#include "core/cluster/operation/operation_parts.h"

namespace howdah {

namespace {

QString dataText(const MemberFound &member)
{
    if (!member.unmounted.isEmpty())
        return Words::tr("%1 is not mounted, so its data are unknown").arg(member.unmounted);
    switch (member.data) {
    case DataFound::Unknown: break;
    case DataFound::Absent: return Words::tr("no data directory %1; is its disk mounted?").arg(member.dataDirectory);
    case DataFound::Empty: return Words::tr("%1 is empty").arg(member.dataDirectory);
    case DataFound::Unreadable: return Words::tr("%1 cannot be read as a cluster's data").arg(member.dataDirectory);
    case DataFound::Renamed:
        if (!member.position)
            return Words::tr("%1 cannot be read as a cluster's data").arg(member.renamedTo);
        [[fallthrough]];
    case DataFound::Cluster: {
        QString line = member.data == DataFound::Renamed
                           ? Words::tr("a restore has renamed its data to %1, ").arg(member.renamedTo)
                       : member.recovering ? Words::tr("restored, and not opened yet, ")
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
        return Words::tr("leads");
    if (!member.portTaker.isEmpty())
        return (member.patroniRuns ? Words::tr("Patroni runs, and PostgreSQL cannot start: %1 has its port")
                                   : Words::tr("off, and could not start: %1 has its port"))
            .arg(member.portTaker);
    if (member.patroniRuns)
        return member.postgresRuns ? Words::tr("Patroni and PostgreSQL run")
                                   : Words::tr("Patroni runs, PostgreSQL does not");
    if (member.postgresRuns)
        return Words::tr("PostgreSQL runs, Patroni does not");
    if (!member.hasUnit)
        return Words::tr("off, and without a unit of this cluster");
    return member.patroniEnabled ? Words::tr("off") : Words::tr("off, and does not start with its host");
}

} // namespace

QString describe(const MemberFound &member)
{
    if (!member.answered())
        return Words::tr("%1: unknown: %2").arg(member.name, member.silence);
    return QStringLiteral("%1: %2; %3").arg(member.name, servicesText(member), dataText(member));
}

QString describe(const VoterFound &voter)
{
    if (!voter.answered())
        return Words::tr("etcd on %1: unknown: %2").arg(voter.host, voter.silence);
    const QString runs = voter.healthy                           ? Words::tr("serves")
                         : voter.runs                            ? Words::tr("runs without a quorum")
                         : voter.unit == QLatin1String("failed") ? Words::tr("has failed")
                                                                 : Words::tr("off");
    QString line = Words::tr("etcd on %1: %2, %3")
                       .arg(voter.host, runs,
                            voter.hasData ? Words::tr("has its data")
                            : !voter.unmounted.isEmpty()
                                ? Words::tr("%1 is not mounted, so its data are unknown").arg(voter.unmounted)
                                : Words::tr("its data are gone"));
    if (voter.hasData && (voter.index > 0 || voter.revision > 0))
        line += Words::tr(" (term %1, index %2%3)")
                    .arg(voter.term)
                    .arg(voter.index)
                    .arg(voter.revision > 0 ? Words::tr(", revision %1").arg(voter.revision) : QString());
    return line;
}

} // namespace howdah
