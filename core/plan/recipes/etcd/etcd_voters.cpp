#include "core/plan/recipes/etcd/etcd_voters.h"

#include "core/facts/host/fstab.h"
#include "core/plan/etcd_member_commands.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/project/file/file_marks.h"
#include "core/project/layout/disk_layout.h"
#include "core/resource/act.h"
#include "core/resource/service.h"

#include <algorithm>
#include <functional>

namespace howdah {

namespace {

QString nameOf(const QJsonValue &member)
{
    return member[QLatin1String("name")].toString();
}

QString urlOf(const QJsonValue &member)
{
    return member[QLatin1String("peerURLs")][0].toString();
}

bool isLearner(const QJsonValue &member)
{
    return member[QLatin1String("isLearner")].toBool();
}

/// A member that is listed by address alone has not started yet: its name is empty.
bool isOf(const PlanContext &context, const QJsonValue &member, const Host &host)
{
    return nameOf(member) == host.name || urlOf(member) == etcdPeerUrl(context.project, host);
}

/// "10.1.0.11:2380"
QString placeOf(const QString &url)
{
    return url.section(QLatin1String("//"), -1);
}

/// Where the list has the host, if the project has it elsewhere; else "". Such a one leaves and joins anew, through one that stays.
QString formerPlace(const PlanContext &context, const QJsonArray &list, const Host &host)
{
    for (const QJsonValue member : list) {
        if (nameOf(member) == host.name && placeOf(urlOf(member)) != placeOf(etcdPeerUrl(context.project, host)))
            return placeOf(urlOf(member));
    }
    return {};
}

bool hasLog(const PlanContext &context, const Host &host)
{
    const QString data = context.paths.etcdData(etcdDataParent(context.project));
    return context.factsOf(host).file(data + QLatin1String(ClusterPaths::etcdLog)).kind == FileKind::Directory;
}

/// A member tells its address for clients when it has come.
bool hasCome(const QJsonValue &member)
{
    return !member[QLatin1String("clientURLs")].toArray().isEmpty();
}

/// Who founds an etcd is listed before it starts, and comes by itself: as long as the list is the one that it was given.
bool awaitsFounders(const PlanContext &context, const QJsonArray &list)
{
    const std::vector<const Host *> wanted = context.project.withRole(Role::Etcd);
    return list.size() == static_cast<qsizetype>(wanted.size())
           && std::all_of(wanted.begin(), wanted.end(), [&](const Host *host) {
                  return std::any_of(list.begin(), list.end(), [&](const QJsonValue &member) {
                      return urlOf(member) == etcdPeerUrl(context.project, *host) && !isLearner(member);
                  });
              });
}

/// Did the host begin with the members that are listed? Else its log is of an etcd that never came to be.
bool beganWith(const PlanContext &context, const Host &host, const QJsonArray &list)
{
    const QStringList members = etcdSetting(context, host, "ETCD_INITIAL_CLUSTER").split(QLatin1Char(','));
    return members.size() == list.size() && std::all_of(list.begin(), list.end(), [&](const QJsonValue &member) {
               return std::any_of(members.begin(), members.end(), [&](const QString &entry) {
                   return entry.section(QLatin1Char('='), 1) == urlOf(member);
               });
           });
}

qsizetype votesOf(const QJsonArray &list, const std::function<bool(const QJsonValue &)> &counts)
{
    return std::count_if(list.begin(), list.end(),
                         [&](const QJsonValue &member) { return !isLearner(member) && counts(member); });
}

/// The initial cluster that the host is given: whoever is a member when it comes.
QString membersWith(const PlanContext &context, const EtcdVoters &voters, const Host &host)
{
    QStringList members;
    for (const QJsonValue member : voters.running) {
        if (!voters.leaving.contains(urlOf(member)))
            members << nameOf(member) + QLatin1Char('=') + urlOf(member);
    }
    for (const Host *joining : voters.joining) {
        members << joining->name + QLatin1Char('=') + etcdPeerUrl(context.project, *joining);
        if (joining == &host)
            break;
    }
    return members.join(QLatin1Char(','));
}

QString namesOf(const std::vector<const Host *> &hosts)
{
    QStringList names;
    for (const Host *host : hosts)
        names << host->name;
    return names.join(QStringLiteral(", "));
}

void planList(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan)
{
    StepBuilder step(stepId(*voters.server, "etcd-members"), context.factsOf(*voters.server),
                     PlanText::tr("Remove etcd members"));
    // No voter reboots any more then. Whoever comes can come at once, and is let in: fewer voters than before are there for seconds only.
    for (const Host *host : context.project.withRole(Role::Etcd))
        step.needs(QStringList{stepId(*host, "packages"), stepId(*host, "firewall")} + versionSteps(context));
    if (!voters.leaving.isEmpty())
        step.add(
            Act::always(PlanText::tr("Remove %1 from the etcd cluster").arg(voters.leaving.join(QStringLiteral(", "))),
                        {removeEtcdMembers(context.project, voters.leaving)}));
    plan.add(std::move(step));
}

void planPromotion(const PlanContext &context, const EtcdVoters &voters, const Host &host, PlanBuilder &plan)
{
    StepBuilder step(promotingStep(voters, host), context.factsOf(*voters.server),
                     PlanText::tr("Promote the new etcd member"));
    step.needs(stepId(host, "etcd"));
    step.add(
        Act::always(PlanText::tr("Promote etcd learner %1 to a voting member when it has caught up").arg(host.name),
                    {promoteEtcdLearner(context.project, host)}));
    plan.add(std::move(step));
}

/// etcd takes one at a time: each gets its vote before the next is listed.
void planComing(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan)
{
    QStringList before{stepId(*voters.server, "etcd-members")};
    for (const Host *host : voters.learners) {
        planPromotion(context, voters, *host, plan);
        before << promotingStep(voters, *host);
    }
    for (const Host *host : voters.joining) {
        StepBuilder add(addingStep(voters, *host), context.factsOf(*voters.server), PlanText::tr("Add an etcd member"));
        add.needs(before);
        add.add(Act::always(PlanText::tr("Add %1 to etcd as a learner (non-voting member)").arg(host->name),
                            {addEtcdLearner(context.project, *host)}));
        plan.add(std::move(add));
        planPromotion(context, voters, *host, plan);
        before = QStringList{promotingStep(voters, *host)};
    }
}

void planRetired(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        if (host.has(Role::Etcd) || !isOurEtcd(context, host))
            continue;
        StepBuilder step(stepId(host, "etcd-stop"), context.factsOf(host), PlanText::tr("Stop etcd"));
        step.needs(stepId(*voters.server, "etcd-members"));
        step.add(StoppedService{context.platformOf(host).etcdUnit,
                                PlanText::tr("this host has no etcd role in the project")});
        plan.add(std::move(step));
    }
}

/// The list as a voter has it that serves, and the first of those that stays where it is.
EtcdVoters listedVoters(const PlanContext &context)
{
    EtcdVoters voters;
    for (const Host *host : context.project.withRole(Role::Etcd)) {
        const HostFacts &facts = context.factsOf(*host);
        if (!isOurEtcd(context, *host) || !facts.hasQuorum() || !facts.etcdMembers || facts.etcdMembers->isEmpty())
            continue;
        const QJsonArray &list = *facts.etcdMembers;
        const auto votes = [&](const QJsonValue &member) { return nameOf(member) == host->name && !isLearner(member); };
        if (!std::any_of(list.begin(), list.end(), votes))
            continue;
        voters.running = list;
        if (formerPlace(context, list, *host).isEmpty()) {
            voters.server = host;
            break;
        }
    }
    return voters;
}

/// For when the others could not keep the quorum meanwhile. False = no voter has another address.
bool refuseToMove(const PlanContext &context, const EtcdVoters &voters, qsizetype spare, PlanBuilder &plan)
{
    const QString hint =
        spare > 0 ? PlanText::tr("a majority of etcd members must keep their addresses: revert the addresses and "
                                 "etcd.peer_port, then change and deploy one host at a time")
                  : PlanText::tr("changing an etcd member's address requires at least three members: revert the "
                                 "address and etcd.peer_port, assign the etcd role to three hosts and deploy; then "
                                 "change the address and deploy again");
    bool refused = false;
    for (const Host *host : context.project.withRole(Role::Etcd)) {
        const QString known = formerPlace(context, voters.running, *host);
        if (known.isEmpty())
            continue;
        plan.refuse(refusal("unsupported-change",
                            PlanText::tr("the other etcd members reach %1 at %2, but the project specifies %3")
                                .arg(host->name, known, placeOf(etcdPeerUrl(context.project, *host))),
                            hint));
        refused = true;
    }
    return refused;
}

} // namespace

bool runsEtcd(const PlanContext &context, const Host &host)
{
    return context.factsOf(host).unit(context.platformOf(host).etcdUnit).active == QLatin1String("active");
}

bool isOurEtcd(const PlanContext &context, const Host &host)
{
    const FileFact &file = context.factsOf(host).file(context.platformOf(host).etcdEnvironmentFile);
    return file.content && file.content->reveal().contains(etcdMark(context.project.cluster));
}

QString etcdSetting(const PlanContext &context, const Host &host, const QByteArray &key)
{
    const FileFact &file = context.factsOf(host).file(context.platformOf(host).etcdEnvironmentFile);
    const QByteArray text = file.content ? file.content->reveal() : QByteArray();
    const qsizetype start = text.indexOf('\n' + key + '=');
    return start < 0 ? QString() : QString::fromUtf8(text.mid(start + key.size() + 2).split('\n').first());
}

bool EtcdVoters::isJoining(const Host &host) const
{
    return std::find(joining.begin(), joining.end(), &host) != joining.end();
}

bool EtcdVoters::isToBePromoted(const Host &host) const
{
    return isJoining(host) || std::find(learners.begin(), learners.end(), &host) != learners.end();
}

EtcdVoters etcdVoters(const PlanContext &context)
{
    EtcdVoters voters = listedVoters(context);
    const std::vector<const Host *> wanted = context.project.withRole(Role::Etcd);
    if (voters.server == nullptr)
        return voters;

    const QJsonArray &list = voters.running;
    for (const Host *host : wanted) {
        const auto member = std::find_if(list.begin(), list.end(),
                                         [&](const QJsonValue &found) { return isOf(context, found, *host); });
        const bool hasData =
            runsEtcd(context, *host) || hasLog(context, *host) || context.outOfService.contains(host->name);
        // Of a host that is not listed, or was listed anew, the data are of an earlier time.
        const bool isKnown = member != list.end() && (hasCome(*member) || !isLearner(*member));
        const bool comesByItself =
            isKnown
            && (hasCome(*member) ? hasData
                                 : (hasData ? beganWith(context, *host, list) : awaitsFounders(context, list)));
        if (!comesByItself || !formerPlace(context, list, *host).isEmpty())
            voters.joining.push_back(host);
        else if (isLearner(*member))
            voters.learners.push_back(host);
    }
    for (const QJsonValue member : list) {
        const auto isIt = [&](const Host *host) { return isOf(context, member, *host); };
        const auto host = std::find_if(wanted.begin(), wanted.end(), isIt);
        if (host == wanted.end() || voters.isJoining(**host))
            voters.leaving << urlOf(member);
    }
    return voters;
}

void refuseUnsafeVoters(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan)
{
    for (const Host *host : voters.joining) {
        const QString data = context.paths.etcdData(etcdDataParent(context.project));
        if (const QString target = unmountedFstabEntry(data, context.factsOf(*host)); !target.isEmpty())
            plan.refuse(refusal(
                "disk-not-mounted",
                PlanText::tr(
                    "%1 would rejoin etcd as a new member, but %2, where its etcd data is stored, is not mounted")
                    .arg(host->name, target),
                PlanText::tr("mount the file system, which may still contain the data, or remove it from /etc/fstab")));
    }
    for (const Host *host : voters.joining) {
        if (context.factsOf(*host).hasQuorum() && formerPlace(context, voters.running, *host).isEmpty())
            plan.refuse(refusal("etcd-membership",
                                PlanText::tr("etcd on %1 is running, but is not a member of the etcd cluster on %2")
                                    .arg(host->name, voters.server->name),
                                PlanText::tr("find out which etcd cluster Patroni uses, and stop the other one")));
    }
    const qsizetype votes = votesOf(voters.running, [](const QJsonValue &) { return true; });
    const qsizetype leaving =
        votesOf(voters.running, [&](const QJsonValue &member) { return voters.leaving.contains(urlOf(member)); });
    const qsizetype spare = (votes - 1) / 2;
    if ((voters.server == nullptr || leaving > spare) && refuseToMove(context, voters, spare, plan))
        return;
    if (!voters.joining.empty() && leaving > spare)
        plan.refuse(refusal(
            "etcd-quorum",
            PlanText::tr(
                "%1 of %2 etcd members would be replaced at once, but etcd can lose only %3 without losing quorum")
                .arg(leaving)
                .arg(votes)
                .arg(spare),
            PlanText::tr("replace fewer members at a time (this deployment would add %1): give the etcd role back to "
                         "some of the old hosts, deploy, then replace the rest")
                .arg(namesOf(voters.joining))));
}

void planEtcdVoters(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan)
{
    if (voters.server == nullptr)
        return;
    planList(context, voters, plan);
    planComing(context, voters, plan);
    planRetired(context, voters, plan);
}

QString addingStep(const EtcdVoters &voters, const Host &joining)
{
    return stepId(*voters.server, "etcd-add-") + joining.name;
}

QString promotingStep(const EtcdVoters &voters, const Host &joining)
{
    return stepId(*voters.server, "etcd-promote-") + joining.name;
}

void joinEtcd(const PlanContext &context, const EtcdVoters &voters, const Host &host, StepBuilder &step)
{
    const QString data = context.paths.etcdData(etcdDataParent(context.project));
    // etcd lets nobody come back with the data of a member that was taken off the list.
    step.add(Act::always(PlanText::tr("Join the running etcd cluster"),
                         {putOldEtcdMemberAside(context.project, data),
                          joinRunningEtcd(context.project, membersWith(context, voters, host))}));
}

} // namespace howdah
