#include "core/workflow/losses/acknowledge_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/journal/failover_loss.h"
#include "core/cluster/status/member_report.h"
#include "core/project/availability/member_check_names.h"
#include "core/run/survey/watch.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr std::chrono::seconds acknowledgmentWait{30};

/// The leader is preferred, because it reaches etcd. "" = no member check can store an acknowledgment.
QString acknowledgingMember(const Snapshot &snapshot)
{
    const QString &cluster = snapshot.project.cluster;
    for (const QString &name :
         QStringList{clusterStatus(snapshot.project, snapshot.facts).leader} + snapshot.facts.keys()) {
        const HostFacts &host = hostIn(snapshot.facts, name);
        const MemberReport::State state = memberReport(cluster, host).state;
        if ((state == MemberReport::State::Current || state == MemberReport::State::Blind)
            && keepsLossRecords(cluster, host))
            return name;
    }
    return {};
}

Change acknowledgmentChange(const QString &cluster, const QString &member, const FailoverLoss &loss)
{
    const auto check = [cluster, member, id = loss.record.id](const WaitInput &input) {
        const auto isAcknowledged = [&](const FailoverLoss &now) {
            return now.record.id == id && now.record.state == LossRecord::State::Acknowledged;
        };
        if (std::ranges::any_of(recordedLosses(cluster, input.facts), isAcknowledged))
            return WaitState{WaitState::Kind::Met};
        if (!input.expired)
            return WaitState();
        return WaitState::failed(
            {ErrorKind::NotConverged,
             WorkflowText::tr("the member check on %1 has not stored the acknowledgment in etcd").arg(member),
             advise(WorkflowText::tr("Check etcd with %1. The member check keeps trying."),
                    {taskCommand(TaskId::Status)}),
             {}});
    };
    Change change;
    change.summary = WorkflowText::tr("Acknowledge the loss on timeline %1").arg(loss.record.timeline);
    change.commands = {
        Command::program({QStringLiteral("touch"), MemberCheckNames{cluster}.acknowledgmentRequest(loss.record.id)})
            .as(QStringLiteral("postgres"))};
    change.until = Wait{WorkflowText::tr("etcd has the acknowledgment"), acknowledgmentWait, check};
    return change;
}

} // namespace

WorkflowInfo AcknowledgeWorkflow::info(const Project &) const
{
    return {QStringLiteral("acknowledge"), {}, WorkflowInfo::Locks::None};
}

Result<Survey> AcknowledgeWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [](const Project &project, const Host &host) {
        return watchRequest(project, host, Look::Repository);
    };
    return requireAnyHost(session.project(), session.survey({.request = request}, stop));
}

Plan AcknowledgeWorkflow::plan(const Snapshot &snapshot) const
{
    const QString &cluster = snapshot.project.cluster;
    const std::vector<FailoverLoss> losses = openLosses(cluster, snapshot.facts);
    if (losses.empty())
        return {{},
                {refusal("nothing-to-do", WorkflowText::tr("cluster %1 has no loss to acknowledge").arg(cluster), {})}};
    const QString member = acknowledgingMember(snapshot);
    if (member.isEmpty())
        return {
            {},
            {refusal("cluster-unhealthy",
                     WorkflowText::tr("cannot store the acknowledgment: no member check of %1 is running").arg(cluster),
                     advise(WorkflowText::tr("Start the member checks with %1, and try again."),
                            {taskCommand(TaskId::Deploy)}))}};
    Plan plan;
    Step &step = appendStep(plan, member, QStringLiteral("acknowledge"), WorkflowText::tr("Store the acknowledgment"));
    for (const FailoverLoss &loss : losses)
        step.changes.push_back(acknowledgmentChange(cluster, member, loss));
    return plan;
}

OperationForecast AcknowledgeWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.title = WorkflowText::tr("Acknowledge lost transactions");
    for (const FailoverLoss &loss : openLosses(snapshot.project.cluster, snapshot.facts))
        seen.effects << WorkflowText::tr("Timeline %1: %2; %3.")
                            .arg(QString::number(loss.record.timeline), lossHeadline(loss), lossDetail(loss));
    seen.effects << WorkflowText::tr("The alert ends for all users and in Prometheus. No transaction is recovered.");
    return seen;
}

Outcome AcknowledgeWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                    const std::stop_token &)
{
    if (std::optional<Error> failure = failureOf(report))
        return {failure};
    return {
        std::nullopt,
        WorkflowText::tr("losses acknowledged: %1").arg(openLosses(prepared.project.cluster, prepared.facts).size())};
}

} // namespace howdah
