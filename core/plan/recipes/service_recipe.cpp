#include "core/plan/recipes/service_recipe.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/resource/act.h"
#include "core/resource/originals.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

/// One pair of marks serves all units of a service.
QStringList marksOfService(const ClusterService &service, const Project &project)
{
    const QString unit = service.units(project).first();
    return {UnreadSettings::markOf(unit), UnreadSettings::markOf(unit, UnreadSettings::Of::Program)};
}

} // namespace

void askForServices(const Project &project, const Host &host, FactRequest &request)
{
    const std::vector<Platform> platforms = everyPlatform(project);
    for (const ClusterService &service : clusterServices()) {
        const QStringList files = service.files(project);
        if (!service.runsOn(project, host)) {
            if (!service.ownTasks.contains(ServiceTask::Remove))
                request.files << files.last();
            continue;
        }
        request.units << service.units(project);
        request.files << files << marksOfService(service, project);
        for (const Platform &platform : platforms)
            request.packages << platform.packagesOf(service);
    }
}

bool isServiceInstalled(ServiceId id, const Project &project, const HostFacts &facts)
{
    return originals::hasHeader(facts.file(clusterService(id).files(project).last()));
}

void runBackgroundService(const QString &unit, const Files &files, const HostFacts &facts, StepBuilder &step,
                          OnChange onChange)
{
    UnreadSettings unread(facts, unit);
    unread.expect(step, std::holds_alternative<Change>(files.check(facts)));
    const bool isWritten = step.add(files);
    Check service = Service{unit, unread.any() ? onChange : OnChange::Nothing, isWritten}.check(facts);
    if (auto *change = std::get_if<Change>(&service)) {
        change->restarts.clear();
        step.addChange(*change);
    } else if (const auto *blocked = std::get_if<Blocked>(&service)) {
        step.refuse(blocked->error);
    }
    unread.settle(step);
}

// The file by which the next plan finds an interrupted removal goes last.
void removeService(ServiceId id, const Project &project, const HostFacts &facts, StepBuilder &step)
{
    if (!isServiceInstalled(id, project, facts))
        return;
    const ClusterService &service = clusterService(id);
    const QStringList units = service.units(project);
    const QStringList paths = marksOfService(service, project) + service.files(project);
    step.add(Act::always(PlanText::tr("Stop %1 and remove its files").arg(titleOf(service)),
                         {Command::script(hostScript("stop_services.sh"), units)
                              .shownAs(QStringLiteral("systemctl disable --now ") + units.join(QLatin1Char(' '))),
                          Command::script(hostScript("remove_service_files.sh"), QStringList{project.cluster} + paths)
                              .shownAs(PlanText::tr("remove: %1").arg(paths.join(QLatin1Char(' '))))}));
}

void planServiceRemoval(ServiceId id, const PlanContext &context, const Host &host, const char *step,
                        const QStringList &after, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    if (!isServiceInstalled(id, context.project, facts))
        return;
    StepBuilder builder(stepId(host, step), facts, PlanText::tr("Remove %1").arg(titleOf(clusterService(id))));
    builder.needs(after);
    removeService(id, context.project, facts, builder);
    plan.add(std::move(builder));
}

} // namespace howdah
