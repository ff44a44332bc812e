#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/cluster/status/migration_status.h"
#include "core/plan/site/site_recipe.h"
#include "core/workflow/operation/switchover_commands.h"
#include "core/workflow/operation/switchover_proof.h"
#include "core/workflow/site/site_workflows.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr qint64 mostSwitchLagSeconds = 30;

bool cancelsSwitch(const SiteView &from, const SiteView &to)
{
    return !to.site.switchLeader.isEmpty() && from.site.role == SiteRole::Standby;
}

/// The member that was the leader when the switch began, or that is it now.
QString demotedLeader(const SiteView &site)
{
    return site.site.switchLeader.isEmpty() || (site.site.role == SiteRole::Primary && site.hasLeader())
               ? site.status.leader
               : site.site.switchLeader;
}

std::optional<Error> refusalOfSiteStates(const SiteView &from, const SiteView &to)
{
    for (const SiteView *site : {&from, &to}) {
        const SiteView &other = site == &from ? to : from;
        if (site->site.role == SiteRole::Unknown && !other.site.switchLeader.isEmpty())
            return refusal(
                "site-unreachable",
                WorkflowText::tr("the switch can be neither completed nor canceled, because %1 is not responding")
                    .arg(site->project.cluster),
                advise(WorkflowText::tr("If that site is lost, run %2 and then %3, both with the project of %1."),
                       {other.project.cluster, taskCommand(TaskId::Resume), taskCommand(TaskId::SitePromote)}));
        if (site->site.role == SiteRole::Unknown)
            return refusal("site-unreachable",
                           WorkflowText::tr("a planned switch needs both sites, but %1 is not responding")
                               .arg(site->project.cluster),
                           advise(WorkflowText::tr("If the primary site is lost, promote the standby site with %1."),
                                  {taskCommand(TaskId::SitePromote)}));
        if (site->site.isAlone || !site->site.detached.isEmpty())
            return refusal(
                "site-diverged",
                WorkflowText::tr("the data of %1 and %2 has diverged").arg(from.project.cluster, to.project.cluster),
                advise(WorkflowText::tr("Rebuild the standby site with %1."), {taskCommand(TaskId::SiteRejoin)}));
    }
    if (from.site.role == to.site.role && from.site.switchLeader.isEmpty() && to.site.switchLeader.isEmpty())
        return refusal("site-role",
                       WorkflowText::tr("could not tell whether %1 or %2 is the primary site")
                           .arg(from.project.cluster, to.project.cluster),
                       advise(WorkflowText::tr("Check both with %1."), {taskCommand(TaskId::Status)}));
    return std::nullopt;
}

/// Of a switch that has not begun.
std::optional<Error> refusalToBeginSwitch(const SiteView &from, const SiteView &to)
{
    if (!from.hasLeader())
        return from.noLeader();
    if (from.status.paused || to.status.paused)
        return refusal("cluster-paused",
                       WorkflowText::tr("automatic failover is paused at %1")
                           .arg(from.status.paused ? from.project.cluster : to.project.cluster),
                       advise(WorkflowText::tr("Resume it with %1."), {taskCommand(TaskId::Resume)}));
    if (from.site.ownDigest != to.site.peerDigest || from.site.peerDigest != to.site.ownDigest)
        return refusal("site-outdated",
                       WorkflowText::tr("%1 and %2 were deployed with different hosts, settings, users or passwords")
                           .arg(from.project.cluster, to.project.cluster),
                       advise(WorkflowText::tr("Update both with %1."), {taskCommand(TaskId::DeployBothSites)}));
    const QJsonObject follower = to.facts.value(to.status.leader).patroni.value_or(QJsonObject());
    if (follower[u"replication_state"].toString() != u"streaming"
        || to.site.lagSeconds.value_or(0) > mostSwitchLagSeconds)
        return refusal(
            "site-behind",
            WorkflowText::tr("%1 is not streaming from %2, or lags by more than %3")
                .arg(to.project.cluster, from.project.cluster, spanText(mostSwitchLagSeconds)),
            advise(WorkflowText::tr("Wait until it has caught up; %1 shows its lag."), {taskCommand(TaskId::Status)}));
    return refusalDuringMigration(from.facts);
}

} // namespace

WorkflowInfo SiteSwitchWorkflow::info(const Project &) const
{
    return {QStringLiteral("site-switch"), QStringLiteral("switches the primary site to %1").arg(to_)};
}

std::pair<SiteView, SiteView> SiteSwitchWorkflow::sitesOf(const Snapshot &snapshot) const
{
    const SiteView own(snapshot.project, snapshot.facts);
    const SiteView other(peer_, snapshot.facts);
    return to_ == peer_.cluster ? std::pair(own, other) : std::pair(other, own);
}

void SiteSwitchWorkflow::addDemotion(Plan &plan, const SiteView &from, const SiteView &to)
{
    const Project &project = from.project;
    const QString leader = demotedLeader(from);
    const QString &standbyLeader = to.status.leader;
    if (from.site.role == SiteRole::Primary) {
        if (from.hasLeader())
            addSiteStep(plan, leader, "checkpoint", WorkflowText::tr("Wait for a running backup, and run a checkpoint"),
                        {prepareSwitchover(project, true), confirmCandidate(project, {standbyLeader})});
        Step &demote = addSiteStep(
            plan, leader, "demote", WorkflowText::tr("Demote %1; downtime starts").arg(project.cluster),
            {siteControl(project, {QStringLiteral("demote"), standbyLeader}).detached(QStringLiteral("site-demote"))});
        demote.uninterruptible = true;
        demote.interrupts = Interruption();
        demote.undo = {siteControl(project, {QStringLiteral("cancel-switch")})};
    }
    // The position is in the old site's etcd, so any of its members can read it.
    Step &compare =
        addSiteStep(plan, from.facts.contains(leader) ? leader : from.reachableMembers().value(0), "position",
                    WorkflowText::tr("Wait until %1 has replayed all WAL").arg(to.project.cluster),
                    {siteControl(project, {QStringLiteral("end-lsn")})});
    compare.uninterruptible = true;
    Change replay{compare.title, {}, {siteControl(to.project, {QStringLiteral("await-replay")})}, {}, {}};
    replay.readsOutput = true;
    replay.when = Wait{WorkflowText::tr("%1 responds; the next command runs there").arg(standbyLeader),
                       std::chrono::seconds(30), [standbyLeader](const WaitInput &input) {
                           return input.facts.contains(standbyLeader)
                                      ? WaitState{WaitState::Kind::Met, {}, standbyLeader}
                                      : WaitState{};
                       }};
    compare.changes.front().summary = WorkflowText::tr("Read the position of the shutdown checkpoint");
    compare.changes.push_back(replay);
}

void SiteSwitchWorkflow::addFollowing(Plan &plan, const SiteView &from, const SiteView &to)
{
    const Project &project = from.project;
    const QStringList members = from.reachableMembers();
    addPoolerRestarts(plan, to);
    addPoolerRestarts(plan, from);
    addSiteStep(plan, members.value(0), "resume", WorkflowText::tr("Start %1 as the standby site").arg(project.cluster),
                {siteControl(project, {QStringLiteral("resume")})})
        .uninterruptible = true;
    for (const QString &member : members)
        addSiteStep(plan, member, "follow",
                    WorkflowText::tr("Wait until %1 follows %2").arg(member, to.project.cluster),
                    {siteControl(project, {QStringLiteral("follow")})})
            .optional = true;
    addSiteStep(plan, members.value(0), "finish", WorkflowText::tr("Record the end of the switch"),
                {siteControl(project, {QStringLiteral("end-switch")})});
}

// Until the promotion starts, any failure starts the former leader again. After an interruption, the key "switch" at the old site tells what is left.
Plan SiteSwitchWorkflow::plan(const Snapshot &snapshot) const
{
    const auto [from, to] = sitesOf(snapshot);
    std::optional<Error> refused = refusalWithoutPeer(snapshot.project);
    refused = refused ? refused : refusalOfSiteStates(from, to);
    if (refused)
        return {{}, {*refused}};
    Plan plan;
    if (cancelsSwitch(from, to) && to.facts.contains(to.site.switchLeader)) {
        addSiteStep(plan, to.site.switchLeader, "cancel",
                    WorkflowText::tr("Start %1 as the primary site again").arg(to.project.cluster),
                    {siteControl(to.project, {QStringLiteral("cancel-switch")})});
        return plan;
    }
    if (cancelsSwitch(from, to))
        return {{}, {to.noLeader()}};
    const bool hasBegun = !from.site.switchLeader.isEmpty();
    if (to.site.role == SiteRole::Primary) {
        if (hasBegun)
            addFollowing(plan, from, to);
        return plan;
    }
    if (!to.hasLeader())
        refused = to.noLeader();
    else if (from.site.role == SiteRole::Primary && !from.facts.contains(demotedLeader(from)))
        refused = from.noLeader();
    else if (!hasBegun)
        refused = refusalToBeginSwitch(from, to);
    if (refused)
        return {{}, {*refused}};
    addDemotion(plan, from, to);
    addPromotion(plan, to, false);
    addFollowing(plan, from, to);
    if (from.site.role == SiteRole::Primary && from.hasLeader()) {
        const Change comparison = compareWithFork(from.project, from.status.leader, from.facts);
        addSiteStep(plan, from.status.leader, "compare", comparison.summary, {}).changes = {comparison};
    }
    return plan;
}

OperationForecast SiteSwitchWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const auto [from, to] = sitesOf(snapshot);
    OperationForecast seen{WorkflowText::tr("Make %1 the primary site").arg(to_), {}, 2};
    if (!plan.blocked.empty())
        seen.refused = plan.blocked.front();
    if (plan.steps.empty())
        return seen;
    if (cancelsSwitch(from, to)) {
        seen.effects << WorkflowText::tr("The interrupted switch is canceled. No transaction is lost.");
        return seen;
    }
    if (!from.site.switchLeader.isEmpty())
        seen.effects << WorkflowText::tr("An interrupted switch is completed.");
    seen.effects << WorkflowText::tr("%1 becomes the standby site, without a new base backup. No transaction is lost.")
                        .arg(from.project.cluster);
    if (to.site.role == SiteRole::Primary)
        return seen;
    seen.downtime = WorkflowText::tr("Writes stop for about 10 to 20 s, and all clients are disconnected");
    warnOfPromotion(seen, to);
    addUnloggedTables(seen, from.status);
    seen.warn(WorkflowText::tr("Clients find the new primary site only if their connection strings name both sites."));
    seen.warn(leaderStopDelays(from.project, from.facts));
    return seen;
}

std::optional<PlannedSilence> SiteSwitchWorkflow::silence(const Snapshot &, const Plan &) const
{
    return PlannedSilence();
}

Outcome SiteSwitchWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                   const std::stop_token &stop)
{
    if (std::optional<Error> failure = failureOf(report)) {
        if (failure->code == u"commits-lost")
            return {failure};
        failure->hint =
            joinAdvice({failure->hint,
                        report.undo == RunReport::Undo::Done
                            ? Advice(WorkflowText::tr("The switch was canceled, and the primary site is unchanged."))
                            : advise(WorkflowText::tr("Run %1 again to complete the switch."),
                                     {taskCommand(TaskId::SiteSwitch)})});
        return {failure};
    }
    const auto [from, to] = sitesOf({prepared.project, {}, session.poll(stop), {}, {}});
    Outcome outcome{std::nullopt, WorkflowText::tr("the primary site is %1, and the standby site is %2")
                                      .arg(to.project.cluster, from.project.cluster)};
    if (const SiteView former = sitesOf({prepared.project, {}, prepared.facts, {}, {}}).first;
        former.site.role == SiteRole::Primary && former.hasLeader() && !prepared.plan.steps.empty()
        && to.site.role == SiteRole::Primary) {
        if (const QString doubt = doubtAboutSwitchover(former.project, former.status.leader, former.facts, from.facts);
            !doubt.isEmpty())
            outcome.summary += QStringLiteral("; ") + doubt;
    }
    QStringList open;
    std::ranges::transform(report.warnings, std::back_inserter(open),
                           [](const Error &error) { return describe(error); });
    if (to.site.role != SiteRole::Primary || from.site.role != SiteRole::Standby || !open.isEmpty())
        outcome.error = {
            ErrorKind::NotConverged, WorkflowText::tr("%1 has been promoted, but not every member follows it").arg(to_),
            advise(WorkflowText::tr("Check both with %1."), {taskCommand(TaskId::Status)}), open.join(u'\n')};
    return outcome;
}

} // namespace howdah
