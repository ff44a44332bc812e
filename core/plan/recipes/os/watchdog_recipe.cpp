#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/configured_patroni.h"
#include "core/plan/recipes/recipes.h"

#include "core/resource/act.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

bool alreadyRequiresWatchdog(const PlanContext &context, const Host &host)
{
    const YamlValue config = configuredPatroni(context, host);
    const YamlValue *watchdog = config.find(QStringLiteral("watchdog"));
    const YamlValue *mode = watchdog != nullptr ? watchdog->find(QStringLiteral("mode")) : nullptr;
    return mode != nullptr && mode->text == QLatin1String("required");
}

/// Patroni's unit loads the module at each start. Does Patroni run under a unit that does not do so yet?
bool startedWithoutSoftdog(const PlanContext &context, const HostFacts &facts)
{
    const QString unit = context.paths.patroniUnit();
    const FileFact &file = facts.file(ClusterPaths::unitFile(unit));
    return facts.unit(unit).active == QLatin1String("active") && file.content
           && !file.content->reveal().contains("softdog");
}

void planWatchdogOf(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const QString path = QLatin1String(ClusterPaths::watchdog);
    const QString postgres = QStringLiteral("postgres");
    const FileFact &device = facts.file(path);
    const bool mayLead = !host.tags.noFailover || &host == context.leader;
    const bool required = context.project.patroni.watchdog == WatchdogMode::Required && mayLead;
    const bool isDue = required ? device.owner != postgres || !alreadyRequiresWatchdog(context, host)
                                : startedWithoutSoftdog(context, facts);

    StepBuilder step(stepId(host, "watchdog"), facts, PlanText::tr("Prepare the watchdog"));
    step.needs(stepId(host, "packages"));
    if (required && facts.container && device.kind == FileKind::Absent)
        step.refuse(refusal(
            "watchdog-unusable",
            PlanText::tr(
                "patroni.watchdog is set to required, but %1 is a container without %2, so it cannot become the leader")
                .arg(host.name, path),
            PlanText::tr("set patroni.watchdog to automatic")));
    else if (isDue)
        step.add(
            Act::always(PlanText::tr("Make %1 available to Patroni").arg(path),
                        {Command::script(hostScript("prepare_watchdog.sh"),
                                         {path, postgres, required ? QStringLiteral("required") : QString()})
                             .shownAs(QStringLiteral("[ -e %1 ] || modprobe softdog\nchown postgres %1").arg(path))}));
    plan.add(std::move(step));
}

} // namespace

// Every member gets the device before any member requires it: Patroni applies the mode on reload, and a leader without a device demotes itself.
void planWatchdog(const PlanContext &context, PlanBuilder &plan)
{
    const WatchdogMode mode = context.project.patroni.watchdog;
    if (mode != WatchdogMode::Softdog && mode != WatchdogMode::Required)
        return;
    for (const Host *host : context.project.withRole(Role::Postgres))
        planWatchdogOf(context, *host, plan);
}

} // namespace howdah
