#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/project/repositories.h"

namespace howdah {

namespace {

QString wayToObjective(const AlertInput &input, const RestoreEstimate &estimate, qint64 objective)
{
    if (estimate.withoutWal >= objective)
        return AlertText::tr(
                   "Use faster disks or a closer repository, or raise the objective: the data files alone take %1.")
            .arg(spanText(estimate.withoutWal));
    const QString schedule = scheduleForObjective(estimate, walRate(input.status, input.now).value_or(0), objective);
    if (schedule.isEmpty())
        return AlertText::tr(
            "Take a backup now; at the recent WAL rate, even hourly backups do not meet the objective.");
    return AlertText::tr("Take a backup now; at the recent WAL rate, %1: \"%2\" meets the objective.")
        .arg(repositoryOf(input.project, estimate.repository).key("incremental_schedule"), schedule);
}

} // namespace

void addRestoreTimeAlert(const AlertSight &sight, std::vector<Alert> &found)
{
    const qint64 objective = sight.input.project.backup.restoreObjectiveMinutes * 60LL;
    const std::optional<RestoreEstimate> estimate = fastestRestoreEstimate(sight.input.status);
    if (objective <= 0 || !estimate || estimate->seconds <= objective)
        return;
    found.push_back(alertOn({}, AlertKind::RestoreTime, AlertLevel::Warning,
                            AlertText::tr("Backups: a restore would take %1, but the objective is %2 min.")
                                .arg(restoreTimeText(*estimate))
                                .arg(objective / 60),
                            AlertText::tr("it would restore %1 of data and replay %2 of WAL")
                                .arg(bytesText(estimate->backup.databaseSize), bytesText(estimate->walBytes)),
                            wayToObjective(sight.input, *estimate, objective)));
}

} // namespace howdah
