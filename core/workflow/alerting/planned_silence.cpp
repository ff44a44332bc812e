#include "core/workflow/alerting/planned_silence.h"

#include "core/cluster/alerts/alert_table.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"

namespace howdah {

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
