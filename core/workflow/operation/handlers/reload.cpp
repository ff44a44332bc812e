#include "core/workflow/operation/handlers/handlers.h"

namespace howdah {

namespace {

class ReloadHandler final : public OrderHandler<Reload> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("reload"),
                .description = QStringLiteral("reload of %1").arg(order_.member),
                .isDoneWhenAccepted = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        OperationForecast f{
            Words::tr("Reload the configuration of %1").arg(order_.member),
            {Words::tr("Settings that do not require a restart take effect. Connections are not interrupted.")}};
        f.refused = refusalOfUnlisted(status, order_.member);
        return f;
    }

    [[nodiscard]] OperationCall call(const ClusterStatus & /*status*/) const override
    {
        return postCall(order_.member, QStringLiteral("/reload"));
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Reload &order)
{
    return std::make_shared<ReloadHandler>(order);
}

} // namespace howdah
