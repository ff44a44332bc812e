#include "core/plan/summary/plan_summary.h"

#include "core/base/amount.h"
#include "core/plan/new_access/new_access.h"
#include "core/plan/plan_builder.h"
#include "core/plan/recipes/os/disk_move.h"
#include "core/plan/recipes/os/disk_recipe.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/plan/restore/verified_restore.h"
#include "core/plan/summary/summary_parts.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/backup_host.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"
#include "core/project/validation.h"
#include "core/record/cluster_record.h"

#include <algorithm>

namespace howdah {

namespace {

QString productOf(Role role)
{
    switch (role) {
    case Role::Postgres: return QStringLiteral("PostgreSQL");
    case Role::Etcd: return QStringLiteral("etcd");
    case Role::Backup: return SummaryText::tr("backups");
    case Role::Haproxy: break;
    }
    return QStringLiteral("HAProxy");
}

QStringList hostLines(const Project &project)
{
    LinesByHost byRoles;
    for (const Host &host : project.hosts) {
        QStringList roles;
        for (const Role role : host.roles)
            roles << productOf(role);
        byRoles.add(roles.isEmpty() ? SummaryText::tr("No role") : commaList(roles),
                    QStringLiteral("%1 (%2)").arg(host.name, host.address));
    }
    return byRoles.lines(QStringLiteral("%1: %2"));
}

QStringList databaseNames(const Project &project)
{
    QStringList names;
    for (const Database &database : project.postgres.databases)
        names << (database.extensions.isEmpty()
                      ? database.name
                      : QStringLiteral("%1 (%2)").arg(database.name, commaList(database.extensions)));
    return names;
}

QStringList endpointLines(const Project &project)
{
    const auto addresses = [&](Role role, int port) {
        QStringList all;
        for (const Host *host : project.withRole(role))
            all << QStringLiteral("%1:%2").arg(inUrl(host->memberAddress())).arg(port);
        return commaList(all);
    };
    QStringList lines;
    if (project.withRole(Role::Haproxy).empty())
        lines << SummaryText::tr("No load balancer: %1").arg(addresses(Role::Postgres, project.postgres.port));
    else
        lines << SummaryText::tr("Read/write: %1").arg(addresses(Role::Haproxy, project.haproxy.primaryPort))
              << SummaryText::tr("Read-only: %1").arg(addresses(Role::Haproxy, project.haproxy.replicaPort));
    if (hasVirtualIp(project))
        lines << SummaryText::tr("Virtual IP address: %1, with the same ports").arg(project.haproxy.virtualIp);
    lines += poolerLines(project);
    if (project.haproxy.readFallback && !project.withRole(Role::Haproxy).empty())
        lines << SummaryText::tr("Without a replica, read-only clients reach the leader and can write");
    if (hasPeerSite(project))
        lines << SummaryText::tr("While this is the standby site, no port accepts writes");
    const QString tls = !project.security.tls           ? SummaryText::tr("TLS is off")
                        : project.security.plainClients ? SummaryText::tr("TLS is optional")
                                                        : SummaryText::tr("TLS is required");
    const QStringList &networks = project.postgres.clientNetworks;
    lines << (networks.isEmpty() ? tls : SummaryText::tr("Client networks: %1; %2").arg(commaList(networks), tls));
    return lines;
}

QStringList failoverLines(const Project &project, const ClusterFacts &facts)
{
    if (project.withRole(Role::Postgres).size() < 2)
        return {};
    // An unmanaged key keeps the value of the running cluster.
    PatroniSettings after = effectivePatroni(project, plannedEnvironment(project, facts));
    for (const Host *member : project.withRole(Role::Postgres)) {
        const auto host = facts.constFind(member->name);
        const std::optional<QJsonObject> config = host == facts.constEnd() ? std::nullopt : host->patroniConfig;
        const PatroniSettings live = liveSettings({}, config.value_or(QJsonObject()));
        if (!after.primaryStartTimeout)
            after.primaryStartTimeout = live.primaryStartTimeout;
        if (!after.synchronousNodeCount)
            after.synchronousNodeCount = live.synchronousNodeCount;
    }
    const ExpectedFailover expected = expectedFailover(after, project.postgres.parameters);
    return {SummaryText::tr("Timing: %1; replication: %2")
                .arg(titleOf(presetOf(project.patroni)), replicationModeText(after)),
            expected.hostLoss, expected.crash, expected.dataLoss};
}

QStringList backupLines(const Project &project)
{
    const auto when = [](QString schedule) {
        return schedule.isEmpty() ? SummaryText::tr("not scheduled") : schedule.remove(QStringLiteral(" *-*-*"));
    };
    QStringList lines;
    for (const Repository &backup : repositoriesOf(project)) {
        QString place = backup.type == RepositoryType::Posix ? SummaryText::tr("Directory %1").arg(backup.path)
                                                             : locationText(backup);
        if (backup.number == 2)
            place = SummaryText::tr("Second repository: %1").arg(place);
        lines << (backup.encrypt ? SummaryText::tr("%1, encrypted") : SummaryText::tr("%1, not encrypted")).arg(place)
              << SummaryText::tr("Full: %1; differential: %2; retention in days: %3")
                     .arg(when(backup.fullSchedule), when(backup.differentialSchedule),
                          QString::number(backup.retainDays));
        if (!backup.incrementalSchedule.isEmpty())
            lines << SummaryText::tr("Incremental: %1").arg(when(backup.incrementalSchedule));
    }
    return lines.isEmpty() ? QStringList{SummaryText::tr("None")} : lines;
}

std::vector<DiskToFormat> disksToFormat(const PlanContext &context)
{
    const Project &project = context.project;
    std::vector<DiskToFormat> disks;
    std::vector<const Host *> hosts = project.withRole(Role::Postgres);
    std::ranges::copy(project.withRole(Role::Backup), std::back_inserter(hosts));
    for (const Host *host : hosts) {
        const HostFacts &facts = context.factsOf(*host);
        for (const DiskMove &move : diskMoves(context, *host)) {
            if (const BlockDevice *device = facts.device(move.to.device);
                std::holds_alternative<Change>(move.to.checkFormat(facts)))
                disks.push_back(
                    {host->name, device->path, device->size, move.to.type, move.to.mountPoint, !device->isBlank()});
        }
        for (const QString &mountPoint : formattedMountPoints(project, *host)) {
            const MountedFilesystem wanted = wantedFilesystem(project, *host, facts, mountPoint);
            if (const BlockDevice *device = wanted.deviceToFormat(facts))
                disks.push_back({host->name, device->path, device->size, wanted.type, mountPoint, !device->isBlank()});
        }
    }
    return disks;
}

/// With %1 for the cluster.
QString headlinePattern(const Plan &plan, bool exists, const std::optional<ClusterRecord> &record)
{
    if (!plan.blocked.empty())
        return SummaryText::tr("Cluster %1 cannot be deployed until the blockers are resolved");
    if (plan.steps.empty())
        return SummaryText::tr("No changes: cluster %1 matches the project");
    if (std::ranges::any_of(plan.steps, [](const Step &step) { return kindOfStep(step) == u"take-over"; }))
        return SummaryText::tr("Adopt the existing servers as cluster %1");
    if (std::ranges::any_of(plan.steps, restoresFromBackup))
        return SummaryText::tr("Create cluster %1 from the latest backup");
    if (record && !record->latest().finished)
        return SummaryText::tr("Resume the deployment of cluster %1");
    return exists ? SummaryText::tr("Change cluster %1") : SummaryText::tr("Create cluster %1");
}

} // namespace

QString name(Reduction::Kind kind)
{
    switch (kind) {
    case Reduction::Kind::Durability: return QStringLiteral("durability");
    case Reduction::Kind::Retention: return QStringLiteral("retention");
    case Reduction::Kind::Monitoring: return QStringLiteral("monitoring");
    case Reduction::Kind::Access: break;
    }
    return QStringLiteral("access");
}

QString titleOf(Reduction::Kind kind)
{
    switch (kind) {
    case Reduction::Kind::Durability: return SummaryText::tr("Reduced durability");
    case Reduction::Kind::Retention: return SummaryText::tr("Reduced retention");
    case Reduction::Kind::Monitoring: return SummaryText::tr("Reduced monitoring");
    case Reduction::Kind::Access: break;
    }
    return SummaryText::tr("Reduced access");
}

int postgresVersionOn(const Project &project, const OsFacts &os)
{
    if (project.postgres.version != 0)
        return project.postgres.version;
    const Result<Platform> platform = platformFor(project, os);
    return platform ? platform->postgresVersion : 0;
}

std::vector<PlanWarning> planNotes(const Plan &plan)
{
    std::vector<PlanWarning> warnings;
    warnings.reserve(plan.ownNotes.size());
    for (const Note &note : plan.ownNotes)
        warnings.push_back({SummaryText::tr("The deployment %1").arg(note.what), note.hint});
    for (const Step &step : plan.steps) {
        for (const Note &note : step.notes())
            warnings.push_back({SummaryText::tr("%1: the deployment %2").arg(step.host, note.what), note.hint});
    }
    return warnings;
}

PlanSummary summarizePlan(const Project &project, const ClusterFacts &facts, const Plan &plan)
{
    PlanSummary summary;
    summary.isBlocked = !plan.blocked.empty();
    summary.postgresVersion = project.postgres.version;
    summary.databases = databaseNames(project);
    for (const DatabaseUser &user : project.postgres.users)
        summary.users << user.name;
    summary.hosts = hostLines(project);
    summary.endpoints = endpointLines(project);
    summary.failover = failoverLines(project, facts);
    summary.backups = backupLines(project);
    summary.monitoring = monitoringLines(project);
    if (QString schedule = project.backup.test.schedule;
        !schedule.isEmpty() && project.backup.type != RepositoryType::None)
        summary.backups << SummaryText::tr("Restore test: %1").arg(schedule.remove(QStringLiteral(" *-*-*")));
    for (const Finding &finding : validate(project)) {
        if (finding.severity == Severity::Warning)
            summary.warnings.push_back({finding.text, finding.hint});
    }
    for (const PlanWarning &warning : planNotes(plan))
        summary.warnings.push_back(warning);

    const PlanInputs noInputs;
    PlanBuilder refusals; // the plan already has them
    const std::optional<PlanContext> context = learnContext(project, facts, noInputs, refusals);
    summary.headline = headlinePattern(plan, context && context->initialized, recordIn(facts, project.cluster).record)
                           .arg(project.cluster);
    if (context && clonesSource(*context) && plan.blocked.empty())
        summary.headline =
            SummaryText::tr("Create cluster %1 as a clone of %2").arg(project.cluster, project.backup.source.cluster);
    if (context && !context->initialized && hasPeerSite(project) && plan.blocked.empty())
        summary.headline = SummaryText::tr("Create cluster %1 as the standby site of %2")
                               .arg(project.cluster, project.peerSite.cluster);
    if (!context || context->leader == nullptr)
        return summary;
    summary.postgresVersion = context->platformOf(*context->leader).postgresVersion;
    summary.disks = disksToFormat(*context);
    summarizeChanges(*context, plan, summary);
    summarizeInterruptions(*context, plan, summary);
    summary.reductions = reductionsOf(*context, plan);
    if (!plan.isEmpty())
        summary.newAccess = newAccess(*context);
    return summary;
}

QStringList newAccessLines(const PlanSummary &summary)
{
    QStringList lines;
    std::ranges::transform(summary.newAccess, std::back_inserter(lines), newAccessText);
    return lines;
}

QStringList diskLines(const std::vector<DiskToFormat> &disks)
{
    LinesByHost lines;
    for (const DiskToFormat &disk : disks)
        lines.add((disk.hasData ? SummaryText::tr("%1 (%2, contains data that will be erased) as %3, mounted at %4")
                                : SummaryText::tr("%1 (%2, blank) as %3, mounted at %4"))
                      .arg(disk.device, bytesText(disk.size), disk.filesystem, disk.mountPoint),
                  disk.host);
    return lines.lines(QStringLiteral("%2: %1"));
}

std::vector<SummarySection> sectionsOf(const PlanSummary &summary)
{
    const auto orNone = [&](const QStringList &lines) {
        return lines.isEmpty() && !summary.isBlocked ? QStringList{SummaryText::tr("None")} : lines;
    };
    QStringList postgres;
    if (summary.postgresVersion != 0)
        postgres << SummaryText::tr("Version %1").arg(summary.postgresVersion);
    if (!summary.databases.isEmpty())
        postgres << SummaryText::tr("Databases: %1").arg(commaList(summary.databases));
    constexpr qsizetype namedUsers = 12;
    if (!summary.users.isEmpty())
        postgres << SummaryText::tr("Users: %1").arg(commaList(summary.users.mid(0, namedUsers)))
                        + (summary.users.size() > namedUsers ? QStringLiteral(", …") : QString());
    QStringList restarts = summary.restarts;
    if (!summary.awaitRestart.isEmpty())
        restarts
            << SummaryText::tr("A rolling restart is required afterward, for %1").arg(commaList(summary.awaitRestart));
    std::vector<SummarySection> sections{{SummaryText::tr("Changes"), summary.changes},
                                         {SummaryText::tr("New access"), newAccessLines(summary)},
                                         {QStringLiteral("PostgreSQL"), postgres},
                                         {SummaryText::tr("Hosts"), summary.hosts},
                                         {SummaryText::tr("Disks to format"), orNone(diskLines(summary.disks)), true},
                                         {SummaryText::tr("Endpoints"), summary.endpoints},
                                         {SummaryText::tr("Failover"), summary.failover},
                                         {SummaryText::tr("Backups"), summary.backups},
                                         {SummaryText::tr("Monitoring"), summary.monitoring},
                                         {SummaryText::tr("Restarts"), orNone(restarts), true},
                                         {SummaryText::tr("Downtime"), summary.downtime, true}};
    // What a change costs is read together with it, before the settings that stay as they are.
    if (!summary.changes.isEmpty())
        std::stable_partition(sections.begin() + 2, sections.end(),
                              [](const SummarySection &section) { return section.needsConfirmation; });
    std::erase_if(sections, [](const SummarySection &section) { return section.lines.isEmpty(); });
    std::vector<SummarySection> reduced;
    for (const Reduction &reduction : summary.reductions) {
        if (reduced.empty() || reduced.back().title != titleOf(reduction.kind))
            reduced.push_back({titleOf(reduction.kind), {}, true, true});
        reduced.back().lines << reduction.text;
    }
    sections.insert(sections.begin(), reduced.begin(), reduced.end());
    return sections;
}

QString summaryText(const PlanSummary &summary)
{
    std::vector<SummarySection> sections = sectionsOf(summary);
    QStringList warnings;
    for (const PlanWarning &warning : summary.warnings) {
        warnings << warning.text;
        if (!warning.hint.isEmpty())
            warnings << QStringLiteral("  ") + warning.hint;
    }
    sections.push_back({SummaryText::tr("Warnings"), warnings});
    qsizetype width = 0;
    for (const SummarySection &section : sections)
        width = std::max(width, section.title.size());
    QString text = summary.headline + QLatin1Char('\n');
    for (const SummarySection &section : sections) {
        for (qsizetype i = 0; i < section.lines.size(); ++i)
            text += QStringLiteral("  %1  %2\n")
                        .arg((i == 0 ? section.title : QString()).leftJustified(width), section.lines.at(i));
    }
    return text;
}

} // namespace howdah
