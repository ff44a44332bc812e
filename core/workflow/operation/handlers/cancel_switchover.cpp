#include "core/workflow/operation/handlers/handlers.h"

#include "core/workflow/operation/synchronous_candidate.h"

namespace howdah {

namespace {

class CancelSwitchoverHandler final : public OrderHandler<CancelSwitchover> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("cancel-switchover"),
                .description = QStringLiteral("cancellation of the switchover")};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        return {Words::tr("Cancel the scheduled switchover of %1").arg(status.cluster),
                {Words::tr("The leader does not change.")}};
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString & /*leader*/) const override
    {
        return silenceOfScheduledSwitchover({});
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return deleteCall(anyMember(status), QStringLiteral("/switchover"));
    }

    void addStepsAfter(Plan &plan, const OperationContext &context) const override
    {
        if (const std::optional<ScheduledSwitchover> &scheduled = context.before.scheduled)
            restoreSynchronousCount(plan, {scheduled->to, scheduled->at}, context.project, context.before);
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const CancelSwitchover &order)
{
    return std::make_shared<CancelSwitchoverHandler>(order);
}

} // namespace howdah
