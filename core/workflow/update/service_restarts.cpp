#include "core/workflow/update/service_restarts.h"

#include "core/facts/postgres/running_versions.h"
#include "core/plan/plan_text.h"
#include "core/resource/act.h"

#include <algorithm>

namespace howdah {

bool isServiceOutdated(ServiceId id, const PlanContext &context, const Host &host, const QStringList &upgraded)
{
    const ClusterService &service = clusterService(id);
    return std::ranges::any_of(context.platformOf(host).packagesOf(service),
                               [&](const QString &name) { return upgraded.contains(name); })
           || (!service.ports.empty()
               && !replacedCodeOn(service.ports.front().number.read(context.project), context.factsOf(host)).isEmpty());
}

// An interrupted update needs no mark: the next one finds the replaced program in the running process.
void restartOutdatedServices(const PlanContext &context, const Host &host, const QStringList &upgraded,
                             StepBuilder &step)
{
    QStringList units;
    QStringList titles;
    for (const ClusterService &service : clusterServices()) {
        const QStringList own = service.units(context.project);
        if (!service.ownTasks.contains(ServiceTask::RestartAfterUpdate)
            && context.factsOf(host).unit(own.first()).active == u"active"
            && isServiceOutdated(service.id, context, host, upgraded)) {
            units << own;
            titles << titleOf(service);
        }
    }
    if (!units.isEmpty())
        step.add(Act::always(
            PlanText::tr("Restart %1").arg(titles.join(QStringLiteral(", "))),
            {Command::program(QStringList{QStringLiteral("systemctl"), QStringLiteral("try-restart")} + units)
                 .within(std::chrono::minutes(5))},
            units));
}

} // namespace howdah
