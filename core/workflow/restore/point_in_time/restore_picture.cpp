#include "core/workflow/restore/point_in_time/restore_picture.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/plan/context.h"
#include "core/workflow/restore/point_in_time/restore_space.h"
#include "core/workflow/restore/point_in_time/restore_steps.h"
#include "core/workflow/restore/point_in_time/restore_target.h"

namespace howdah {

namespace {

/// Puts the picture of one restore together.
class Restoring {
public:
    Restoring(const Project &project, const ClusterFacts &facts, RestoreOrder order, const QDateTime &now)
        : project_(project),
          facts_(facts),
          status_(clusterStatus(project, facts)),
          order_(withLeaderTimeline(std::move(order))),
          target_(assessTarget(project_, status_, facts_, order_, now)),
          sizing_(project_, status_, facts_, target_.backup)
    {
        if (target_.isEarlier) // timelines start again with each major version
            order_.leaderTimeline = 0;
        if (order_.on.isEmpty())
            order_.on = sizing_.bestMember(order_);
        cost_ = sizing_.cost(order_);
    }

    RecoveryPicture picture();

private:
    [[nodiscard]] RestoreOrder withLeaderTimeline(RestoreOrder order) const;
    [[nodiscard]] QString dataOf(const QString &member) const { return sizing_.dataOf(member, order_); }
    [[nodiscard]] std::optional<qint64> roomOn(const QString &member) const;
    [[nodiscard]] RestoreMembers members() const;
    [[nodiscard]] std::optional<Error> refusedCluster() const;
    [[nodiscard]] std::optional<Error> refusedTarget() const { return target_.refused; }
    [[nodiscard]] std::optional<Error> refusedInPlace() const;
    [[nodiscard]] std::optional<Error> refusedLayout() const { return sizing_.refusedLayout(order_); }
    [[nodiscard]] std::optional<Error> refusedRoom() const;
    [[nodiscard]] QStringList found() const;
    void addEffects(OperationForecast &forecast) const;
    [[nodiscard]] std::vector<Loss> losses() const;

    const Project &project_;
    const ClusterFacts &facts_;
    const ClusterStatus status_;
    RestoreOrder order_;
    const TargetAssessment target_;
    const RestoreSizing sizing_;
    RestoreCost cost_;
};

RestoreOrder Restoring::withLeaderTimeline(RestoreOrder order) const
{
    order.leaderTimeline = leaderTimeline(status_, facts_);
    return order;
}

std::optional<qint64> Restoring::roomOn(const QString &member) const
{
    const auto facts = facts_.constFind(member);
    const Mount *mount = facts == facts_.constEnd() ? nullptr : mountOf(dataOf(member), *facts);
    return mount == nullptr ? std::nullopt : std::optional(mount->available);
}

RestoreMembers Restoring::members() const
{
    RestoreMembers members{status_.leader, {}, {}, !status_.logical.declared.empty(), status_.site.has_value()};
    for (const MemberStatus &member : status_.members) {
        members.data.insert(member.name, dataOf(member.name));
        if (member.name != order_.on && member.name != status_.leader)
            members.replicas << member.name;
    }
    return members;
}

std::optional<Error> Restoring::refusedCluster() const
{
    if (project_.backup.type == RepositoryType::None)
        return refusal("no-repository", Words::tr("%1 has no backup repository").arg(project_.cluster),
                       Words::tr("configure a repository in the project, then deploy"));
    if (status_.leader.isEmpty())
        return refusal("no-leader", Words::tr("the cluster has no leader"),
                       advise(Words::tr("run %1 first, so that the newest data is preserved as well"),
                              {taskCommand(TaskId::Recover)}));
    if (!project_.findHost(order_.on) || !project_.findHost(order_.on)->has(Role::Postgres))
        return refusal("unknown-member", Words::tr("%1 is not a member of the cluster").arg(order_.on),
                       Words::tr("specify a database host of the project, or omit the host"));
    QStringList away;
    for (const MemberStatus &member : status_.members) {
        const bool concerned = !order_.onlyCopy || member.name == order_.on;
        if (!member.inProject && (concerned || member.name == status_.leader))
            return notInProject(member.name);
        if (!concerned || !dataOf(member.name).isEmpty())
            continue;
        if (sizing_.hasOnlyWorkingCopy(member.name))
            return refusal("restore-interrupted",
                           Words::tr("an interrupted restore has left %1 without data").arg(member.name),
                           advise(Words::tr("continue on that member with --in-place, or reinitialize it with %1"),
                                  {taskCommand(TaskId::Recover)}));
        away << member.name;
    }
    if (!away.isEmpty())
        return refusal("host-unreadable",
                       Words::tr("could not inspect the data directory on %1").arg(away.join(QStringLiteral(", "))),
                       Words::tr("every member must be available; a member that rejoined later would bring back data "
                                 "from before the restore"));
    const MemberStatus *on = memberOf(status_, order_.on);
    if (on != nullptr && on->noFailover && !order_.onlyCopy)
        return refusal(
            "no-candidate",
            Words::tr("%1 is tagged nofailover and cannot become the leader after the restore").arg(order_.on),
            Words::tr("run the restore on another member"));
    if (status_.paused && !order_.onlyCopy)
        return refusal("cluster-paused",
                       Words::tr("the cluster is paused, so stopping Patroni would leave PostgreSQL running"),
                       advise(Words::tr("run %1 first"), {taskCommand(TaskId::Resume)}));
    return std::nullopt;
}

std::optional<Error> Restoring::refusedInPlace() const
{
    if (order_.inPlace && order_.onlyCopy)
        return refusal("unsupported-request", Words::tr("a restore cannot be both in place and only a copy"),
                       Words::tr("choose one of them"));
    if (order_.inPlace && order_.on == status_.leader)
        return refusal(
            "member-is-leader",
            Words::tr("an in-place restore cannot run on the leader %1, whose data must stay untouched").arg(order_.on),
            Words::tr("run it on a replica that can become the leader; add one if there is none"));
    if (order_.inPlace && status_.members.size() == 2 && project_.patroni.synchronousMode == SynchronousMode::Strict)
        return refusal(
            "writes-would-block",
            Words::tr("an in-place restore stops the only replica, so strict synchronous mode would block all writes"),
            Words::tr("set patroni.synchronous_mode to on and deploy, or add a member"));
    return std::nullopt;
}

std::optional<Error> Restoring::refusedRoom() const
{
    QStringList tight;
    for (const RestoreSpace &space : cost_.space) {
        if (!space.fits())
            tight << Words::tr("%1 has %2 free on %3 and needs %4")
                         .arg(space.member, bytesText(space.available), space.mountPoint, bytesText(space.needed));
    }
    if (tight.isEmpty())
        return std::nullopt;
    return refusal("disk-space",
                   Words::tr("not enough disk space for the restore: %1").arg(tight.join(QStringLiteral(", "))),
                   cost_.offersInPlace
                       ? Words::tr("free space or enlarge the disks, or restore in place (--in-place), which does not "
                                   "keep the current data directories")
                       : Words::tr("free space or enlarge the disks"));
}

QStringList Restoring::found() const
{
    QStringList lines;
    for (const MemberStatus &member : status_.members) {
        QString line = QStringLiteral("%1: %2, %3").arg(member.name, member.roleName(), member.state);
        if (member.timeline > 0)
            line += Words::tr(", timeline %1").arg(member.timeline);
        if (const std::optional<qint64> room = roomOn(member.name))
            line += Words::tr("; %1 free on its data disk").arg(bytesText(*room));
        lines << line;
    }
    return lines + target_.found;
}

void Restoring::addEffects(OperationForecast &forecast) const
{
    const QString &on = order_.on;
    const std::optional<RestoreEstimate> estimate =
        order_.earlier.isSet() ? std::nullopt : restoreEstimate(status_, std::max(order_.repository, 1));
    const QString amount = cost_.method == RestoreMethod::FullCopy
                               ? restoreEstimateText(estimate)
                               : Words::tr("It starts from that member’s files and downloads only what differs, which "
                                           "is usually faster than a full restore. %1")
                                     .arg(restoreEstimateText(estimate));
    QStringList &lines = forecast.effects;
    lines << Words::tr("The cluster stays available while %1 restores the backup and replays WAL. %2").arg(on, amount);
    if (order_.onlyCopy) {
        lines << Words::tr(
                     "The restored data directory is placed next to the current one on %1. Nothing else is changed.")
                     .arg(on);
        return;
    }
    forecast.downtime = cost_.downtime;
    if (order_.inPlace)
        forecast.warn(
            Words::tr("%1 is not a replica during that time. If the restore fails, it must be reinitialized.").arg(on));
    lines << Words::tr("PostgreSQL is then stopped on all members until %1 becomes the leader with the restored data. "
                       "Expect about a minute of downtime.")
                 .arg(on);
    if (status_.members.size() > 1)
        lines << Words::tr("%1 runs without replicas until the other members are rewound or reinitialized.").arg(on);
    forecast.warn(strictModeWarnings(project_));
    if (order_.inPlace)
        forecast.warn(
            Words::tr("No current data directory is kept. The one on %1 is overwritten last, after the restored "
                      "data is verified and backed up. The previous state then exists only in the repository.")
                .arg(status_.leader));
    else
        lines << Words::tr("The current data directories are renamed and kept on the members until you remove them.");
}

std::vector<Loss> Restoring::losses() const
{
    QStringList details{target_.lostSpan,
                        Words::tr("system identifier %1")
                            .arg(facts_.value(status_.leader).control.value(dataOf(status_.leader)).systemIdentifier)};
    details.removeAll(QString());
    std::vector<Loss> losses{{target_.lost, details}};
    if (order_.inPlace)
        losses.push_back({Words::tr("the current data directories of all members"), {}});
    return losses;
}

RecoveryPicture Restoring::picture()
{
    RecoveryPicture picture;
    picture.restore = order_;
    picture.found = found();
    picture.cost = cost_;
    OperationForecast &forecast = picture.forecast;
    forecast.title = target_.title;
    for (const auto check : {&Restoring::refusedCluster, &Restoring::refusedTarget, &Restoring::refusedInPlace,
                             &Restoring::refusedLayout, &Restoring::refusedRoom}) {
        if (!forecast.refused)
            forecast.refused = (this->*check)();
    }
    if (forecast.refused) {
        picture.summary = forecast.refused->what;
        return picture;
    }
    picture.verdict = RecoveryVerdict::Restore;
    picture.summary = forecast.title + QLatin1Char('.');
    picture.steps = restoreSteps(order_, members());
    forecast.effects = target_.effects;
    addEffects(forecast);
    forecast.danger = order_.onlyCopy ? 1 : 3;
    if (!order_.onlyCopy) {
        forecast.warn(logicalEffectsOfRestore(status_.logical));
        forecast.peril = {project_.cluster, losses()};
        picture.withheld = status_.logical.declared;
    }
    return picture;
}

} // namespace

int leaderTimeline(const ClusterStatus &status, const ClusterFacts &facts)
{
    // The member list in etcd lags behind the leader's own answer.
    const MemberStatus *leader = memberOf(status, status.leader);
    const QJsonObject own = facts.value(status.leader).patroni.value_or(QJsonObject());
    return own[QLatin1String("timeline")].toInt(leader == nullptr ? 0 : leader->timeline);
}

// The copy is promoted with an empty archive_command, so it can be verified while its new timeline waits in pg_wal. If the restore is interrupted,
// `recover` repairs it (cut_restore.h): before the copy has replaced a data directory, the old ones get their names back, because only the old
// leader has the last rows; afterwards the restore is completed. No replica is reinitialized before there is a backup on the new timeline.
RecoveryPicture restorePicture(const Project &project, const ClusterFacts &facts, RestoreOrder order,
                               const QDateTime &now)
{
    RecoveryPicture refused;
    refused.forecast.refused = refusalOfForeign(project);
    return project.isForeign() ? refused : Restoring(project, facts, std::move(order), now).picture();
}

} // namespace howdah
