#include "core/plan/recipes/os/other_updaters.h"

#include "core/base/task_table.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/packages/covered_versions.h"
#include "core/project/backup_host.h"
#include "core/render/text_template.h"
#include "core/resource/files.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String needrestartFolder("/etc/needrestart/conf.d");
constexpr QLatin1String needrestartRules("/etc/needrestart/conf.d/howdah.conf");
constexpr QLatin1String unattendedProgram("/usr/bin/unattended-upgrade");
constexpr QLatin1String unattendedRules("/etc/apt/apt.conf.d/95howdah-unattended");
constexpr QLatin1String automaticSettings("/etc/dnf/automatic.conf");

/// All clusters of a host share the file, so each keeps the rule that another has added.
QByteArray needrestartText(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const std::optional<Secret> &found = facts.file(needrestartRules).content;
    TemplateValues values;
    for (const ClusterService &service : clusterServices()) {
        const char *units = service.protectedUnits;
        if (units != nullptr
            && (service.role || service.runsOn(context.project, host) || (found && found->reveal().contains(units))))
            values.lists[QLatin1String(service.role ? "roles" : "optional")].push_back(
                {{QStringLiteral("units"), QLatin1String(units)}});
    }
    if ((found && found->reveal().contains("^haproxy_"))
        || (host.has(Role::Haproxy) && !haproxyInstance(context.project.cluster, facts).isPackaged))
        values.text.insert(QStringLiteral("separate"), QStringLiteral("yes"));
    return renderTemplate(QStringLiteral("needrestart.conf"), values);
}

/// On a shared load balancer the file also lists the packages of the other clusters, which may have more roles there.
QStringList unattendedPackages(const PlanContext &context, const Host &host)
{
    static const QRegularExpression entry(QStringLiteral(R"re(^    "([^"\n]+)\$";$)re"),
                                          QRegularExpression::MultilineOption);
    const HostFacts &facts = context.factsOf(host);
    const std::optional<Secret> &found = facts.file(unattendedRules).content;
    const bool isShared = std::ranges::any_of(otherHaproxyInstances(context.project.cluster, facts),
                                              [](const HaproxyInstance &other) { return !other.cluster.isEmpty(); });
    const bool storesBackups =
        !host.has(Role::Postgres) && (host.has(Role::Backup) || (found && found->reveal().contains("pgbackrest")));
    const QString text = found && (isShared || storesBackups) ? QString::fromUtf8(found->reveal()) : QString();
    QStringList listed;
    for (const QRegularExpressionMatch &match : entry.globalMatch(text))
        listed << match.captured(1).replace(QLatin1String(".*"), QLatin1String("*"));
    const Platform &platform = context.platformOf(host);
    QStringList own;
    for (const QString &version :
         coveredVersions(platform, facts, unattendedRules, QStringLiteral("\"postgresql-%1$\"")))
        own << packagesOfCluster(context.project, host, context.platformOf(host))
                   .replaceInStrings(QString::number(platform.postgresVersion), version);
    own.removeDuplicates();
    own.removeIf([&](const QString &name) { return listed.contains(name); });
    return listed + own;
}

/// The list adds to those of other files.
QString unattendedText(const QStringList &packages)
{
    QString text = QStringLiteral("// Written by Howdah: \"howdahctl update\" updates these, one host at a time.\n"
                                  "Unattended-Upgrade::Package-Blacklist {\n");
    for (QString name : packages)
        text += QStringLiteral("    \"%1$\";\n").arg(name.replace(QLatin1Char('*'), QLatin1String(".*")));
    return text + QStringLiteral("};\n");
}

/// It has one file, in which the last line with a key counts: so the names join those of that line, and all else stays.
QString automaticText(const QString &found, QStringList packages)
{
    static const QRegularExpression key(QStringLiteral(R"(^exclude(pkgs)?\s*=)"));
    static const QRegularExpression gap(QStringLiteral(R"([\s,=]+)"));
    QStringList lines = found.split(QLatin1Char('\n'));
    qsizetype base = -1;
    qsizetype excluded = -1;
    bool inBase = false;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].startsWith(QLatin1Char('['))) {
            inBase = lines[i].startsWith(QLatin1String("[base]"));
            base = inBase ? i : base;
        } else if (inBase && lines[i].contains(key)) {
            excluded = i;
        }
    }
    const QString own =
        QStringLiteral("# Written by Howdah: \"howdahctl update\" updates these, one host at a time.\nexcludepkgs = ")
        + packages.join(QLatin1Char(' '));
    if (base < 0)
        return found + QStringLiteral("\n[base]\n") + own + QLatin1Char('\n');
    if (excluded < 0) {
        lines.insert(base + 1, own);
        return lines.join(QLatin1Char('\n'));
    }
    for (const QString &name : lines[excluded].split(gap))
        packages.removeAll(name);
    if (!packages.isEmpty())
        lines[excluded] = lines[excluded].trimmed() + QLatin1Char(' ') + packages.join(QLatin1Char(' '));
    return lines.join(QLatin1Char('\n'));
}

} // namespace

QStringList packagesOfCluster(const Project &project, const Host &host, const Platform &platform)
{
    QStringList names;
    if (host.has(Role::Postgres)) {
        names << platform.packagesOf(Component::Postgresql) << platform.anyExtensionPackage
              << platform.packagesOf(Component::Patroni) << platform.packagesOf(Component::PgBackRest)
              << platform.extensionPackages.values() << platform.tiedToServer;
    }
    if (isBackupHost(project, host))
        names << platform.packagesOf(Component::PgBackRest);
    for (const ClusterService *service : servicesOn(project, host)) {
        if (service->protectedUnits != nullptr && service->id != ServiceId::Patroni)
            names << platform.packagesOf(*service);
    }
    return names;
}

void keepOtherUpdatersAway(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const auto tell = [&](const ManagedFile &file, const QString &what) {
        if (step.add(Files{{file}}))
            step.note({{what, advise(PlanText::tr("run %1 every month to apply these updates as a rolling update"),
                                     {taskCommand(TaskId::Update)})}});
    };
    if (facts.file(needrestartFolder).kind == FileKind::Directory)
        tell({needrestartRules, Secret(needrestartText(context, host))},
             PlanText::tr("prevents needrestart from restarting the cluster's services"));
    if (facts.file(unattendedProgram).kind != FileKind::Absent)
        tell({unattendedRules, Secret(unattendedText(unattendedPackages(context, host)).toUtf8())},
             PlanText::tr("prevents unattended-upgrades from updating the cluster's packages"));
    if (const FileFact &found = facts.file(automaticSettings); found.content) {
        // Latin-1 gives every byte back as it was.
        const QString text = automaticText(QString::fromLatin1(found.content->reveal()),
                                           packagesOfCluster(context.project, host, context.platformOf(host)));
        tell({automaticSettings, Secret(text.toLatin1()), found.owner, found.group, found.mode},
             PlanText::tr("prevents dnf-automatic from updating the cluster's packages"));
    }
}

QStringList otherUpdaterRules()
{
    return {needrestartRules, unattendedRules};
}

QString otherUpdaterSettings()
{
    return automaticSettings;
}

void askForOtherUpdaters(FactRequest &request)
{
    request.directories << needrestartFolder << unattendedProgram;
    request.files << needrestartRules << unattendedRules << automaticSettings;
}

} // namespace howdah
