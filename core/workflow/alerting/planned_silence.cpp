#include "core/workflow/alerting/planned_silence.h"

#include "core/cluster/alerts/alert_table.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"

namespace howdah {

std::optional<PlannedSilence> silenceOf(const Operation &operation, const Project &project, const QString &leader)
{
    if (!project.monitoring.prometheus)
        return std::nullopt;
    const auto ofMember = [&](const QString &member) {
        return PlannedSilence{.replica = member == leader ? QString() : member};
    };
    const QString scheduledSwitchover = QStringLiteral("scheduled switchover");
    const QString scheduledRestart = QStringLiteral("scheduled restart of %1");
    if (const auto *switchover = std::get_if<Switchover>(&operation))
        return switchover->at.isValid() ? PlannedSilence{.schedule = scheduledSwitchover, .at = switchover->at}
                                        : PlannedSilence();
    if (std::holds_alternative<CancelSwitchover>(operation))
        return PlannedSilence{.schedule = scheduledSwitchover};
    // A member may be the leader by the time of its scheduled restart.
    if (const auto *restart = std::get_if<Restart>(&operation))
        return restart->at.isValid()
                   ? PlannedSilence{.schedule = scheduledRestart.arg(restart->member), .at = restart->at}
                   : ofMember(restart->member);
    if (const auto *cancel = std::get_if<CancelRestart>(&operation))
        return PlannedSilence{.schedule = scheduledRestart.arg(cancel->member)};
    if (const auto *reinitialize = std::get_if<Reinitialize>(&operation))
        return ofMember(reinitialize->member);
    if (std::holds_alternative<RollingRestart>(operation))
        return PlannedSilence();
    if (const auto *order = std::get_if<ServiceOrder>(&operation);
        order != nullptr && !order->start && clusterService(order->service).protectedUnits != nullptr)
        return order->service == ServiceId::Patroni ? ofMember(order->host) : PlannedSilence();
    return std::nullopt;
}

QStringList silencedAlerts(const PlannedSilence &silence)
{
    QStringList alerts;
    for (const AlertDefinition &alert : alertDefinitions()) {
        if (alert.silence == AlertSilence::InAllOperations
            || (alert.silence == AlertSilence::InClusterOperations && silence.replica.isEmpty()))
            alerts << QLatin1String(alert.name);
    }
    return alerts;
}

QStringList silenceEffects(const std::optional<PlannedSilence> &silence)
{
    return silence && !silence->cancels() ? QStringList{silenceNotice()} : QStringList();
}

} // namespace howdah
