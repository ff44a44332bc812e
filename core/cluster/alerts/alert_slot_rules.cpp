#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/project/availability/withheld_slots.h"
#include "core/project/member_slot.h"

#include <algorithm>

namespace howdah {

namespace {

QString dropSlotHint(const AlertInput &input, const QString &host, const QString &slot)
{
    if (slotNames(input.project.postgres.logicalSlots).contains(slot))
        return AlertText::tr("remove it from postgres.slots and deploy");
    return AlertText::tr("run on %1: SELECT pg_drop_replication_slot('%2')").arg(host, slot);
}

QString slotOutlook(const AlertInput &input, const SlotFact &slot)
{
    if (!slot.safe)
        return AlertText::tr("WAL accumulates until the disk is full");
    const qint64 left = std::max<qint64>(0, *slot.safe);
    const QString text = AlertText::tr("the slot will be invalidated after another %1 of WAL").arg(bytesText(left));
    const std::optional<qint64> seconds = secondsToWrite(input.status, left, input.now);
    return seconds ? AlertText::tr("%1, in about %2 at the recent rate").arg(text, spanText(*seconds)) : text;
}

std::optional<Alert> slotAlert(const AlertSight &sight, const QString &host, const SlotFact &slot)
{
    const std::vector<MemberStatus> &members = sight.input.status.members;
    const auto owner = std::find_if(members.begin(), members.end(), [&](const MemberStatus &member) {
        return slot.physical && memberSlotName(member.name) == slot.name;
    });
    if (slot.lost && owner != members.end())
        return alertOn(
            host, AlertKind::SlotLost, AlertLevel::Warning,
            AlertText::tr("%1: the replication slot of member %2 is invalidated.").arg(host, owner->name),
            AlertText::tr("the slot no longer retains WAL, and PostgreSQL 18 and later refuse to stream from it"),
            byDeploying(AlertText::tr(
                            "Deploy the project to recreate the slot, and reinitialize %1 if it still does not stream.")
                            .arg(owner->name)));
    if (slot.lost && sight.input.status.logical.unusableCopies.value(host).contains(slot.name))
        return alertOn(
            host, AlertKind::SlotLost, AlertLevel::Warning,
            AlertText::tr("%1: its copy of replication slot %2 would not work after a promotion.").arg(host, slot.name),
            AlertText::tr("the slot needs WAL that this replica does not have"),
            AlertText::tr(
                "Let the slot’s consumer catch up; Patroni then copies the slot again, which restarts the replica."));
    if (slot.lost)
        return alertOn(host, AlertKind::SlotLost, AlertLevel::Warning,
                       AlertText::tr("%1: replication slot %2 is invalidated.").arg(host, slot.name),
                       AlertText::tr("its consumer cannot resume and must be resynchronized with a new slot"),
                       AlertText::tr("To drop the slot, %1.").arg(dropSlotHint(sight.input, host, slot.name)));
    // A member that is down or lags has its own alert.
    const bool nearLimit = slot.safe && *slot.safe < slot.retained;
    if (owner != members.end()
        || (!nearLimit && (slot.active || slot.retained < (qint64{sight.limits.slotRetentionMegabytes} << 20))))
        return std::nullopt;
    return alertOn(host, AlertKind::SlotRetention, AlertLevel::Warning,
                   (slot.active ? AlertText::tr("%1: replication slot %2 retains %3 of WAL.")
                                : AlertText::tr("%1: replication slot %2 is inactive and retains %3 of WAL."))
                       .arg(host, slot.name, bytesText(slot.retained)),
                   slotOutlook(sight.input, slot),
                   AlertText::tr("Check that the slot’s consumer is running and keeping up; to drop the slot, %1.")
                       .arg(dropSlotHint(sight.input, host, slot.name)));
}

} // namespace

void addSlotAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    for (auto facts = sight.input.facts.cbegin(); facts != sight.input.facts.cend(); ++facts) {
        if (!facts->live)
            continue;
        for (const SlotFact &slot : facts->live->risks.replicationSlots) {
            if (const std::optional<Alert> alert = slotAlert(sight, facts.key(), slot)) {
                found.push_back(*alert);
                found.back().subject += QLatin1Char('/') + slot.name;
            }
        }
    }
}

} // namespace howdah
