#include "core/recovery/restore_picture.h"

#include "core/base/amount.h"
#include "core/cluster/operation/copy_estimate.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/member_detail.h"
#include "core/plan/context.h"
#include "core/recovery/restore_target.h"

namespace howdah {

namespace {

/// Puts the picture of one restore together.
class Restoring {
public:
    Restoring(const Project &project, const ClusterFacts &facts, RestoreOrder order, const QDateTime &now)
        : project_(project), facts_(facts), status_(clusterStatus(project, facts)), order_(std::move(order))
    {
        if (order_.on.isEmpty())
            order_.on = roomiest();
        order_.leaderTimeline = leaderTimeline(status_, facts_);
        target_ = assessTarget(project_, status_, facts_, order_, now);
    }

    RecoveryPicture picture();

private:
    [[nodiscard]] QString dataOf(const QString &member) const;
    [[nodiscard]] std::optional<qint64> roomOn(const QString &member) const;
    [[nodiscard]] qint64 needed() const;
    [[nodiscard]] QString roomiest() const;
    [[nodiscard]] QStringList others() const;
    [[nodiscard]] std::optional<Error> refusedCluster() const;
    [[nodiscard]] std::optional<Error> refusedTarget() const { return target_.refused; }
    [[nodiscard]] std::optional<Error> refusedRoom() const;
    [[nodiscard]] QStringList found() const;
    [[nodiscard]] QStringList effects() const;
    [[nodiscard]] std::vector<RecoveryStep> steps() const;

    const Project &project_;
    const ClusterFacts &facts_;
    const ClusterStatus status_;
    RestoreOrder order_;
    TargetAssessment target_;
};

QString Restoring::dataOf(const QString &member) const
{
    const auto facts = facts_.constFind(member);
    return facts == facts_.constEnd() || facts->control.isEmpty() ? QString() : facts->control.firstKey();
}

std::optional<qint64> Restoring::roomOn(const QString &member) const
{
    const auto facts = facts_.constFind(member);
    const Mount *mount = facts == facts_.constEnd() ? nullptr : mountOf(dataOf(member), *facts);
    return mount == nullptr ? std::nullopt : std::optional(mount->available);
}

/// A tenth more than the databases had at the last backup: they grow, and the log is replayed there.
qint64 Restoring::needed() const
{
    return status_.backups.empty() ? 0 : status_.backups.back().databaseSize / 10 * 11;
}

/// A replica, where there is one: the copying takes the host's disk and network.
QString Restoring::roomiest() const
{
    QString best;
    for (const MemberStatus &member : status_.members) {
        const bool better =
            best.isEmpty() || best == status_.leader || roomOn(member.name).value_or(0) > roomOn(best).value_or(0);
        if (member.name != status_.leader && !dataOf(member.name).isEmpty() && !member.noFailover && better)
            best = member.name;
    }
    return best.isEmpty() ? status_.leader : best;
}

/// All but the one that makes the copy; the leader last, so that its data are the newest that are put aside.
QStringList Restoring::others() const
{
    QStringList names;
    for (const MemberStatus &member : status_.members) {
        if (member.name != order_.on && member.name != status_.leader)
            names << member.name;
    }
    if (status_.leader != order_.on)
        names << status_.leader;
    return names;
}

std::optional<Error> Restoring::refusedCluster() const
{
    if (project_.backup.type == RepositoryType::None)
        return refusal(Words::tr("%1 has no backup repository").arg(project_.cluster),
                       Words::tr("configure a repository in the project, then deploy"));
    if (status_.leader.isEmpty())
        return refusal(Words::tr("the cluster has no leader"),
                       Words::tr("run howdahctl recover first, so that the newest data is preserved as well"));
    if (!project_.findHost(order_.on) || !project_.findHost(order_.on)->has(Role::Postgres))
        return refusal(Words::tr("%1 is not a member of the cluster").arg(order_.on),
                       Words::tr("specify a database host of the project, or omit the host"));
    QStringList away;
    for (const MemberStatus &member : status_.members) {
        const bool concerned = !order_.onlyCopy || member.name == order_.on;
        if (!member.inProject && (concerned || member.name == status_.leader))
            return notInProject(member.name);
        if (concerned && dataOf(member.name).isEmpty())
            away << member.name;
    }
    if (!away.isEmpty())
        return refusal(Words::tr("could not inspect the data directory on %1").arg(away.join(QStringLiteral(", "))),
                       Words::tr("every member must be available; a member that rejoined later would bring back data "
                                 "from before the restore"));
    const MemberStatus *on = memberOf(status_, order_.on);
    if (on != nullptr && on->noFailover && !order_.onlyCopy)
        return refusal(
            Words::tr("%1 is tagged nofailover and cannot become the leader after the restore").arg(order_.on),
            Words::tr("run the restore on another member"));
    if (status_.paused && !order_.onlyCopy)
        return refusal(Words::tr("the cluster is paused, so stopping Patroni would leave PostgreSQL running"),
                       Words::tr("run howdahctl resume first"));
    return std::nullopt;
}

std::optional<Error> Restoring::refusedRoom() const
{
    QStringList tight;
    for (const MemberStatus &member : status_.members) {
        const bool concerned = !order_.onlyCopy || member.name == order_.on;
        if (const std::optional<qint64> room = roomOn(member.name); concerned && room && *room < needed())
            tight << Words::tr("%1 has %2 free").arg(member.name, bytesText(*room));
    }
    if (tight.isEmpty())
        return std::nullopt;
    return refusal(
        Words::tr("not enough disk space for the restored data directory, which needs %1: %2")
            .arg(bytesText(needed()), tight.join(QStringLiteral(", "))),
        Words::tr(
            "free space on those disks or enlarge them; the existing data directories are kept, not overwritten"));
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

QStringList Restoring::effects() const
{
    QStringList lines{Words::tr("The cluster stays available while %1 restores the backup and replays WAL. %2")
                          .arg(order_.on, copyEstimate(status_).text)};
    if (order_.onlyCopy)
        return lines
               << Words::tr(
                      "The restored data directory is placed next to the current one on %1. Nothing else is changed.")
                      .arg(order_.on);
    lines << Words::tr("PostgreSQL is then stopped on all members until %1 becomes the leader with the restored data. "
                       "Expect a few minutes of downtime.")
                 .arg(order_.on);
    if (others().size() == 1)
        lines << Words::tr("%1 runs without a replica until a new backup is taken and %2 is reinitialized.")
                     .arg(order_.on, others().first());
    else if (!others().isEmpty())
        lines << Words::tr(
                     "%1 runs without replicas until a new backup is taken and the other members are reinitialized.")
                     .arg(order_.on);
    if (project_.patroni.synchronousMode == SynchronousMode::Strict && !others().isEmpty())
        lines << Words::tr("Writes are blocked until a replica is available, because synchronous mode is strict.");
    return lines << Words::tr(
               "The current data directories are renamed and kept on the members until you remove them.");
}

std::vector<RecoveryStep> Restoring::steps() const
{
    const QString &on = order_.on;
    std::vector<RecoveryStep> steps{
        {RecoveryAct::ArchiveWal, status_.leader, Words::tr("Archive the current WAL on %1").arg(status_.leader),
         Words::tr("recovery can detect the recovery target only if later WAL has been archived")},
        {RecoveryAct::RestoreCopy, on,
         Words::tr("Restore to %2 on %1 and verify the result").arg(on, describe(order_.target)),
         Words::tr("the restore uses a separate directory; the cluster stays available"), dataOf(on)}};
    if (order_.onlyCopy)
        return steps;
    const auto add = [&](RecoveryAct act, const QString &host, const QString &title, const QString &reason) {
        steps.push_back({act, host, title, reason, dataOf(host)});
    };
    const QStringList others = this->others();
    QStringList stopping = others;
    stopping.removeOne(status_.leader);
    if (on != status_.leader)
        stopping << on;
    stopping << status_.leader;
    for (const QString &name : std::as_const(stopping)) {
        if (name == status_.leader)
            add(RecoveryAct::ArchiveWal, name, Words::tr("Archive the remaining WAL on %1").arg(name),
                Words::tr("allows you to recover to the state before this restore"));
        add(RecoveryAct::StopPatroni, name, Words::tr("Stop Patroni on %1").arg(name),
            name == status_.leader ? Words::tr("the leader is stopped last; downtime starts here")
                                   : Words::tr("prevents it from being promoted"));
    }
    for (const QString &name : others)
        add(RecoveryAct::PutDataAside, name, Words::tr("Rename the data directory on %1").arg(name),
            Words::tr("the directory contains changes made after the recovery target, and is kept"));
    add(RecoveryAct::ForgetPosition, {}, Words::tr("Clear the last leader position from etcd"),
        Words::tr("Patroni does not promote a member that is behind that position"));
    add(RecoveryAct::TakeCopy, on, Words::tr("Swap in the restored data directory on %1").arg(on),
        Words::tr("the current data directory is renamed"));
    add(RecoveryAct::EndRecovery, on, Words::tr("Archive the new timeline on %1").arg(on),
        Words::tr("the repository is not changed before this step"));
    add(RecoveryAct::StartPatroni, on, Words::tr("Start Patroni on %1").arg(on),
        Words::tr("this is the only member with data"));
    add(RecoveryAct::AwaitLeader, on, Words::tr("Wait for %1 to become the leader").arg(on),
        Words::tr("downtime ends here"));
    add(RecoveryAct::BackUp, on, Words::tr("Take a full backup"),
        Words::tr("the replicas are initialized from this backup; older backups could recover them to the abandoned "
                  "timeline"));
    for (const QString &name : others)
        add(RecoveryAct::StartPatroni, name, Words::tr("Start Patroni on %1").arg(name),
            Words::tr("the member is reinitialized with the restored data"));
    for (const QString &name : others)
        add(RecoveryAct::AwaitMember, name, Words::tr("Wait for %1 to rejoin as a replica").arg(name),
            Words::tr("restores the cluster’s redundancy"));
    return steps;
}

RecoveryPicture Restoring::picture()
{
    RecoveryPicture picture;
    picture.restore = order_;
    picture.found = found();
    OperationForecast &forecast = picture.forecast;
    forecast.title = target_.title;
    for (const auto check : {&Restoring::refusedCluster, &Restoring::refusedTarget, &Restoring::refusedRoom}) {
        if (!forecast.refused)
            forecast.refused = (this->*check)();
    }
    if (forecast.refused) {
        picture.summary = forecast.refused->what;
        return picture;
    }
    picture.verdict = RecoveryVerdict::Restore;
    picture.summary = forecast.title + QLatin1Char('.');
    picture.steps = steps();
    forecast.effects = target_.effects + effects();
    forecast.danger = order_.onlyCopy ? 1 : 3;
    if (!order_.onlyCopy) {
        QStringList details{
            target_.lostSpan,
            Words::tr("system identifier %1")
                .arg(facts_.value(status_.leader).control.value(dataOf(status_.leader)).systemIdentifier)};
        details.removeAll(QString());
        forecast.peril = {project_.cluster, {{target_.lost, details}}};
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
// leader has the last rows; afterwards the restore is completed. No replica is built before there is a backup on the new timeline.
RecoveryPicture restorePicture(const Project &project, const ClusterFacts &facts, RestoreOrder order,
                               const QDateTime &now)
{
    RecoveryPicture refused;
    refused.forecast.refused = refusalOfForeign(project);
    return project.isForeign() ? refused : Restoring(project, facts, std::move(order), now).picture();
}

} // namespace howdah
