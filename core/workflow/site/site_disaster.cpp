#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/pooler.h"
#include "core/workflow/site/site_workflows.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

Loss lossOfPromotion(const SiteView &site)
{
    const QString &peer = site.project.peerSite.cluster;
    const QJsonObject leader = site.facts.value(site.status.leader).patroni.value_or(QJsonObject());
    const QDateTime last =
        QDateTime::fromString(leader[u"xlog"][u"replayed_timestamp"].toString().replace(u' ', u'T'), Qt::ISODateWithMs);
    return {last.isValid()
                ? WorkflowText::tr("any transaction that %1 committed after %2, the last one that %3 has replayed")
                      .arg(peer, momentText(last.toUTC()), site.project.cluster)
                : WorkflowText::tr("any transaction of %1 that %2 has not received").arg(peer, site.project.cluster)};
}

QString cannotFence(const Project &project)
{
    return WorkflowText::tr(
               "Howdah cannot fence %1 while it keeps running behind a network partition: it accepts writes "
               "until it can reach %2 again. Power it off, or cut it off from its clients.")
        .arg(project.peerSite.cluster, project.cluster);
}

} // namespace

WorkflowInfo SitePromoteWorkflow::info(const Project &project) const
{
    return {QStringLiteral("site-promote"), QStringLiteral("promotes site %1").arg(project.cluster)};
}

Plan SitePromoteWorkflow::plan(const Snapshot &snapshot) const
{
    if (const std::optional<Error> refused = refusalWithoutPeer(snapshot.project))
        return {{}, {*refused}};
    const SiteView site(snapshot.project, snapshot.facts);
    if (!site.hasLeader())
        return {{}, {site.noLeader()}};
    Plan plan;
    if (site.site.role == SiteRole::Primary) {
        // An interrupted promotion. The generation is its time.
        SiteView unfinished = site;
        unfinished.facts.removeIf([&](const ClusterFacts::iterator &host) {
            return !site.site.isAlone
                   || host->unit(primaryPooler(site.project).unit).activeSince >= site.site.generation;
        });
        addPoolerRestarts(plan, unfinished);
        return plan;
    }
    if (site.site.peerRole == SiteRole::Primary && !site.site.peerLeader.isEmpty())
        return {{},
                {refusal("site-both-primary",
                         WorkflowText::tr("the primary site %1 is running, so both sites would accept writes")
                             .arg(snapshot.project.peerSite.cluster),
                         advise(WorkflowText::tr("Use %1, which loses nothing. If that is impossible, power off the "
                                                 "primary site, or block its traffic, and try again."),
                                {taskCommand(TaskId::SiteSwitch)}))}};
    addPromotion(plan, site, true);
    plan.ownLosses = {lossOfPromotion(site)};
    addPoolerRestarts(plan, site);
    return plan;
}

OperationForecast SitePromoteWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const Project &project = snapshot.project;
    OperationForecast seen{
        WorkflowText::tr("Promote %1 after a disaster").arg(project.cluster), {}, 3, {project.cluster, plan.losses()}};
    if (!plan.blocked.empty())
        seen.refused = plan.blocked.front();
    if (plan.losses().empty())
        return seen;
    seen.effects << WorkflowText::tr("When %1 returns, it is fenced and accepts no writes. It can then rejoin as the "
                                     "standby site, with its own data kept.")
                        .arg(project.peerSite.cluster);
    seen.warn({cannotFence(project),
               WorkflowText::tr("Until %1 has rejoined, keep clients away from it: it answers queries with old data.")
                   .arg(project.peerSite.cluster)});
    const SiteView site(project, snapshot.facts);
    warnOfPromotion(seen, site);
    seen.warn(site.status.unloggedOnReplicas.isEmpty()
                  ? WorkflowText::tr("Unlogged tables are empty at the promoted site.")
                  : unloggedOnReplicasText(site.status));
    return seen;
}

Outcome SitePromoteWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                    const std::stop_token &)
{
    // The command ends when Patroni reports a running primary.
    Outcome outcome{failureOf(report), WorkflowText::tr("the primary site is %1").arg(prepared.project.cluster)};
    if (!prepared.plan.isEmpty() && SiteView(prepared.project, prepared.facts).site.conditions.contains(u"outdated"))
        outcome.details << WorkflowText::tr(
            "This site had missed a change of the other one. Review its next deployment.");
    return outcome;
}

WorkflowInfo SiteReleaseWorkflow::info(const Project &project) const
{
    return {QStringLiteral("site-release"), QStringLiteral("releases site %1").arg(project.cluster)};
}

Plan SiteReleaseWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    if (const std::optional<Error> refused = refusalWithoutPeer(project))
        return {{}, {*refused}};
    const SiteView site(project, snapshot.facts);
    if (site.site.role != SiteRole::Primary)
        return {{},
                {refusal("site-role",
                         WorkflowText::tr("%1 is not a primary site that waits for confirmation").arg(project.cluster),
                         advise(WorkflowText::tr(
                                    "Check it with %1. A standby site or a fenced site accepts writes only after %2."),
                                {taskCommand(TaskId::Status), taskCommand(TaskId::SitePromote)}))}};
    Plan plan;
    if (site.hasLeader())
        return plan;
    for (const QString &member : site.reachableMembers())
        addSiteStep(plan, member, "release", WorkflowText::tr("Allow the promotion of %1").arg(member),
                    {siteControl(project, {QStringLiteral("release")})});
    plan.ownLosses = {{WorkflowText::tr("every transaction that %1 commits from now on, if %2 has been promoted")
                           .arg(project.cluster, project.peerSite.cluster)}};
    plan.steps.back().changes.back().until =
        Wait{WorkflowText::tr("the cluster has a leader"), std::chrono::seconds(project.patroni.ttl + 90),
             [project](const WaitInput &input) {
                 return SiteView(project, input.facts).hasLeader() ? WaitState{WaitState::Kind::Met} : WaitState{};
             }};
    return plan;
}

OperationForecast SiteReleaseWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const Project &project = snapshot.project;
    OperationForecast seen{
        WorkflowText::tr("Let %1 accept writes").arg(project.cluster), {}, 3, {project.cluster, plan.losses()}};
    if (!plan.blocked.empty())
        seen.refused = plan.blocked.front();
    if (!plan.steps.empty())
        seen.warn(WorkflowText::tr("Continue only if you know that nobody has promoted %1. Otherwise both sites accept "
                                   "writes until they can reach each other.")
                      .arg(project.peerSite.cluster));
    return seen;
}

Outcome SiteReleaseWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                    const std::stop_token &)
{
    return {failureOf(report), WorkflowText::tr("site %1 accepts writes").arg(prepared.project.cluster)};
}

} // namespace howdah
