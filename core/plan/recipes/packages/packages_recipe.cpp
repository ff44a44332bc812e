#include "core/plan/plan_text.h"
#include "core/plan/recipes/os/locale.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/packages/hidden_packages.h"
#include "core/plan/recipes/packages/package_sources.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/clone/clone_source.h"

#include "core/plan/recipes/metrics/monitoring_packages.h"
#include "core/plan/recipes/packages/additional_sources.h"
#include "core/plan/recipes/pooler/pooler_packages.h"
#include "core/project/backup_host.h"
#include "core/project/repositories.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/packages.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// Whatever else the file says stays: postgresql-common may have been there before us.
QByteArray withoutMainCluster(const FileFact &found)
{
    static const QRegularExpression off(
        QStringLiteral(R"(^[ \t]*create_main_cluster[ \t]*=[ \t]*'?(false|off|no|0)\b)"),
        QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);
    QByteArray text = found.content ? found.content->reveal() : QByteArray();
    if (off.match(QString::fromUtf8(text)).hasMatch())
        return text;
    if (!text.isEmpty() && !text.endsWith('\n'))
        text += '\n';
    return text + "# Written by Howdah: Patroni creates the cluster.\ncreate_main_cluster = false\n";
}

/// A vendor may keep Patroni and pgBackRest beside its server, where no unit, no script and no person finds them by name.
Act vendorsPrograms(const Project &project)
{
    const QString &binDir = project.packages.repository.binDir;
    QStringList programs{QStringLiteral("patroni"), QStringLiteral("patronictl")};
    if (project.backup.type != RepositoryType::None || isClone(project))
        programs << QStringLiteral("pgbackrest");
    const auto isThere = [](const HostFacts &facts, const QString &program) {
        return facts.file(QStringLiteral("/usr/bin/") + program).kind != FileKind::Absent;
    };
    return Act{PlanText::tr("Link the vendor's %1 into /usr/bin").arg(programs.join(QStringLiteral(", "))),
               [=](const HostFacts &facts) {
                   return binDir.isEmpty()
                          || std::all_of(programs.begin(), programs.end(),
                                         [&](const QString &program) { return isThere(facts, program); });
               },
               {Command::script(hostScript("link_vendor_programs.sh"), QStringList{binDir} + programs)
                    .shownAs(PlanText::tr("ln -s %1/{%2} /usr/bin/ (only the missing ones)")
                                 .arg(binDir, programs.join(QLatin1Char(','))))},
               {},
               {}};
}

QStringList memberPackages(const Project &project, const Platform &platform, const HostFacts &facts)
{
    QStringList names;
    names += platform.packagesOf(Component::Postgresql) + platform.packagesOf(Component::Patroni);
    for (const QString &extension : project.postgres.extensions)
        names << platform.packageOfExtension(extension);
    if (project.backup.type != RepositoryType::None || isClone(project))
        names += platform.packagesOf(Component::PgBackRest);
    if (usesHttps(project.backup) || usesHttps(project.backup.second) || usesHttps(project.backup.source.repository))
        names << QStringLiteral("ca-certificates");
    if (!hasLocale(facts, project.postgres.locale))
        names << platform.packageOfLocale(project.postgres.locale);
    return names;
}

} // namespace

Result<QStringList> wantedPackages(const Project &project, const Host &host, const HostFacts &facts)
{
    const Result<Platform> platform = platformFor(project, facts.os);
    if (!platform)
        return fail(platform.error());
    QStringList names;
    const ServiceId lastWithTls = host.has(Role::Etcd) ? ServiceId::Etcd : ServiceId::Patroni;
    if (host.has(Role::Postgres))
        names += memberPackages(project, *platform, facts);
    if (isBackupHost(project, host))
        names += platform->packagesOf(Component::PgBackRest);
    if (!formattedMountPoints(project, host).isEmpty())
        names += platform->packagesOf(project.disks.filesystem == Filesystem::Xfs ? Component::Xfs : Component::Ext4);
    for (const ClusterService *service : servicesOn(project, host)) {
        if (!service->ownTasks.contains(ServiceTask::Install))
            names += platform->packagesOf(*service);
        if (project.security.tls && service->id == lastWithTls) // queries Patroni and etcd
            names << QStringLiteral("openssl");
    }
    names += poolerPackages(project, host, *platform);
    if (project.os.timeSync && !facts.container && facts.timeService.isEmpty())
        names += platform->packagesOf(Component::TimeSync);
    names += monitoringPackages(project, host, *platform, facts);
    names += project.packages.extra;
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

void planPackages(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        const Platform &platform = context.platformOf(host);
        StepBuilder step(stepId(host, "packages"), facts, PlanText::tr("Install packages"));
        step.needs({stepId(host, "os"), stepId(host, "reboot")});

        keepOtherUpdatersAway(context, host, step);
        preparePoolerPackages(context, host, step);
        holdBackPackagedEtcd(context, host, step);
        prepareMonitoringPackages(context, host, step);
        const bool isCarried = !context.project.packages.folder.isEmpty();
        const Packages packages{wantedPackages(context.project, host, facts).value_or(QStringList()),
                                isCarried ? QLatin1String(CarriedPackages::directory) : QString()};
        const QStringList server = platform.packagesOf(Component::Postgresql);
        const bool serverIsNew = host.has(Role::Postgres)
                                 && std::any_of(server.begin(), server.end(),
                                                [&](const QString &name) { return !facts.installed.contains(name); });
        if (platform.source == PackageSource::Pgdg && !isCarried)
            step.add(Packages{platform.beforePgdg});
        refuseUnusableAdditionalSources(context, host, step);
        if (!context.project.packages.additional.empty())
            step.add(Packages{{QStringLiteral("ca-certificates")}});
        if (serverIsNew && !platform.createClusterConfig.isEmpty())
            step.add(Files{{{platform.createClusterConfig,
                             Secret(withoutMainCluster(facts.file(platform.createClusterConfig)))}}});
        if (isCarried && !packages.missing(facts).isEmpty())
            step.add(CarriedPackages{context.inputs.packages});
        const std::vector<ManagedFile> sources = packageSources(context.project, context.inputs, platform, facts);
        if (!sources.empty())
            step.add(Files{sources});
        if (!isCarried)
            showHiddenPackages(context, host, step);
        step.add(packages);
        finishPoolerPackages(context, host, step);
        finishMonitoringPackages(context, host, step);
        if (host.has(Role::Postgres))
            step.add(vendorsPrograms(context.project));
        // A replica starts on its leader's data, with the leader's locale.
        if (host.has(Role::Postgres) && platform.generatesLocales)
            step.add(generatedLocale(context.project.postgres.locale));
        plan.add(std::move(step));
    }
}

} // namespace howdah
