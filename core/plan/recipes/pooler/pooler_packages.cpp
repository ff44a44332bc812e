#include "core/plan/recipes/pooler/pooler_packages.h"

#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"
#include "core/project/availability/pooler.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

namespace howdah {

namespace {

/// The first with prepared statements in transaction mode. Session mode needs its auth_dbname as well.
constexpr QLatin1String oldestPgbouncer("1.21");
constexpr QLatin1String packagedPgbouncerUnit("pgbouncer.service");
/// Package scripts enable a new unit only if the presets allow it. The file exists only during an installation.
constexpr QLatin1String pgbouncerPreset("/etc/systemd/system-preset/00-howdah-pgbouncer.preset");

QString pgbouncerPackage(const Platform &platform)
{
    return platform.packagesOf(Component::PgBouncer).value(0);
}

/// The version that an installation would get; "" if it is not known before the deployment adds a package source.
QString offeredPgbouncer(const PlanContext &context, const Host &host)
{
    const Platform &platform = context.platformOf(host);
    const HostFacts &facts = context.factsOf(host);
    const QString package = pgbouncerPackage(platform);
    if (!context.project.packages.folder.isEmpty()) {
        const QRegularExpression name(
            QStringLiteral(R"((?:^|/)%1[_-](\d[\d.]*\d))").arg(QRegularExpression::escape(package)));
        QVersionNumber newest;
        for (const CarriedFile &file : context.inputs.packages)
            newest = std::max(newest, upstreamVersion(name.match(file.name).captured(1)));
        return newest.toString();
    }
    if (platform.source == PackageSource::Distribution)
        return facts.candidates.value(package, platform.oldPgbouncer);
    const bool hasCustomSource =
        platform.source == PackageSource::Custom && facts.file(platform.repositoryFile).kind == FileKind::File;
    return hasCustomSource ? facts.candidates.value(package) : QString();
}

void refuseOldPgbouncer(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const QString installed = context.factsOf(host).installed.value(pgbouncerPackage(context.platformOf(host)));
    const QVersionNumber version = upstreamVersion(installed.isEmpty() ? offeredPgbouncer(context, host) : installed);
    if (version.isNull() || version >= upstreamVersion(oldestPgbouncer))
        return;
    const QString what = installed.isEmpty()
                             ? PlanText::tr("the pooler requires PgBouncer %1 or later, but %2 can only install %3")
                             : PlanText::tr("the pooler requires PgBouncer %1 or later, but %2 has %3");
    step.refuse(refusal(
        "version-too-old", what.arg(oldestPgbouncer, host.name, version.toString()),
        PlanText::tr("install a newer pgbouncer package on %1, for example from the PGDG repository; use a load "
                     "balancer with Debian 13 or Ubuntu 24.04; or set pooler.enabled to false")
            .arg(host.name)));
}

bool lacksPgbouncer(const PlanContext &context, const Host &host)
{
    return !context.factsOf(host).installed.contains(pgbouncerPackage(context.platformOf(host)));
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
    refuseOldPgbouncer(context, host, step);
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
    const QString &program = context.platformOf(host).pgbouncerProgram;
    step.add(Act::always(PlanText::tr("Remove the temporary systemd preset, and check the version of PgBouncer"),
                         {Command::program({QStringLiteral("rm"), QStringLiteral("-f"), pgbouncerPreset}),
                          Command::script(hostScript("require_pgbouncer.sh"), {program, oldestPgbouncer})
                              .shownAs(program + QStringLiteral(" --version"))}));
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
