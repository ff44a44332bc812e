#include "core/plan/recipes/patroni/await_member.h"

#include "core/plan/plan_text.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr QLatin1String recovered("recovered");

QString pathOf(MemberStart start)
{
    switch (start) {
    case MemberStart::Bootstrap: return QStringLiteral("/primary");
    case MemberStart::Replica: return QStringLiteral("/replica");
    case MemberStart::Rejoin:
    case MemberStart::Election: break;
    }
    return QStringLiteral("/health");
}

QString goalOf(MemberStart start)
{
    if (start == MemberStart::Bootstrap)
        return PlanText::tr("poll Patroni's REST API until this member is the leader or has failed");
    if (start == MemberStart::Election)
        return PlanText::tr("poll Patroni's REST API until this member is running and the cluster has a leader, or the "
                            "member has failed");
    return PlanText::tr("poll Patroni's REST API until this member is running or has failed");
}

QString newBeginning(MemberStart start, const QString &anew)
{
    if (start == MemberStart::Bootstrap)
        return PlanText::tr("if %1 is left over from an interrupted initdb and the cluster never had a leader, retry "
                            "once: stop Patroni, remove that attempt's keys from etcd (patronictl remove), mv %1 "
                            "%1.interrupted-<time>, start Patroni");
    if (anew == recovered)
        return PlanText::tr("if %1 is left over from an interrupted base backup and Patroni ran crash recovery on it "
                            "as a former leader, retry once: stop Patroni, mv %1 %1.interrupted-<time>, start Patroni");
    return PlanText::tr("if %1 is left over from an interrupted base backup, retry once: stop Patroni, mv %1 "
                        "%1.interrupted-<time>, start Patroni");
}

QString shown(const QString &data, MemberStart start, const QString &anew)
{
    QStringList parts{goalOf(start)};
    if (start == MemberStart::Rejoin || start == MemberStart::Election)
        parts << PlanText::tr("during startup, periodically generate WAL on the leader (SELECT txid_current()), which "
                              "a member may need after pg_rewind");
    if (!anew.isEmpty())
        parts << newBeginning(start, anew).arg(data);
    return parts.join(QStringLiteral("; "));
}

/// `more`: the arguments of the script from BIN on.
Command awaitMemberCommand(const Project &project, const QString &path, const QString &data, QStringList more,
                           const QString &address = {})
{
    const QStringList words{QStringLiteral("bash"),
                            QStringLiteral("-u"),
                            QStringLiteral("-c"),
                            hostScript("await_member.sh"),
                            QStringLiteral("howdah"),
                            project.patroniUnit(),
                            QString::number(project.patroni.restPort),
                            path,
                            project.security.tls ? tlsAuthorityFile(project.cluster) : QString(),
                            data,
                            project.cluster};
    more << QString::number(project.thresholds.stallSeconds);
    if (!address.isEmpty())
        more << address;
    return Command::program(words + more).within(noTimeLimit);
}

} // namespace

Command awaitReplica(const Project &project, const QString &address, const QString &data)
{
    // A Patroni that Howdah did not configure may not listen on the loopback address.
    return awaitMemberCommand(project, pathOf(MemberStart::Rejoin), data, {QString(), QString(), QString()},
                              project.isForeign() ? address : QString())
        .shownAs(goalOf(MemberStart::Replica));
}

// What an interrupted initdb or base backup left is moved aside once, and never while a program uses it. On the member that creates the cluster,
// only if Patroni reports that there never was a leader, and there is no later WAL, no user table and no unfinished restore. On any other member,
// only if its control data cannot be read and there is a leader to copy from.
Command awaitMember(const PlanContext &context, const Host &host, MemberStart start, bool mayBeginAnew)
{
    const Project &project = context.project;
    const QString data = context.dataDirectory(host);
    const FileFact &directory = context.factsOf(host).file(data);
    const bool rejoinsWithData = (start == MemberStart::Rejoin || start == MemberStart::Election)
                                 && directory.kind == FileKind::Directory && !directory.empty;
    const QString anew = !mayBeginAnew                     ? (rejoinsWithData ? QString(recovered) : QString())
                         : start == MemberStart::Bootstrap ? QStringLiteral("bootstrap")
                                                           : QStringLiteral("copy");
    const bool copiesSite = start == MemberStart::Bootstrap && hasPeerSite(project);
    return awaitMemberCommand(
               project, copiesSite ? QStringLiteral("/standby-leader") : pathOf(start), data,
               {context.platformOf(host).binDir, anew, start == MemberStart::Election ? host.name : QString()})
        .within(start == MemberStart::Bootstrap && !copiesSite ? 300s : noTimeLimit)
        .shownAs(shown(data, start, anew));
}

} // namespace howdah
