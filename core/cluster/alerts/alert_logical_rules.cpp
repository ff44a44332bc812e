#include "core/cluster/alerts/alert_rules.h"

#include "core/base/sql_text.h"
#include "core/base/task_table.h"
#include "core/project/availability/withheld_slots.h"

namespace howdah {

namespace {

Alert withheldSlotAlert(const LogicalSlot &slot, bool exists)
{
    Alert alert =
        alertOn({}, AlertKind::SlotWithheld, AlertLevel::Problem,
                AlertText::tr("Replication slot %1 of database %2 is withheld.").arg(slot.name, slot.database),
                AlertText::tr("after a restore, upgrade, rollback or site promotion, its consumer would have skipped "
                              "rows without an error"),
                withCommand(AlertText::tr("Reset the consumer, and then release the slot."),
                            taskCommand(TaskId::ReleaseSlots, "PROJECT %1", slot.name)));
    if (exists) { // recover has reverted an interrupted restore, or the consumer has created the slot
        alert.cause = AlertText::tr("it exists on the leader, but does not move to a new one");
        alert.next =
            withCommand(AlertText::tr("Release the slot."), taskCommand(TaskId::ReleaseSlots, "PROJECT %1", slot.name));
    }
    alert.subject = slot.name;
    return alert;
}

Alert failingSubscriptionAlert(const QString &leader, const QString &subject, const QString &what, const QString &cause)
{
    Alert alert = alertOn(leader, AlertKind::SubscriptionFailing, AlertLevel::Warning, what, cause,
                          AlertText::tr("Check the PostgreSQL log on %1; until the subscription runs, its "
                                        "publisher retains WAL.")
                              .arg(leader));
    alert.subject = subject;
    return alert;
}

/// With asynchronous replication, the DBA has accepted that a failover loses commits, but may expect the publisher to send them again.
Alert unsafeSubscriptionAlert(const SubscriptionFact &subscription, bool isClusterSynchronous)
{
    const QString sql =
        QStringLiteral("ALTER SUBSCRIPTION %1 SET (synchronous_commit = on)").arg(sqlIdentifier(subscription.name));
    Alert alert =
        alertOn({}, AlertKind::SubscriptionUnsafe, isClusterSynchronous ? AlertLevel::Warning : AlertLevel::Notice,
                AlertText::tr("Subscription %1 of database %2 can lose rows in a failover, without an error.")
                    .arg(subscription.name, subscription.database),
                AlertText::tr("it confirms changes to its publisher before a replica has them"),
                (isClusterSynchronous
                     ? AlertText::tr("Run in that database: %1.")
                     : AlertText::tr("Set patroni.synchronous_mode to on and deploy, and run in that database: %1."))
                    .arg(sql));
    alert.subject = subscription.database + QLatin1Char('/') + subscription.name;
    return alert;
}

} // namespace

void addLogicalAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    for (const LogicalSlot &slot : status.logical.withheld)
        found.push_back(withheldSlotAlert(slot, slotNames(status.logical.present).contains(slot.name)));
    const bool isSynchronous = status.patroni.synchronousMode != SynchronousMode::Off;
    for (const SubscriptionFact &one : status.logical.subscriptions) {
        if (one.failing)
            found.push_back(failingSubscriptionAlert(
                status.leader, one.database + QLatin1Char('/') + one.name,
                AlertText::tr("Subscription %1 of database %2 is not receiving changes.").arg(one.name, one.database),
                one.enabled ? AlertText::tr("its worker cannot connect, or stops at a change that it cannot apply")
                            : AlertText::tr("it is disabled, for example by an upgrade or by disable_on_error")));
        if (one.enabled && status.members.size() > 1 && (one.asynchronous || !isSynchronous))
            found.push_back(unsafeSubscriptionAlert(one, isSynchronous));
    }
    const std::optional<HealthFacts> &health = hostIn(sight.input.facts, status.leader).health;
    for (const FailedTableCopy &copy : health ? health->failedCopies : std::vector<FailedTableCopy>())
        found.push_back(failingSubscriptionAlert(
            status.leader, QStringList{copy.database, copy.subscription, copy.table}.join(QLatin1Char('/')),
            AlertText::tr("Subscription %1 of database %2 cannot copy table %3.")
                .arg(copy.subscription, copy.database, copy.table),
            AlertText::tr("its initial synchronization fails, for example at rows that the table already has")));
}

} // namespace howdah
