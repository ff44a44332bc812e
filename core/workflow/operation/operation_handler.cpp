#include "core/workflow/operation/operation_handler.h"

#include "core/workflow/operation/handlers/handlers.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

Change OperationRequest::withoutPause() const
{
    Change whole = change;
    whole.commands = preparation;
    whole.commands.insert(whole.commands.end(), checks.begin(), checks.end());
    whole.commands.insert(whole.commands.end(), change.commands.begin(), change.commands.end());
    return whole;
}

std::vector<Change> OperationRequest::beforePause() const
{
    Change before;
    before.commands = preparation;
    before.commands.insert(before.commands.end(), checks.begin(), checks.end());
    before.when = change.when;
    before.progress = change.progress;
    before.summary =
        before.commands.empty() ? WorkflowText::tr("Check the leader") : WorkflowText::tr("Wait for a running backup");
    if (before.commands.empty() && !before.when)
        return {};
    return {before};
}

Change OperationRequest::duringPause() const
{
    Change during = OperationRequest{change, {}, checks}.withoutPause();
    during.when.reset();
    return during;
}

std::chrono::seconds OperationHandler::waitLimit(const Project &project) const
{
    return std::chrono::seconds(project.patroni.ttl + 2 * project.patroni.loopWait + 30);
}

OperationAnswer OperationHandler::answerTo(const RestAnswer &answer) const
{
    const OperationTraits own = traits();
    const QString text =
        own.returnsConfig && answer.status == 200 ? QString() : QString::fromUtf8(answer.body).trimmed();
    switch (answer.status) {
    case 200: return {Answered::Done, text};
    case 202: return {own.isDoneWhenAccepted ? Answered::Done : Answered::Scheduled, text};
    case 503: return {own.canOutlastAnswer ? Answered::Unsure : Answered::Refused, text};
    default: return {Answered::Refused, text.isEmpty() ? QStringLiteral("HTTP status %1").arg(answer.status) : text};
    }
}

OperationAnswer OperationHandler::answerIn(const Result<CommandOutput> &output) const
{
    if (!output)
        return {Answered::Unsure, output.error().what};
    if (traits().runsOnHost)
        return {output->status == 0 ? Answered::Done : Answered::Refused,
                QString::fromUtf8(output->status == 0 ? output->out : output->err).trimmed()};
    if (output->status != 0 || output->out.isEmpty())
        return {Answered::Unsure, WorkflowText::tr("Patroni did not respond")};
    const Result<RestAnswer> answer = parseRestAnswer(output->out);
    return answer ? answerTo(*answer) : OperationAnswer{Answered::Unsure, answer.error().what};
}

std::shared_ptr<const OperationHandler> handlerOf(const Operation &operation)
{
    return std::visit([](const auto &one) { return makeHandler(one); }, operation);
}

OperationForecast forecast(const Operation &operation, const Project &project, const ClusterStatus &status)
{
    return handlerOf(operation)->forecast(project, status);
}

Operation decided(const Operation &operation, const ClusterStatus &status)
{
    return handlerOf(operation)->decided(status);
}

} // namespace howdah
