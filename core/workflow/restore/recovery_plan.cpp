#include "core/workflow/restore/recovery_plan.h"

#include "core/plan/etcd_member_commands.h"
#include "core/plan/recipes/patroni/settings_program.h"
#include "core/plan/recipes/patroni/slot_commands.h"
#include "core/tools/host_script.h"
#include "core/workflow/member_wait.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/recover/etcd_commands.h"
#include "core/workflow/restore/recovery_waits.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// A restore disables the unit, so a member that is started is enabled again.
Command startPatroniUnit(const Project &project, const QString &data = {})
{
    return Command::script(hostScript("start_patroni.sh"), {project.patroniUnit(), data})
        .within(std::chrono::seconds(120))
        .shownAs(QStringLiteral("systemctl start ") + project.patroniUnit());
}

Command startPatroniIfRewound(const Project &project, const QString &data)
{
    return Command::script(hostScript("start_patroni.sh"), {project.patroniUnit(), data, QStringLiteral("if-present")})
        .within(std::chrono::seconds(120))
        .shownAs(QStringLiteral("test ! -d %1 || systemctl start %2").arg(data, project.patroniUnit()));
}

Command stopPatroniUnit(const Project &project)
{
    return Command::program({QStringLiteral("systemctl"), QStringLiteral("stop"), project.patroniUnit()})
        .within(std::chrono::seconds(120));
}

QString restoreProgress(const QString &line)
{
    if (line == QLatin1String("howdah-not-rewound"))
        return WorkflowText::tr("pg_rewind failed; the member will be reinitialized");
    static const QRegularExpression milestone(
        QStringLiteral("(?:INFO: (?:repo\\d+: )?|LOG:  )(restore backup set .*|restore size .*|recovery stopping .*|"
                       "selected new timeline .*|new backup label .*)"));
    return milestone.match(line).captured(1);
}

/// Before etcd is recreated, its data must be safe and no other member may answer. While etcd is full, no leader can be elected. And no
/// replica may be built from a backup of the history that a restore has discarded.
bool isEssential(RecoveryAct act)
{
    return act == RecoveryAct::KeepEtcdData || act == RecoveryAct::StopEtcd || act == RecoveryAct::CompactEtcd
           || act == RecoveryAct::DefragmentEtcd || act == RecoveryAct::DisarmEtcd || act == RecoveryAct::BackUp;
}

QString stampOf(const RestoreOrder &order, const QString &stamp)
{
    return order.inPlace ? stamp + inPlaceMark : stamp;
}

class RecoveryPlanner {
public:
    RecoveryPlanner(const Project &project, const RecoveryPicture &picture, const QString &stamp)
        : project_(project), picture_(picture), stamp_(stampOf(picture.restore, stamp))
    {}

    [[nodiscard]] Plan plan() const
    {
        const bool restores = picture_.verdict == RecoveryVerdict::Restore;
        bool hasLeader = picture_.newest.isEmpty() && !restores;
        bool isDown = false;
        Plan plan;
        for (const RecoveryStep &source : picture_.steps) {
            isDown = isDown || (restores && !hasLeader && source.act == RecoveryAct::StopPatroni);
            Step &step = appendStep(plan, hostOf(source), name(source.act), source.title);
            step.changes = changesOf(source);
            step.uninterruptible = isDown && !hasLeader;
            step.optional = hasLeader && !isEssential(source.act);
            step.undo = step.uninterruptible ? undoOf(source) : std::vector<Command>();
            step.endsUndo = source.act == RecoveryAct::TakeCopy;
            hasLeader = hasLeader || source.act == RecoveryAct::AwaitLeader;
        }
        const auto first = std::ranges::find_if(plan.steps, [](const Step &step) {
            return step.uninterruptible || step.id.section(QLatin1Char('/'), 1) == name(RecoveryAct::ReleaseData);
        });
        if (first != plan.steps.end())
            first->interrupts = Interruption();
        if (!plan.steps.empty())
            plan.ownLosses = picture_.forecast.peril.losses;
        return plan;
    }

private:
    /// A step that is about the cluster as a whole is shown on the first host of the plan.
    [[nodiscard]] QString hostOf(const RecoveryStep &step) const
    {
        if (!step.host.isEmpty())
            return step.host;
        const auto named =
            std::ranges::find_if(picture_.steps, [](const RecoveryStep &one) { return !one.host.isEmpty(); });
        return named == picture_.steps.end() ? picture_.newest : named->host;
    }

    [[nodiscard]] std::vector<Command> commandsFor(const RecoveryStep &step) const
    {
        switch (step.act) {
        case RecoveryAct::StopPatroni: return withRepositoryBypass(project_, stopPatroniUnit(project_));
        case RecoveryAct::StartPatroni: return {startPatroniUnit(project_, step.directory)};
        case RecoveryAct::RestoreSettings: return {restoreLastSettings(project_, picture_.settings)};
        case RecoveryAct::StartEtcd: return {startEtcd(project_)};
        case RecoveryAct::StopEtcd: return {stopEtcd(project_)};
        case RecoveryAct::KeepEtcdData: return {keepEtcdData(project_, stamp_)};
        case RecoveryAct::ForceEtcd: return {forceEtcd(project_)};
        case RecoveryAct::CompactEtcd: return {compactEtcd(project_)};
        case RecoveryAct::DefragmentEtcd: return {defragmentEtcd(project_)};
        case RecoveryAct::DisarmEtcd: return {disarmEtcd(project_)};
        case RecoveryAct::ArchiveWal: return withRepositoryBypass(project_, archiveWal(project_));
        case RecoveryAct::RestoreCopy: return {restoreCopy(project_, picture_.restore, step.directory)};
        case RecoveryAct::StopStandbySite: return {stopStandbySite(project_)};
        case RecoveryAct::WithholdSlots: return {withholdSlots(project_)};
        case RecoveryAct::PutDataAside: return {putDataAside(project_, step.directory, stamp_)};
        case RecoveryAct::ForgetPosition: return {forgetPosition(project_)};
        case RecoveryAct::TakeCopy: return {takeCopy(project_, picture_.restore, step.directory, stamp_)};
        case RecoveryAct::EndRecovery: return {endRecovery(project_, step.directory)};
        case RecoveryAct::PutDataBack: return {putDataBack(step.directory, step.renamedTo)};
        case RecoveryAct::BackUp:
            return {picture_.verdict == RecoveryVerdict::Restore ? backUpNewTimeline(project_) : fullBackup(project_)};
        case RecoveryAct::ReleaseData:
            return {prepareRelease(project_, picture_.restore, step.directory), stopPatroniUnit(project_),
                    releaseData(project_, step.directory)};
        case RecoveryAct::Checkpoint: return {checkpoint(project_)};
        case RecoveryAct::RewindMember:
            return {rewindMember(project_, step.directory,
                                 step.renamedTo.isEmpty() ? dataBeforeRestore(step.directory, stamp_) : step.renamedTo,
                                 step.source,
                                 picture_.verdict == RecoveryVerdict::Restore ? picture_.restore.repository : 0),
                    startPatroniIfRewound(project_, step.directory)};
        case RecoveryAct::DiscardData: return {discardWorkingCopy(step.directory)};
        case RecoveryAct::RejoinEtcd:
        case RecoveryAct::AwaitQuorum:
        case RecoveryAct::AwaitServer:
        case RecoveryAct::AwaitLeader:
        case RecoveryAct::AwaitMember: break;
        }
        return {};
    }

    [[nodiscard]] std::optional<Wait> waitAfter(const RecoveryStep &step) const
    {
        if (step.act == RecoveryAct::AwaitQuorum)
            return waitForEtcdQuorum(project_);
        if (step.act == RecoveryAct::AwaitServer)
            return waitForServer(project_, step.host);
        if (step.act == RecoveryAct::AwaitLeader)
            return waitForLeader(project_, step.host, picture_.unknown);
        if (step.act == RecoveryAct::AwaitMember)
            return waitForReplica(project_, step.host);
        if (step.act == RecoveryAct::RestoreCopy && !picture_.restore.onlyCopy)
            return clusterIsUnchanged(project_, picture_);
        return std::nullopt;
    }

    [[nodiscard]] std::vector<Change> changesOf(const RecoveryStep &step) const
    {
        if (step.act == RecoveryAct::RejoinEtcd)
            return rejoinEtcd(step);
        Change change{step.title + QStringLiteral(": ") + step.reason, {}, commandsFor(step), {}, {}};
        change.until = waitAfter(step);
        change.progress = restoreProgress;
        if (step.act == RecoveryAct::ForgetPosition)
            change.when = onHealthyEtcdMember(project_);
        return {change};
    }

    [[nodiscard]] std::vector<Change> rejoinEtcd(const RecoveryStep &step) const
    {
        const Host &host = *project_.findHost(step.host);
        const auto changeOf = [](const QString &summary, const Command &command) {
            return Change{summary, {}, {command}, {}, {}};
        };
        Change check{step.title + QStringLiteral(": ") + step.reason, {}, {}, {}, {}};
        check.when = skipIfEtcdIsHealthy(project_, step.host);
        Change add =
            changeOf(WorkflowText::tr("Add %1 to etcd as a learner").arg(host.name), addEtcdLearner(project_, host));
        add.when = onHealthyEtcdMember(project_, step.host);
        Change join = changeOf(WorkflowText::tr("Start etcd with an empty data directory"), joinEtcd(project_, stamp_));
        join.readsOutput = true;
        Change promote = changeOf(WorkflowText::tr("Promote %1 to a voting member").arg(host.name),
                                  promoteEtcdLearner(project_, host));
        promote.when = onHealthyEtcdMember(project_, step.host);
        return {check, changeOf(WorkflowText::tr("Stop etcd"), stopEtcd(project_)), add, join, promote};
    }

    /// Undone in reverse order, so the leader, which was stopped last, starts first.
    [[nodiscard]] std::vector<Command> undoOf(const RecoveryStep &step) const
    {
        if (step.act == RecoveryAct::PutDataAside || step.act == RecoveryAct::TakeCopy)
            return {putDataBack(step.directory, dataBeforeRestore(step.directory, stamp_))};
        if (step.act == RecoveryAct::WithholdSlots)
            return {releaseSlots(project_, picture_.withheld)};
        if (step.act == RecoveryAct::StopPatroni)
            return {startPatroniUnit(project_)};
        return {};
    }

    const Project &project_;
    const RecoveryPicture &picture_;
    const QString stamp_;
};

} // namespace

Plan planRecovery(const Project &project, const RecoveryPicture &picture, const QString &stamp)
{
    if (picture.forecast.refused)
        return {{}, {*picture.forecast.refused}};
    return RecoveryPlanner(project, picture, stamp).plan();
}

QString keptBy(const RecoveryStep &step, const Project &project, const RestoreOrder &order, const QString &stamp)
{
    const QString host = step.host + QLatin1Char(':');
    if (step.act == RecoveryAct::KeepEtcdData)
        return host + keptEtcdData(project, stamp);
    if (!order.inPlace && (step.act == RecoveryAct::PutDataAside || step.act == RecoveryAct::TakeCopy))
        return host + dataBeforeRestore(step.directory, stamp);
    if (step.act == RecoveryAct::RestoreCopy && order.onlyCopy)
        return host + restoredCopy(step.directory, order);
    return {};
}

} // namespace howdah
