#include "core/base/task_table.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/site/peer_site.h"
#include "core/tools/host_script.h"
#include "core/workflow/site/site_workflows.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

bool hasDataOfPrimary(const HostFacts &host)
{
    return std::ranges::any_of(host.control, [](const ControlData &data) { return !data.state.contains(u"recovery"); });
}

std::optional<Error> refusalToRejoin(const SiteView &own, const SiteView &primary, const Snapshot &snapshot)
{
    for (const Host &host : own.project.hosts) {
        if (snapshot.failures.contains(host.name))
            return snapshot.failures.value(host.name);
    }
    const bool isSuperseded = own.site.role == SiteRole::Standby
                              || (own.site.role == SiteRole::Primary
                                      ? own.site.generation < primary.site.generation
                                      : primary.site.isAlone || std::ranges::none_of(own.facts, hasDataOfPrimary));
    if (primary.site.role == SiteRole::Standby || (primary.site.role == SiteRole::Primary && !isSuperseded))
        return refusal("site-role",
                       WorkflowText::tr("%1 cannot become the standby of %2, which is not the current primary site")
                           .arg(own.project.cluster, primary.project.cluster),
                       advise(WorkflowText::tr("Check both with %1, and rebuild the site that is not the primary."),
                              {taskCommand(TaskId::Status)}));
    if (!primary.hasLeader())
        return primary.noLeader();
    const bool hasKeys = std::ranges::any_of(own.facts, [](const HostFacts &host) { return !host.control.isEmpty(); });
    if (hasKeys && own.status.etcd.spare() < 0)
        return refusal("etcd-quorum", WorkflowText::tr("etcd of %1 has no quorum").arg(own.project.cluster),
                       advise(WorkflowText::tr("Start it with %1."), {taskCommand(TaskId::Recover)}));
    return std::nullopt;
}

Command setSiteDataAside(const Project &project, const QString &data, const QString &mode)
{
    return Command::script(hostScript("set_site_data_aside.sh"), {data, project.cluster, project.patroniUnit(), mode})
        .within(std::chrono::hours(1))
        .shownAs(mode == u"check" ? QStringLiteral("du %1; df %1").arg(data)
                                  : QStringLiteral("systemctl disable --now %1; %2")
                                        .arg(project.patroniUnit(),
                                             mode == u"keep" ? QStringLiteral("mv %1 %1.before-copy-<time>").arg(data)
                                                             : QStringLiteral("rm -r ") + data));
}

} // namespace

WorkflowInfo SiteRejoinWorkflow::info(const Project &project) const
{
    return {QStringLiteral("site-rejoin"), QStringLiteral("rebuilds site %1").arg(project.cluster)};
}

Plan SiteRejoinWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const SiteView own(project, snapshot.facts);
    const SiteView primary(peer_, snapshot.facts);
    std::optional<Error> refused = refusalWithoutPeer(project);
    refused = refused ? refused : refusalToRejoin(own, primary, snapshot);
    if (refused)
        return {{}, {*refused}};
    Plan plan;
    const QJsonObject leader = own.facts.value(own.status.leader).patroni.value_or(QJsonObject());
    if (hasPeerSite(peer_) && !primary.site.isAlone && leader[u"replication_state"].toString() == u"streaming")
        return plan;

    QStringList members = own.reachableMembers();
    members.removeIf(
        [&](const QString &member) { return own.facts[member].unit(project.patroniUnit()).load == u"not-found"; });
    if (members.removeOne(own.status.leader)) // last, so that no other member is promoted
        members << own.status.leader;
    const auto dataOf = [&](const QString &member) {
        const QString &parent = project.postgres.dataParent;
        return own.facts[member].control.keys().value(0, ClusterPaths(project.cluster).dataDirectory(parent));
    };
    for (const QString &member : overwrites_ ? QStringList() : members)
        addSiteStep(plan, member, "space", WorkflowText::tr("Check the disk space"),
                    {setSiteDataAside(project, dataOf(member), QStringLiteral("check"))});
    for (const QString &member : std::as_const(members)) {
        Step &step =
            addSiteStep(plan, member, "set-aside",
                        overwrites_ ? WorkflowText::tr("Stop %1, and delete its data").arg(member)
                                    : WorkflowText::tr("Stop %1, and rename its data").arg(member),
                        {setSiteDataAside(project, dataOf(member), QLatin1String(overwrites_ ? "discard" : "keep"))});
        if (overwrites_ && !own.facts[member].control.isEmpty())
            step.changes.front().losses = {
                {WorkflowText::tr("the data on %1, including any transaction that %2 does not have")
                     .arg(member, peer_.cluster)}};
    }
    for (const QString &member : std::as_const(members)) // it remembers the old timelines
        addSiteStep(plan, member, "member-check", WorkflowText::tr("Restart the member check"),
                    {Command::program({QStringLiteral("systemctl"), QStringLiteral("try-restart"),
                                       MemberCheckNames{project.cluster}.unit()})});
    if (!members.isEmpty())
        addSiteStep(plan, members.first(), "forget", WorkflowText::tr("Remove the cluster's keys from etcd"),
                    {siteControl(project, {QStringLiteral("forget")})});
    addPoolerRestarts(plan, own);
    if (primary.site.isAlone)
        addSiteStep(plan, primary.status.leader, "admit", WorkflowText::tr("Allow %1 to follow").arg(project.cluster),
                    {siteControl(peer_, {QStringLiteral("admit-peer")})});
    return plan;
}

OperationForecast SiteRejoinWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const QString &cluster = snapshot.project.cluster;
    OperationForecast seen{WorkflowText::tr("Rebuild %1 as the standby site of %2").arg(cluster, peer_.cluster),
                           {},
                           overwrites_ ? 3 : 2,
                           {cluster, plan.losses()}};
    if (!plan.blocked.empty())
        seen.refused = plan.blocked.front();
    if (plan.steps.empty())
        return seen;
    seen.downtime = WorkflowText::tr("%1 serves no reads until all data is copied; %2 is not interrupted")
                        .arg(cluster, peer_.cluster);
    if (!overwrites_)
        seen.effects << advise(WorkflowText::tr("Every member keeps its present data. Open it with %1 to find "
                                                "transactions that the primary site lacks."),
                               {taskCommand(TaskId::Copies)});
    seen.effects << WorkflowText::tr(
                        "The site gets a new path in each of its repositories. Its old backups stay in %1, "
                        "and no longer expire.")
                        .arg(snapshot.project.backup.path)
                 << WorkflowText::tr("Both sites are deployed afterwards.");
    return seen;
}

Outcome SiteRejoinWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                   const std::stop_token &)
{
    return {failureOf(report), (prepared.plan.isEmpty() ? WorkflowText::tr("site %1 already follows %2")
                                                        : WorkflowText::tr("site %1 is ready to be copied from %2"))
                                   .arg(prepared.project.cluster, peer_.cluster)};
}

Project withNewRepositoryPaths(Project project, const QDateTime &now)
{
    static const QRegularExpression earlier(QStringLiteral(R"((/rebuilt-\d{8}-\d{6})?/*\z)"));
    for (RepositorySettings *repository :
         {static_cast<RepositorySettings *>(&project.backup), &project.backup.second}) {
        if (repository->type != RepositoryType::None)
            repository->path.remove(earlier).append(now.toUTC().toString(QStringLiteral("'/rebuilt-'yyyyMMdd-HHmmss")));
    }
    project.backup.startFromBackup = false;
    project.backup.startFrom = {};
    project.backup.source = {};
    project.postgres.adopted = project.postgres.adopted || project.hasAdoptedHost();
    for (Host &host : project.hosts)
        host.adopt.clear();
    return project;
}

} // namespace howdah
