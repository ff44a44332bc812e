#include "core/workflow/operation/handlers/handlers.h"

namespace howdah {

namespace {

class CancelRestartHandler final : public OrderHandler<CancelRestart> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("cancel-restart"),
                .description = QStringLiteral("cancellation of the restart of %1").arg(order_.member)};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        OperationForecast f{Words::tr("Cancel the scheduled restart of %1").arg(order_.member),
                            {Words::tr("The member keeps running.")}};
        f.refused = refusalOfUnlisted(status, order_.member);
        return f;
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString & /*leader*/) const override
    {
        return silenceOfScheduledRestart(order_.member, {});
    }

    [[nodiscard]] OperationCall call(const ClusterStatus & /*status*/) const override
    {
        return deleteCall(order_.member, QStringLiteral("/restart"));
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const CancelRestart &order)
{
    return std::make_shared<CancelRestartHandler>(order);
}

} // namespace howdah
