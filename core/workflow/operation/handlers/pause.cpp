#include "core/workflow/operation/handlers/handlers.h"

namespace howdah {

namespace {

class PauseHandler final : public OrderHandler<Pause> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("pause"),
                .description = QStringLiteral("pause"),
                .isObservable = true,
                .returnsConfig = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        OperationForecast f{
            Words::tr("Pause automatic failover for %1").arg(status.cluster),
            {Words::tr("If %1 fails, no replica is promoted while automatic failover is paused.").arg(status.leader)},
            1};
        f.warnings = f.effects;
        if (status.paused)
            f.refused = refusal("nothing-to-do", Words::tr("cluster %1 is already paused").arg(status.cluster), {});
        return f;
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return patchCall(status, {{QStringLiteral("pause"), true}});
    }

    [[nodiscard]] bool isSettled(const ClusterStatus & /*before*/, const ClusterStatus &now) const override
    {
        return now.paused;
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Pause &order)
{
    return std::make_shared<PauseHandler>(order);
}

} // namespace howdah
