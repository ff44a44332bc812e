#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"

namespace howdah {

void addUnitFaults(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const ServiceStatus &status : serviceStatuses(sight.input.project, sight.input.facts)) {
        const HostFacts &facts = hostIn(sight.input.facts, status.host);
        QStringList units = status.units;
        units.removeIf([&](const QString &unit) { return !facts.unitFaults.contains(unit); });
        if (units.isEmpty())
            continue;
        const ClusterService &service = clusterService(status.id);
        const QString &unit = units.first();
        const QString load = facts.unit(unit).load;
        Advice next = byDeploying(AlertText::tr("Fix the error on %1, or deploy to write the service’s files again, "
                                                "before you restart the service or the host.")
                                      .arg(status.host));
        if (load == u"masked")
            next = AlertText::tr("Run systemctl unmask %1 on %2.").arg(unit, status.host);
        else if (load == u"bad-setting")
            next = AlertText::tr("Run systemctl status %1 on %2, and correct the setting that it names.")
                       .arg(unit, status.host);
        found.push_back(
            alertOn(status.host, AlertKind::StartFails, AlertLevel::Problem,
                    AlertText::tr("%1 on %2 would not work after a restart.").arg(titleOf(service), status.host),
                    QStringLiteral("%1: %2").arg(unit, facts.unitFaults.value(unit)), next));
        found.back().subject = status.host + u'/' + QLatin1String(service.name);
    }
}

} // namespace howdah
