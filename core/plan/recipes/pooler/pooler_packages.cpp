#include "core/plan/recipes/pooler/pooler_packages.h"

#include "core/plan/plan_text.h"
#include "core/project/availability/pooler.h"
#include "core/resource/act.h"
#include "core/resource/files.h"

namespace howdah {

namespace {

constexpr QLatin1String packagedPgbouncerUnit("pgbouncer.service");
/// Package scripts enable a new unit only if the presets allow it. The file exists only during an installation.
constexpr QLatin1String pgbouncerPreset("/etc/systemd/system-preset/00-howdah-pgbouncer.preset");

bool lacksPgbouncer(const PlanContext &context, const Host &host)
{
    return !context.factsOf(host).installed.contains(
        context.platformOf(host).packagesOf(Component::PgBouncer).value(0));
}

} // namespace

void askForPoolerPackages(const Project &project, FactRequest &request)
{
    for (const Platform &platform : everyPlatform(project))
        request.packages << platform.packagesOf(Component::PostgresClient);
    request.files << pgbouncerPreset;
    request.units << packagedPgbouncerUnit;
}

QStringList poolerPackages(const Project &project, const Host &host, const Platform &platform)
{
    if (!runsPooler(project, host))
        return {};
    return platform.packagesOf(Component::PgBouncer)
           + (host.has(Role::Postgres) ? QStringList() : platform.packagesOf(Component::PostgresClient));
}

void preparePoolerPackages(const PlanContext &context, const Host &host, StepBuilder &step)
{
    if (!runsPooler(context.project, host))
        return;
    const QString text = QStringLiteral("# Written by Howdah. Keeps the package from enabling its service while it "
                                        "is installed.\ndisable %1\n");
    if (lacksPgbouncer(context, host))
        step.add(Files{{{pgbouncerPreset, Secret(text.arg(packagedPgbouncerUnit).toUtf8())}}});
}

void finishPoolerPackages(const PlanContext &context, const Host &host, StepBuilder &step)
{
    if (!runsPooler(context.project, host)
        || (!lacksPgbouncer(context, host) && context.factsOf(host).file(pgbouncerPreset).kind == FileKind::Absent))
        return;
    step.add(Act::always(PlanText::tr("Remove the temporary systemd preset"),
                         {Command::program({QStringLiteral("rm"), QStringLiteral("-f"), pgbouncerPreset})}));
}

QStringList poolerPackagesNotUpdated(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    const UnitFact unit = facts.unit(packagedPgbouncerUnit);
    const bool isInUse = unit.enabled == u"enabled" || unit.active == u"active" || unit.active == u"activating";
    QStringList names = poolerPackages(context.project, host, platform);
    names.removeIf([&](const QString &name) {
        return facts.installed.contains(name) && !(isInUse && platform.packagesOf(Component::PgBouncer).contains(name));
    });
    return names;
}

} // namespace howdah
