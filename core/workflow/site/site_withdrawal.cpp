#include "core/base/task_table.h"
#include "core/cluster/operation/stop_member.h"
#include "core/plan/site/site_recipe.h"
#include "core/workflow/site/site_workflows.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

std::optional<Error> refusalToWithdraw(const SiteView &site)
{
    const Project &project = site.project;
    QStringList missing;
    for (const MemberStatus &member : site.status.members) {
        if (!site.facts.contains(member.name))
            missing << member.name;
    }
    if (!missing.isEmpty())
        return refusal("host-unreadable",
                       WorkflowText::tr("cannot withdraw the promotion of %1, because these members cannot be "
                                        "stopped: %2")
                           .arg(project.cluster, missing.join(QStringLiteral(", "))),
                       WorkflowText::tr("Keep the link between the sites down, and try again when Howdah can reach "
                                        "every member."));
    // While Patroni is stopped, the role is unknown. The first step then reads it from etcd.
    if (site.site.role != SiteRole::Unknown && !site.site.isWithdrawable && site.site.detached != u"withdrawn")
        return refusal("site-role",
                       WorkflowText::tr("%1 has no promotion that can be withdrawn: it was not promoted without %2, "
                                        "or that site has been fenced")
                           .arg(project.cluster, project.peerSite.cluster),
                       advise(WorkflowText::tr("Check both sites with %1."), {taskCommand(TaskId::Status)}));
    return std::nullopt;
}

} // namespace

WorkflowInfo SiteWithdrawWorkflow::info(const Project &project) const
{
    return {QStringLiteral("site-withdraw"), QStringLiteral("withdraws the promotion of site %1").arg(project.cluster)};
}

Plan SiteWithdrawWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const SiteView site(project, snapshot.facts);
    std::optional<Error> refused = refusalWithoutPeer(project);
    refused = refused ? refused : refusalToWithdraw(site);
    if (refused)
        return {{}, {*refused}};
    QStringList members = site.reachableMembers();
    if (members.removeOne(site.status.leader)) // last, so that no other member is promoted
        members << site.status.leader;

    Plan plan;
    addSiteStep(plan, members.last(), "check", WorkflowText::tr("Check that the promotion can be withdrawn"),
                {siteControl(project, {QStringLiteral("check-withdrawal")})});
    plan.ownLosses = {{WorkflowText::tr("every transaction that %1 has committed since its promotion; only its stopped "
                                        "members keep them")
                           .arg(project.cluster)}};
    for (const QString &member : std::as_const(members))
        addSiteStep(plan, member, "stop", WorkflowText::tr("Stop %1, and keep its data").arg(member),
                    {Command::program({QStringLiteral("systemctl"), QStringLiteral("disable"), project.patroniUnit()}),
                     stopMemberCommand(project.patroniUnit(), project.postgres.port)});
    addSiteStep(plan, members.last(), "withdraw", WorkflowText::tr("Record that the site is no longer promoted"),
                {siteControl(project, {QStringLiteral("withdraw")})});
    addPoolerRestarts(plan, site);
    return plan;
}

OperationForecast SiteWithdrawWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const QString &own = snapshot.project.cluster;
    const QString &peer = snapshot.project.peerSite.cluster;
    OperationForecast seen{WorkflowText::tr("Withdraw the promotion of %1").arg(own), {}, 3, {own, plan.losses()}};
    if (!plan.blocked.empty()) {
        seen.refused = plan.blocked.front();
        return seen;
    }
    seen.downtime = WorkflowText::tr("%1 serves no clients until it is rebuilt").arg(own);
    seen.effects << advise(WorkflowText::tr("%1 is not fenced when the link returns. Then rebuild this site with %2."),
                           {peer, taskCommand(TaskId::SiteRejoin)});
    seen.warn(WorkflowText::tr("Keep the link down until this has finished. If %1 is already fenced, it stays fenced, "
                               "and no site accepts writes until you promote one.")
                  .arg(peer));
    return seen;
}

Outcome SiteWithdrawWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                     const std::stop_token &)
{
    return {failureOf(report), WorkflowText::tr("the promotion of %1 is withdrawn, and the link can be restored")
                                   .arg(prepared.project.cluster)};
}

} // namespace howdah
