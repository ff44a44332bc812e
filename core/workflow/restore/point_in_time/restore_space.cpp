#include "core/workflow/restore/point_in_time/restore_space.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/restore_reserve.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/point_in_time/restore_picture.h"

#include <algorithm>
#include <tuple>

namespace howdah {

namespace {

constexpr qint64 replayedWal = 64LL << 20; // the segments that a copy holds while it replays

bool isWalPart(const DataPart &part)
{
    return part.link == QLatin1String("pg_wal");
}

bool allFit(const std::vector<RestoreSpace> &space)
{
    return std::ranges::all_of(space, &RestoreSpace::fits);
}

/// Backups are taken on the leader, and Patroni's history names the member that was promoted at the end of each timeline.
QString leaderDuring(const BackupStatus &backup, const Project &project, const ClusterStatus &status,
                     const ClusterFacts &facts)
{
    if (std::ranges::count(status.earlierBackups, backup.label, &BackupStatus::label) > 0)
        return {}; // no member has files of its version
    const int timeline = backup.walFrom.left(8).toInt(nullptr, 16);
    if (timeline == 0 || timeline == leaderTimeline(status, facts))
        return status.leader;
    for (const QJsonValue entry : facts.value(status.leader).patroniHistory.value_or(QJsonArray())) {
        if (entry[0].toInt() == timeline - 1 && entry[4].isString())
            return entry[4].toString();
    }
    const Host *first = project.firstLeader();
    return timeline == 1 && first != nullptr ? first->name : status.leader;
}

/// The bytes that a part takes beyond what the member has. `shares`: unchanged blocks take no space.
qint64 growthOf(const DataPart &part, bool shares, bool restores, const RestoreOrder &order)
{
    if (order.inPlace)
        return 0;
    if (isWalPart(part))
        return replayedWal + (shares || restores ? 0 : std::max<qint64>(part.size, 0));
    // How much has changed since the backup is not known beforehand. If it is more, the restore stops at the reserve.
    return shares ? part.size / 50 : fullCopySpace(part.size);
}

} // namespace

QString obstacleText(const DataPart &part)
{
    if (part.obstacle == QLatin1String("mount-point"))
        return Words::tr("it is a mount point");
    if (part.obstacle == QLatin1String("nested"))
        return Words::tr("it is inside the data directory or another tablespace, or contains one");
    if (part.obstacle == QLatin1String("symlink"))
        return Words::tr("it is a symbolic link");
    if (part.obstacle == QLatin1String("owner"))
        return Words::tr("postgres does not own it");
    if (part.obstacle == QLatin1String("shared"))
        return Words::tr("it also contains files that do not belong to the tablespace");
    return Words::tr("it does not exist");
}

RestoreSizing::RestoreSizing(const Project &project, const ClusterStatus &status, const ClusterFacts &facts,
                             const std::optional<BackupStatus> &backup)
    : status_(status),
      facts_(facts),
      size_(
          std::max(backup ? backup->databaseSize : 0, status.backups.empty() ? 0 : status.backups.back().databaseSize)),
      backedUp_(backup ? leaderDuring(*backup, project, status, facts) : status.leader)
{}

QString RestoreSizing::dataOf(const QString &member, const RestoreOrder &order) const
{
    const auto facts = facts_.constFind(member);
    if (facts == facts_.constEnd())
        return {};
    if (!facts->control.isEmpty())
        return facts->control.firstKey();
    return order.inPlace && member == order.on && hasOnlyWorkingCopy(member) ? facts->dataParts.front().path
                                                                             : QString();
}

bool RestoreSizing::hasOnlyWorkingCopy(const QString &member) const
{
    const auto facts = facts_.constFind(member);
    return facts != facts_.constEnd() && facts->control.isEmpty() && !facts->dataParts.empty()
           && facts->partialCopies.contains(workingCopy(facts->dataParts.front().path));
}

/// If a size is not known, the data directory counts as the whole database.
std::vector<DataPart> RestoreSizing::partsOf(const QString &member, const RestoreOrder &order) const
{
    std::vector<DataPart> parts = facts_.value(member).dataParts;
    if (parts.empty())
        parts.push_back({{}, dataOf(member, order)});
    qint64 known = 0;
    for (const DataPart &part : parts)
        known += isWalPart(part) ? 0 : std::max<qint64>(part.size, 0);
    for (DataPart &part : parts) {
        if (part.size < 0 && !isWalPart(part)) {
            part.size = std::max<qint64>(size_ - known, 0);
            known += part.size;
        }
    }
    return parts;
}

/// On another member nearly every file differs from the backup, because of hint bits and page checksums.
bool RestoreSizing::isSeeded(const QString &member, const RestoreOrder &order) const
{
    return member == backedUp_ && std::ranges::any_of(partsOf(member, order), [](const DataPart &part) {
               return part.hasReflinks && !isWalPart(part);
           });
}

std::vector<RestoreSpace> RestoreSizing::spaceOn(const QString &member, const RestoreOrder &order) const
{
    const HostFacts facts = facts_.value(member);
    const QString data = dataOf(member, order);
    const bool restores = member == order.on;
    const QString suffix = restoredCopy(data, order).mid(data.size());
    QMap<QString, qint64> growth; // by mount point
    qint64 dropped = size_;
    const Mount *roomiest = nullptr;
    for (const DataPart &part : partsOf(member, order)) {
        const Mount *mount = mountOf(part.path, facts);
        if (mount == nullptr)
            continue;
        const bool shares = part.hasReflinks && (!restores || member == backedUp_);
        const qint64 restored = restores && !order.inPlace ? facts.partialCopies.value(part.path + suffix) : 0;
        growth[mount->target] += growthOf(part, shares, restores, order) - restored;
        if (isWalPart(part))
            continue;
        dropped -= part.size;
        if (roomiest == nullptr || mount->available > roomiest->available)
            roomiest = mount;
    }
    // What was dropped since the backup comes back. Its tablespace is not known, so the restore is refused only if it fits nowhere.
    if (roomiest != nullptr && dropped > 0)
        growth[roomiest->target] += dropped;
    std::vector<RestoreSpace> space;
    for (auto it = growth.cbegin(); it != growth.cend(); ++it) {
        const Mount *mount = facts.mountAt(it.key());
        if (mount != nullptr)
            space.push_back(
                {member, it.key(), std::max<qint64>(it.value(), 0) + restoreReserve(*mount), mount->available});
    }
    return space;
}

std::vector<RestoreSpace> RestoreSizing::space(const RestoreOrder &order) const
{
    std::vector<RestoreSpace> all;
    for (const MemberStatus &member : status_.members) {
        if (order.onlyCopy && member.name != order.on)
            continue;
        const std::vector<RestoreSpace> own = spaceOn(member.name, order);
        all.insert(all.end(), own.begin(), own.end());
    }
    return all;
}

QString RestoreSizing::bestMember(const RestoreOrder &order) const
{
    QString best = status_.leader;
    std::optional<std::tuple<bool, bool, bool, bool, bool, qint64>> bestRank;
    for (const MemberStatus &member : status_.members) {
        RestoreOrder trial = order;
        trial.on = member.name;
        const QString data = dataOf(member.name, trial);
        const bool leads = member.name == status_.leader;
        if (data.isEmpty() || member.noFailover || (leads && order.inPlace))
            continue;
        const std::vector<RestoreSpace> own = spaceOn(member.name, trial);
        const bool hasFewestChanges = order.inPlace ? member.name == backedUp_ : isSeeded(member.name, trial);
        const HostFacts facts = facts_.value(member.name);
        // Other things being equal a replica is used, because a restore loads its host's disks and network.
        const std::tuple rank(facts.control.isEmpty(), allFit(own),
                              facts.partialCopies.contains(restoredCopy(data, trial)), hasFewestChanges, !leads,
                              own.empty() ? 0 : own.front().available);
        if (!bestRank || rank > *bestRank) {
            bestRank = rank;
            best = member.name;
        }
    }
    return best;
}

bool RestoreSizing::fitsInPlace(RestoreOrder order) const
{
    order.inPlace = true;
    order.on = bestMember(order);
    return order.on != status_.leader && allFit(space(order));
}

RestoreCost RestoreSizing::cost(const RestoreOrder &order) const
{
    RestoreCost cost;
    cost.space = space(order);
    if (order.inPlace) {
        cost.method = RestoreMethod::InPlace;
        cost.methodText = Words::tr("In place on %1; the current data is not kept").arg(order.on);
    } else if (isSeeded(order.on, order)) {
        cost.method = RestoreMethod::Reflink;
        cost.methodText = Words::tr("Reflink copy on %1; only changed data is downloaded").arg(order.on);
    } else {
        cost.methodText = Words::tr("Full copy on %1").arg(order.on);
    }
    cost.downtime = order.onlyCopy ? Words::tr("None") : Words::tr("About a minute, after the data is restored");
    cost.offersInPlace = !order.inPlace && !order.onlyCopy && !allFit(cost.space) && fitsInPlace(order);
    return cost;
}

std::optional<Error> RestoreSizing::refusedLayout(const RestoreOrder &order) const
{
    for (const MemberStatus &member : status_.members) {
        if (order.onlyCopy && member.name != order.on)
            continue;
        for (const DataPart &part : partsOf(member.name, order)) {
            // A copy alone renames nothing, but its parts must be on the same disks and outside the original.
            const bool blocksCopy =
                part.obstacle == QLatin1String("mount-point") || part.obstacle == QLatin1String("nested");
            if (order.onlyCopy ? blocksCopy : !part.obstacle.isEmpty())
                return refusal(
                    "data-layout",
                    Words::tr("a restore cannot replace %1 on %2, because %3")
                        .arg(part.path, member.name, obstacleText(part)),
                    Words::tr("give it a directory of its own below the mount point; see Tablespaces and WAL "
                              "in the restore manual"));
        }
    }
    return std::nullopt;
}

} // namespace howdah
