#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/sql_text.h"
#include "core/base/task_table.h"

namespace howdah {

namespace {

Advice terminateHint(const QString &host, const QString &pid)
{
    return withCommand(AlertText::tr("End the transaction, or terminate the session."),
                       taskCommand(TaskId::Activity, QStringLiteral("PROJECT %1 --terminate ").append(pid), host));
}

void addSessionAlerts(const AlertLimits &limits, const QString &host, const ServerRisks &risks,
                      std::vector<Alert> &found)
{
    if (const auto &idle = risks.idleInTransaction; idle && idle->seconds >= limits.longTransaction)
        found.push_back(
            alertOn(host, AlertKind::IdleTransaction, AlertLevel::Warning,
                    AlertText::tr("%1: session %2 (user %3) has been idle in transaction for %4.")
                        .arg(host, QString::number(idle->pid), idle->user, spanText(idle->seconds)),
                    AlertText::tr("the session holds its locks and can prevent VACUUM from removing dead rows"),
                    terminateHint(host, QString::number(idle->pid))));
    if (const auto &wait = risks.lockWait; wait && wait->seconds >= limits.lockWaitLong)
        found.push_back(alertOn(host, AlertKind::LockWait, AlertLevel::Warning,
                                AlertText::tr("%1: session %2 (user %3) has been waiting for a lock for %4.")
                                    .arg(host, QString::number(wait->pid), wait->user, spanText(wait->seconds)),
                                AlertText::tr("other sessions may queue behind it until all connections are in use"),
                                withCommand(AlertText::tr("Find and end the blocking transaction."),
                                            taskCommand(TaskId::Activity, "PROJECT %1", host))));
}

void addHorizonAlert(const QString &host, const HorizonFact &horizon, std::vector<Alert> &found)
{
    QString holder = AlertText::tr("session %1 is holding back the xmin horizon").arg(horizon.name);
    Advice next = terminateHint(host, horizon.name);
    if (horizon.holder == HorizonFact::Holder::Standby) {
        holder = AlertText::tr("standby %1 is holding back the xmin horizon").arg(horizon.name);
        next = AlertText::tr("End the oldest transaction on that standby.");
    } else if (horizon.holder == HorizonFact::Holder::Slot) {
        holder = AlertText::tr("replication slot %1 is holding back the xmin horizon").arg(horizon.name);
        next =
            AlertText::tr("Start the slot's consumer or end its oldest transaction, or drop the slot if it is unused.");
    }
    found.push_back(alertOn(host, AlertKind::XminHorizon, AlertLevel::Warning,
                            AlertText::tr("%1: VACUUM cannot remove the dead rows of the last %2 million transactions.")
                                .arg(host)
                                .arg(horizon.age / 1'000'000),
                            holder, next));
}

} // namespace

void addTransactionAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    for (auto facts = sight.input.facts.cbegin(); facts != sight.input.facts.cend(); ++facts) {
        if (!facts->live)
            continue;
        const ServerRisks &risks = facts->live->risks;
        addSessionAlerts(sight.limits, facts.key(), risks, found);
        if (facts->live->inRecovery)
            continue;
        if (const auto &prepared = risks.prepared; prepared && prepared->seconds >= sight.limits.preparedLong)
            found.push_back(alertOn(
                facts.key(), AlertKind::PreparedTransaction, AlertLevel::Warning,
                AlertText::tr("Prepared transaction %1 in database %2 has been open for %3.")
                    .arg(sqlLiteral(prepared->gid), prepared->database, spanText(prepared->seconds)),
                AlertText::tr("the transaction holds its locks and prevents VACUUM from removing dead rows, even after "
                              "a restart"),
                AlertText::tr("Check the outcome with its transaction manager, then run COMMIT PREPARED %1 or ROLLBACK "
                              "PREPARED %1 in that database.")
                    .arg(sqlLiteral(prepared->gid))));
        if (risks.horizon && risks.horizon->age >= sight.limits.horizonAge)
            addHorizonAlert(facts.key(), *risks.horizon, found);
    }
}

} // namespace howdah
