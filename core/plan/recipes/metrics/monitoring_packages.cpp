#include "core/plan/recipes/metrics/monitoring_packages.h"

#include "core/plan/package_folder.h"
#include "core/plan/plan_text.h"
#include "core/project/monitoring/monitoring.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/packages.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String accountsFile("/etc/passwd");
/// Newer systems have the tool in a package of its own, on which that of Prometheus depends.
constexpr QLatin1String promtoolPackage("promtool");

/// One of the three programs, as a platform packages it.
struct MonitoringPackage {
    QString title;
    QStringList names; ///< empty = the platform has no package
    QStringList programs;
    QString unit;      ///< the package's own
    QString directory; ///< the package gives it to its user

    /// Package scripts consult the presets before they enable a new unit, and start only an enabled one. Unlike a mask or a drop-in, a
    /// preset has no effect on an existing unit of the same name. The file exists only during an installation.
    [[nodiscard]] QString preset() const
    {
        return QStringLiteral("/etc/systemd/system-preset/00-howdah-%1.preset").arg(title.toLower());
    }
    [[nodiscard]] bool isInstalled(const HostFacts &facts) const
    {
        return !names.isEmpty() && Packages{names}.missing(facts).isEmpty();
    }
    /// The programs that are at their paths, although neither the package nor an interrupted installation has put them there.
    [[nodiscard]] QStringList foreignPrograms(const HostFacts &facts) const
    {
        if (isInstalled(facts))
            return {};
        const bool wasInterrupted = facts.file(preset()).kind != FileKind::Absent;
        QStringList found = programs;
        found.removeIf([&](const QString &path) {
            const FileKind kind = facts.file(path).kind;
            return kind == FileKind::Absent || (wasInterrupted && kind != FileKind::Link);
        });
        return found;
    }
    [[nodiscard]] bool isProvided(const HostFacts &facts) const { return foreignPrograms(facts) == programs; }
    [[nodiscard]] bool isDue(const HostFacts &facts) const { return !isInstalled(facts) && !isProvided(facts); }
};

std::vector<MonitoringPackage> monitoringPackagesOf(const Project &project, const Host &host, const Platform &platform)
{
    if (!exportsMetrics(project))
        return {};
    const MonitoringPrograms &paths = platform.monitoring;
    std::vector<MonitoringPackage> packages{{QStringLiteral("node_exporter"),
                                             platform.packagesOf(Component::NodeExporter),
                                             {paths.nodeExporter},
                                             QStringLiteral("prometheus-node-exporter.service"),
                                             paths.home}};
    if (isMonitorHost(project, host)) {
        packages.push_back({QStringLiteral("Prometheus"),
                            platform.packagesOf(Component::Prometheus),
                            {paths.prometheus, paths.promtool},
                            QStringLiteral("prometheus.service"),
                            paths.home + QStringLiteral("/metrics2")});
        packages.push_back({QStringLiteral("Alertmanager"),
                            platform.packagesOf(Component::Alertmanager),
                            {paths.alertmanager, paths.amtool},
                            QStringLiteral("prometheus-alertmanager.service"),
                            paths.home + QStringLiteral("/alertmanager")});
    }
    return packages;
}

/// False if the facts cannot tell: the host lacks a package list, or gets another source first.
bool isKnownToBeUnavailable(const PlanContext &context, const Host &host, const QString &package)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    if (!platform.listsAllCandidates || facts.installed.contains(package))
        return false;
    if (!context.project.packages.folder.isEmpty())
        return !hasPackage(context.inputs.packages, package);
    const bool getsSource =
        platform.source == PackageSource::Custom && facts.file(platform.repositoryFile).kind != FileKind::File;
    return facts.hasAllPackageLists && !getsSource && !facts.candidates.contains(package);
}

void refuseUnavailablePackage(const PlanContext &context, const Host &host, const MonitoringPackage &package,
                              StepBuilder &step)
{
    if (package.names.isEmpty()) {
        step.refuse(refusal("package-missing",
                            PlanText::tr("cannot install %1 on %2: no package is known for %3")
                                .arg(package.title, host.name, context.factsOf(host).os.prettyName),
                            PlanText::tr("choose other hosts in monitoring.hosts, install %1 yourself, or use your own "
                                         "Prometheus server (monitoring.scrapers)")
                                .arg(package.programs.join(QStringLiteral(", ")))));
    }
    const QString &folder = context.project.packages.folder;
    for (const QString &name : package.names) {
        if (!isKnownToBeUnavailable(context, host, name))
            continue;
        step.refuse(refusal(
            "package-missing",
            PlanText::tr("cannot install %1 on %2: package %3 is not available").arg(package.title, host.name, name),
            folder.isEmpty() ? PlanText::tr("refresh the host's package lists, and enable a source that provides the "
                                            "package (on Ubuntu: universe), or remove the monitoring section")
                             : PlanText::tr("add the package and its dependencies to %1").arg(folder)));
    }
}

void refuseToOverwritePrograms(const HostFacts &facts, const MonitoringPackage &package, StepBuilder &step)
{
    QStringList found = package.foreignPrograms(facts);
    if (facts.installed.contains(promtoolPackage))
        found.removeIf([](const QString &path) { return path.endsWith(promtoolPackage); });
    if (found.isEmpty())
        return;
    QStringList missing = package.programs;
    missing.removeIf([&](const QString &path) { return found.contains(path); });
    step.refuse(refusal("path-conflict",
                        PlanText::tr("cannot install %1 on %2: its package would overwrite %3")
                            .arg(package.title, facts.host, found.join(QStringLiteral(", "))),
                        PlanText::tr("install %1 from the same release, so that Howdah uses the existing programs")
                            .arg(missing.join(QStringLiteral(", ")))));
}

/// The package's script would fail, and leave the package manager broken.
void refuseRegularAccount(const HostFacts &facts, const QString &user, const MonitoringPackage &package,
                          StepBuilder &step)
{
    constexpr int firstRegularId = 1000;
    const QRegularExpression entry(QStringLiteral(R"(^%1:[^:\n]*:(\d+):)").arg(user),
                                   QRegularExpression::MultilineOption);
    const QString accounts = QString::fromUtf8(facts.file(accountsFile).content.value_or(Secret()).reveal());
    const qlonglong id = entry.match(accounts).captured(1).toLongLong();
    if (id >= firstRegularId)
        step.refuse(
            refusal("path-conflict",
                    PlanText::tr("cannot install %1 on %2: its package requires %3 to be a system account, but that "
                                 "user has UID %4")
                        .arg(package.title, facts.host, user, QString::number(id)),
                    PlanText::tr("link your own programs to %1, so that Howdah uses them instead of the package, or "
                                 "give the user a UID below 1000")
                        .arg(package.programs.join(QStringLiteral(", ")))));
}

void keepDirectoryOwner(const HostFacts &facts, const Platform &platform, const MonitoringPackage &package,
                        StepBuilder &step)
{
    const FileFact &directory = facts.file(package.directory);
    const QString &user = platform.monitoring.user;
    if (directory.kind == FileKind::Absent || (directory.owner == user && directory.group == user) || directory.empty)
        return;
    if (platform.monitoring.honorsOwnerOverride)
        step.add(Act::always(PlanText::tr("Keep the owner of %1").arg(package.directory),
                             {Command::script(hostScript("keep_directory_owner.sh"), {package.directory})
                                  .shownAs(PlanText::tr("register the present owner of %1 with the package manager")
                                               .arg(package.directory))}));
    else if (directory.owner != user && directory.owner != QLatin1String("root"))
        step.refuse(
            refusal("path-conflict",
                    PlanText::tr("cannot install %1 on %2: its package would take %3 away from user %4")
                        .arg(package.title, facts.host, package.directory, directory.owner),
                    PlanText::tr("link your own programs to %1, so that Howdah uses them instead of the package")
                        .arg(package.programs.join(QStringLiteral(", ")))));
}

} // namespace

void askForMonitoringPackages(const Project &project, const Host &host, FactRequest &request)
{
    if (!exportsMetrics(project))
        return;
    request.files << accountsFile;
    request.packages << promtoolPackage;
    for (const Platform &platform : everyPlatform(project)) {
        request.packages << platform.packagesOf(Component::Nftables);
        request.users << platform.monitoring.user;
        for (const MonitoringPackage &package : monitoringPackagesOf(project, host, platform)) {
            request.packages << package.names;
            request.directories << package.programs << package.directory;
            request.files << package.preset();
            request.units << package.unit;
        }
    }
    request.users.removeDuplicates();
}

QStringList monitoringPackages(const Project &project, const Host &host, const Platform &platform,
                               const HostFacts &facts)
{
    QStringList names = exportsMetrics(project) ? platform.packagesOf(Component::Nftables) : QStringList();
    for (const MonitoringPackage &package : monitoringPackagesOf(project, host, platform)) {
        if (!package.isProvided(facts))
            names += package.names;
    }
    return names;
}

void prepareMonitoringPackages(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    const QString &user = platform.monitoring.user;
    const std::vector<MonitoringPackage> packages = monitoringPackagesOf(context.project, host, platform);
    if (!facts.users.contains(user)
        && std::ranges::any_of(packages, [&](const MonitoringPackage &one) { return one.isProvided(facts); }))
        step.add(Act::always(PlanText::tr("Create the system account %1").arg(user),
                             {Command::script(hostScript("create_system_user.sh"), {user})
                                  .shownAs(QStringLiteral("useradd --system ") + user)}));
    Files presets;
    for (const MonitoringPackage &package : packages) {
        if (!package.isDue(facts))
            continue;
        refuseUnavailablePackage(context, host, package, step);
        refuseToOverwritePrograms(facts, package, step);
        if (platform.monitoring.requiresSystemAccount)
            refuseRegularAccount(facts, user, package, step);
        keepDirectoryOwner(facts, platform, package, step);
        const QString text = QStringLiteral("# Written by Howdah. Keeps the package from enabling its service while it "
                                            "is installed.\ndisable %1\n");
        presets.files.push_back({package.preset(), Secret(text.arg(package.unit).toUtf8())});
    }
    if (!presets.files.empty())
        step.add(presets);
}

void finishMonitoringPackages(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    QStringList presets;
    for (const MonitoringPackage &package : monitoringPackagesOf(context.project, host, context.platformOf(host))) {
        if (package.isDue(facts) || facts.file(package.preset()).kind != FileKind::Absent)
            presets << package.preset();
    }
    if (!presets.isEmpty())
        step.add(Act::always(PlanText::tr("Remove the temporary systemd presets"),
                             {Command::program(QStringList{QStringLiteral("rm"), QStringLiteral("-f")} + presets)}));
}

QStringList monitoringPackagesNotUpdated(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    // An upgrade of nftables may reload the host's firewall.
    QStringList names = exportsMetrics(context.project) ? platform.packagesOf(Component::Nftables) : QStringList();
    for (const MonitoringPackage &package : monitoringPackagesOf(context.project, host, platform)) {
        const UnitFact unit = facts.unit(package.unit);
        const bool isInUse = unit.enabled == QLatin1String("enabled") || unit.active == QLatin1String("active")
                             || unit.active == QLatin1String("activating");
        if (isInUse || !package.isInstalled(facts))
            names += package.names;
    }
    return names;
}

} // namespace howdah
