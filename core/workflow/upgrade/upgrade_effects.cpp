#include "core/workflow/upgrade/upgrade_effects.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/record/cluster_record.h"
#include "core/workflow/upgrade/rotated_passwords.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

QString listOfMembers(const QStringList &names)
{
    return names.join(QStringLiteral(", "));
}

QString clientEffect(const Snapshot &snapshot, const UpgradeReport &report)
{
    if (holdsClients(snapshot, report))
        return WorkflowText::tr("The pooler holds its clients meanwhile, for at most %1 s. Other clients are "
                                "disconnected.")
            .arg(poolerPauseLimit.count());
    if (pausesPooler(snapshot.project, snapshot.facts))
        return WorkflowText::tr("All clients are disconnected, because the downtime may not fit the pooler's longest "
                                "pause of %1 s.")
            .arg(poolerPauseLimit.count());
    return WorkflowText::tr("All clients are disconnected.");
}

void addKeptDataEffects(OperationForecast &seen, const Snapshot &snapshot, const UpgradeState &state)
{
    QStringList keepers = memberNames(snapshot.project);
    keepers.removeIf([&](const QString &member) { return state.linked.contains(member); });
    seen.effects << WorkflowText::tr("The PostgreSQL %1 data is kept on %2 for a rollback, until you remove it.")
                        .arg(QString::number(state.from), listOfMembers(keepers));
    QStringList lines;
    if (!state.rebuilt.isEmpty())
        lines << WorkflowText::tr("The filesystems have no reflinks, so %1 is not upgraded. It is reinitialized "
                                  "afterwards, if its disks can hold the data twice; otherwise it stays stopped.")
                     .arg(listOfMembers(state.rebuilt));
    else if (keepers.contains(state.leader) && !hasReflinksOn(snapshot, state.leader))
        lines << WorkflowText::tr("The filesystems have no reflinks and no replica can be spared, so %1 copies all "
                                  "its data during the downtime.")
                     .arg(state.leader);
    if (state.linked.contains(state.leader))
        lines << WorkflowText::tr("A replica's data has no rows of unlogged tables, so a rollback would empty them.");
    seen.warn(lines);
}

} // namespace

bool holdsClients(const Snapshot &snapshot, const UpgradeReport &report)
{
    return pausesPooler(snapshot.project, snapshot.facts) && report.downtimeSeconds
           && *report.downtimeSeconds * 13 / 10 + poolerPauseWait.count() <= poolerPauseLimit.count();
}

void addUpgradeEffects(OperationForecast &seen, const Snapshot &snapshot, const UpgradeState &state,
                       const UpgradeReport &report)
{
    QStringList &lines = seen.effects;
    lines << WorkflowText::tr("PostgreSQL is stopped on all members while pg_upgrade runs on %1. If "
                              "pg_upgrade fails, PostgreSQL %2 is started again.")
                 .arg(state.leader)
                 .arg(state.from);
    lines << report.estimates() << clientEffect(snapshot, report);
    seen.downtime = (report.estimates().mid(0, 1) << clientEffect(snapshot, report)).join(QLatin1Char(' '));
    addKeptDataEffects(seen, snapshot, state);
    seen.warn(
        logicalEffectsOfUpgrade(clusterStatus(snapshot.project, snapshot.facts).logical, keepsLogicalSlots(state)));
    lines << WorkflowText::tr("The statistics are then refreshed, the extensions are updated, and the project gets "
                              "version %1.")
                 .arg(state.to);
    if (snapshot.project.backup.type != RepositoryType::None)
        lines << WorkflowText::tr("A full backup is taken. Earlier backups can then be restored only as a copy.");
}

std::vector<Loss> upgradeLosses(const Snapshot &snapshot, const UpgradeState &state, const UpgradeReport &report)
{
    std::vector<Loss> losses{
        {WorkflowText::tr("transactions that are still open when %1 is stopped").arg(snapshot.project.cluster),
         {},
         false}};
    if (!state.linked.isEmpty())
        losses.push_back({WorkflowText::tr("the PostgreSQL %1 data directory on %2, whose files the new version uses")
                              .arg(QString::number(state.from), listOfMembers(state.linked)),
                          {},
                          false});
    for (const UpgradeFinding &finding : report.findings) {
        if (finding.code == QLatin1String("lost-slot"))
            losses.push_back(
                {WorkflowText::tr("logical replication slot %1, with the changes that its consumer has not read")
                     .arg(finding.object)});
    }
    return losses;
}

void addRollbackEffects(OperationForecast &seen, const Snapshot &snapshot, const Rollback &rollback)
{
    const UpgradeState &state = rollback.state;
    seen.downtime = WorkflowText::tr("All clients are disconnected.");
    QStringList &lines = seen.effects;
    lines << WorkflowText::tr("PostgreSQL is stopped on all members, and %1 becomes the leader with the data as of %2.")
                 .arg(state.leader, momentText(rollback.stopped))
          << advise(
                 WorkflowText::tr(
                     "The PostgreSQL %1 data is kept on every member. To copy later changes from it, open it with %2."),
                 {QString::number(state.from), taskCommand(TaskId::Copies)});
    if (!state.rebuilt.isEmpty())
        lines << WorkflowText::tr("These members have no data from before the upgrade, and are reinitialized: %1.")
                     .arg(listOfMembers(state.rebuilt));
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    seen.warn(logicalEffectsOfRestore(status.logical));
    if (rollback.isFromReplica)
        addUnloggedTables(seen, status, WorkflowText::tr("No backup has them; to keep them, dump them first."));
    if (blocksWritesWithout(snapshot.project, state.rebuilt.size()))
        seen.warn(
            WorkflowText::tr("Writes are blocked until a replica is available, because synchronous mode is strict."));
    if (recordIn(snapshot.facts, snapshot.project.cluster).problem)
        seen.warn(WorkflowText::tr("The deployment record is unusable, so the passwords rotated since the upgrade are "
                                   "unknown. If PostgreSQL on %1 does not respond, they revert: rotate them again "
                                   "after the rollback.")
                      .arg(state.leader));
    if (const QStringList unknown = passwordsRotatedSince(snapshot, rollback.stopped).keys(Secret());
        !unknown.isEmpty())
        seen.warn(WorkflowText::tr("Your secrets lack the current passwords of these roles: %1. If PostgreSQL on %2 "
                                   "does not respond, rotate them after the rollback.")
                      .arg(unknown.join(QStringLiteral(", ")), state.leader));
    if (snapshot.project.backup.type != RepositoryType::None)
        lines << WorkflowText::tr("A full backup is taken. Earlier backups can then be restored only as a copy.");
    lines << WorkflowText::tr("The project gets version %1. If you have deployed changes to roles or "
                              "databases since the upgrade, deploy again afterwards.")
                 .arg(state.to);
}

std::vector<Loss> rollbackLosses(const Snapshot &snapshot, const Rollback &rollback)
{
    std::vector<Loss> losses{
        {WorkflowText::tr("all changes made to %1 since the upgrade at %2")
             .arg(snapshot.project.cluster, momentText(rollback.stopped)),
         {WorkflowText::tr("covers the last %1").arg(spanText(rollback.stopped.secsTo(snapshot.when)))}}};
    if (rollback.isFromReplica)
        losses.push_back({WorkflowText::tr("the rows of unlogged tables, because the kept data is a replica's")});
    return losses;
}

QStringList keptLocations(const Snapshot &snapshot, const UpgradeState &state)
{
    QStringList locations;
    for (const QString &member : memberNames(snapshot.project)) {
        const QString path = dataDirectoryOn(snapshot, member) + replacedSuffix(state, member);
        const bool isKept =
            dataVersionOn(snapshot, member) == state.from || snapshot.facts.value(member).oldCopies.contains(path);
        if (isKept && !state.linked.contains(member))
            locations << member + QLatin1Char(':') + path;
    }
    return locations;
}

} // namespace howdah
