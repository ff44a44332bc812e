#include "core/workflow/upgrade/upgrade_plan.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/plan/recipes/patroni/slot_commands.h"
#include "core/project/availability/pooler.h"
#include "core/project/site/peer_site.h"
#include "core/workflow/member_wait.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/recovery_waits.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/update/update_commands.h"
#include "core/workflow/upgrade/rotated_passwords.h"
#include "core/workflow/upgrade/upgrade_commands.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

using UpgradePhase = UpgradeState::Phase;

/// Builds a plan in stages. The steps of a stage run in parallel, and each needs all steps of the stage before.
class UpgradePlanner {
public:
    UpgradePlanner(const Snapshot &snapshot, const UpgradeState &state)
        : snapshot_(snapshot), project_(snapshot.project), state_(state), commands_(snapshot, state)
    {
        for (const QString &member : memberNames(project_)) {
            if (!snapshot.facts.contains(member)) {
                isComplete_ = false;
                continue;
            }
            members_ << member;
            if (member != state.leader)
                replicas_ << member;
            if (member != state.leader && !state.rebuilt.contains(member))
                swapped_ << member;
        }
    }

    Plan upgrade(bool holdsClients)
    {
        prepare();
        stopStandby();
        isDown_ = true;
        upgradeCopies();
        swapAndStart();
        if (holdsClients)
            pausePooler(plan_, {state_.leader + QStringLiteral("/stop"), plan_.steps.back().id},
                        {state_.leader, QStringList{state_.leader} + swapped_}, project_, snapshot_.facts);
        finish(state_.leader);
        return plan_;
    }

    Plan rollback(const QMap<QString, Secret> &rotated)
    {
        for (const QString &member : std::as_const(members_))
            add(member, "check", WorkflowText::tr("Check the data from before the upgrade"),
                {commands_.requireRollbackData(member)});
        stopStandby();
        commitRollback(rotated);
        stop(members_);
        swapAndStart();
        finish(state_.leader);
        return plan_;
    }

    Plan afterInterruption()
    {
        const QString leader = clusterStatus(project_, snapshot_.facts).leader;
        const bool hasLeader = members_.contains(leader) && dataVersionOn(snapshot_, leader) == state_.to;
        const bool isServing = state_.phase == UpgradePhase::Serving;
        if (isServing && !hasLeader)
            return {{},
                    {refusal("no-leader", WorkflowText::tr("cluster %1 has no leader").arg(project_.cluster),
                             advise(WorkflowText::tr("Run %2, and then %1 again."),
                                    {state_.command(), taskCommand(TaskId::Recover)}))}};
        if (!isServing && !members_.contains(state_.leader))
            return {{}, {missingLeader()}};
        if (state_.phase < UpgradePhase::Committed) {
            revert();
            return plan_;
        }
        if (isServing) {
            swapLateMembers();
        } else {
            if (state_.isRollback)
                commitRollback(std::nullopt);
            stop(members_); // somebody may have started one
            swapAndStart();
        }
        finish(hasLeader ? leader : state_.leader);
        return plan_;
    }

private:
    [[nodiscard]] Error missingLeader() const
    {
        return refusal(
            "host-unreadable",
            WorkflowText::tr("cannot continue without %1, which is unreachable and was to become the leader")
                .arg(state_.leader),
            state_.isRollback
                ? advise(WorkflowText::tr("Bring the host back, and run %1 again."), {state_.command()})
                : Advice(WorkflowText::tr(
                             "Bring the host back, or return to PostgreSQL %1 on the other members with --rollback.")
                             .arg(state_.from)));
    }

    Step &add(const QString &host, const char *name, const QString &title, std::vector<Command> commands)
    {
        Step &step = appendStep(plan_, host, QLatin1String(name), title);
        step.needs = previous_;
        step.changes = {{title, {}, std::move(commands), {}, {}}};
        step.uninterruptible = isDown_;
        current_ << step.id;
        return step;
    }

    void nextStage()
    {
        if (!current_.isEmpty())
            previous_ = std::exchange(current_, {});
    }

    /// A stage of one step.
    Step &then(const QString &host, const char *name, const QString &title, std::vector<Command> commands)
    {
        nextStage();
        Step &step = add(host, name, title, std::move(commands));
        nextStage();
        return step;
    }

    void stopStandby()
    {
        if (hasPeerSite(project_))
            then(state_.leader, "stop-standby-site", WorkflowText::tr("Stop the standby site"),
                 {stopStandbySite(project_)});
    }

    /// Steps are undone in reverse order, so the leader starts before the replicas.
    void prepare()
    {
        const QString &leader = state_.leader;
        add(leader, "prepare", WorkflowText::tr("Create the PostgreSQL %1 data directory").arg(state_.to),
            {commands_.discard(leader), commands_.prepare()})
            .undo = {commands_.discard(leader)};
        for (const QString &replica : std::as_const(replicas_))
            add(replica, "prepare", WorkflowText::tr("Remove leftovers of an earlier attempt"),
                {commands_.discard(replica)})
                .undo = {commands_.removeState(), commands_.startPatroni(replica), commands_.discard(replica)};
        Step &pause = then(leader, "pause", WorkflowText::tr("Pause automatic failover"),
                           {commands_.writeState(UpgradePhase::Starting), commands_.pause(),
                            commands_.writeState(UpgradePhase::Paused), checkpoint(project_)});
        pause.uninterruptible = true;
        pause.interrupts = Interruption();
        pause.undo = commands_.startLeader(false);
        pause.undo.push_back(commands_.removeState());
    }

    /// The replicas stop after the leader, so that they receive its shutdown checkpoint.
    void upgradeCopies()
    {
        const QString &leader = state_.leader;
        then(leader, "stop", WorkflowText::tr("Stop PostgreSQL %1; downtime starts").arg(state_.from),
             {commands_.stop(leader)})
            .undo = commands_.startLeader(true);
        add(leader, "pg-upgrade", WorkflowText::tr("Run pg_upgrade on a copy of the data"), {commands_.runPgUpgrade()});
        for (const QString &replica : std::as_const(replicas_)) {
            std::vector<Command> commands{commands_.stop(replica)};
            if (swapped_.contains(replica))
                commands.push_back(commands_.copyReplica(replica));
            add(replica, "stop", WorkflowText::tr("Stop PostgreSQL %1").arg(state_.from), commands);
        }
        nextStage();
        if (!swapped_.isEmpty())
            add(leader, "send", WorkflowText::tr("Send the new catalogs to the replicas"), {commands_.send(swapped_)});
        for (const QString &replica : std::as_const(swapped_))
            add(replica, "receive", WorkflowText::tr("Receive the new catalogs"),
                {commands_.receive(replica), commands_.writeState(UpgradePhase::Committed)});
        for (const QString &spare : state_.rebuilt)
            comparePosition(spare);
        then(leader, "commit", WorkflowText::tr("Commit to PostgreSQL %1").arg(state_.to),
             {commands_.writeState(UpgradePhase::Committed)})
            .endsUndo = true;
    }

    /// The other replicas compare theirs when they receive the catalogs.
    void comparePosition(const QString &spare)
    {
        Change compare{
            WorkflowText::tr("Compare it with that of %1").arg(spare), {}, {commands_.requirePosition(spare)}, {}, {}};
        compare.readsOutput = true;
        compare.when =
            Wait{WorkflowText::tr("%1 responds; the next command runs there").arg(spare), std::chrono::seconds(30),
                 [spare](const WaitInput &input) {
                     return input.facts.contains(spare) ? WaitState{WaitState::Kind::Met, {}, spare} : WaitState{};
                 }};
        then(state_.leader, "position", WorkflowText::tr("Read the position of the shutdown checkpoint"),
             {commands_.printPosition()})
            .changes.push_back(compare);
        then(spare, "ready", WorkflowText::tr("Record the progress"), {commands_.writeState(UpgradePhase::Committed)});
    }

    void commitRollback(const std::optional<QMap<QString, Secret>> &rotated)
    {
        isDown_ = true;
        then(state_.leader, "commit", WorkflowText::tr("Pause automatic failover"),
             {commands_.savePasswords(rotated), commands_.pause(), commands_.writeState(UpgradePhase::Committed)});
        for (const QString &replica : std::as_const(replicas_))
            add(replica, "ready", WorkflowText::tr("Record the progress"),
                {commands_.writeState(UpgradePhase::Committed)});
    }

    void stop(const QStringList &members)
    {
        nextStage();
        for (const QString &member : members)
            add(member, "stop", WorkflowText::tr("Stop PostgreSQL %1").arg(state_.from), {commands_.stop(member)});
    }

    void swap(const QStringList &members)
    {
        nextStage();
        for (const QString &member : members)
            add(member, "swap",
                state_.rebuilt.contains(member) ? WorkflowText::tr("Set the PostgreSQL %1 data aside").arg(state_.from)
                                                : WorkflowText::tr("Swap in the PostgreSQL %1 data").arg(state_.to),
                {commands_.swap(member)});
        nextStage();
    }

    void startReplicas(const QStringList &members)
    {
        for (const QString &member : members) {
            if (!state_.rebuilt.contains(member))
                add(member, "start", WorkflowText::tr("Start PostgreSQL %1").arg(state_.to),
                    {commands_.startPatroni(member)});
        }
    }

    /// Members that an earlier run could not reach still have their Patroni stopped, or data of the other version.
    void swapLateMembers()
    {
        QStringList late = members_;
        late.removeIf([&](const QString &member) {
            return snapshot_.facts.value(member).patroni && dataVersionOn(snapshot_, member) != state_.from;
        });
        stop(late);
        swap(late);
        startReplicas(late);
    }

    void swapAndStart()
    {
        const QString &leader = state_.leader;
        isDown_ = true;
        const bool isConfigKnown =
            std::ranges::any_of(snapshot_.facts, [](const HostFacts &host) { return host.patroniConfig.has_value(); });
        if (!keepsLogicalSlots(state_)
            && (!isConfigKnown || !clusterStatus(project_, snapshot_.facts).logical.declared.empty()))
            then(leader, "slots", WorkflowText::tr("Withhold the logical replication slots"),
                 {withholdSlots(project_)});
        swap(members_);
        Step &identifier = then(leader, "identifier", WorkflowText::tr("Store the system identifier in etcd"),
                                {commands_.printSystemIdentifier()});
        Change store{WorkflowText::tr("Patroni starts only data with that identifier"),
                     {},
                     {commands_.setSystemIdentifier()},
                     {},
                     {}};
        store.when = onHealthyEtcdMember(project_);
        store.readsOutput = true;
        identifier.changes.push_back(store);
        then(leader, "start", WorkflowText::tr("Start PostgreSQL %1; downtime ends").arg(state_.to),
             commands_.startLeader(true))
            .diagnose = patroniJournal();
        startReplicas(replicas_);
        nextStage();
        for (const QString &member : std::as_const(members_))
            add(member, "serving", WorkflowText::tr("Record the progress"),
                {commands_.writeState(UpgradePhase::Serving)});
    }

    /// No WAL is archived until the stanza is upgraded. Before that, Patroni would also reinitialize a member from a backup of the other version.
    void finish(const QString &leader)
    {
        nextStage();
        for (const Host *host : project_.withRole(Role::Haproxy)) {
            if (hasPooler(project_) && snapshot_.facts.contains(host->name))
                add(host->name, "reconnect", WorkflowText::tr("Make the pooler announce the new version"),
                    {commands_.reconnectPooler()})
                    .optional = true;
        }
        const bool hasBackups = project_.backup.type != RepositoryType::None;
        if (hasBackups)
            then(leader, "stanza", WorkflowText::tr("Upgrade the stanza in every repository"),
                 {commands_.upgradeStanza()});
        isDown_ = false;
        nextStage();
        for (const QString &member : state_.isRollback ? members_ : QStringList())
            add(member, "clean-up", WorkflowText::tr("Remove leftovers of an earlier attempt"),
                {commands_.discard(member), commands_.discard(member, linkedSuffix)});
        for (const QString &member : std::as_const(members_)) {
            if (state_.rebuilt.contains(member))
                then(member, "reinitialize", WorkflowText::tr("Reinitialize the member from the leader"),
                     {commands_.startPatroni(member)})
                    .optional = true;
        }
        if (!state_.isRollback)
            refreshDatabases(leader);
        for (const QString &member : std::as_const(members_)) {
            if (state_.linked.contains(member))
                add(member, "clean-up", WorkflowText::tr("Remove the old hard-linked directories"),
                    {commands_.discard(member, linkedSuffix)});
        }
        if (hasBackups)
            then(leader, "backup", WorkflowText::tr("Take a full backup"), {fullBackup(project_)});
        if (isComplete_)
            removeState();
        awaitReplicas(leader);
    }

    void removeState()
    {
        const QString title = WorkflowText::tr("Remove the upgrade progress file");
        nextStage();
        for (const QString &replica : std::as_const(replicas_))
            add(replica, "finish", title, {commands_.removeState()});
        if (members_.contains(state_.leader))
            then(state_.leader, "finish", title, {commands_.removeState()});
    }

    void refreshDatabases(const QString &leader)
    {
        then(leader, "statistics", WorkflowText::tr("Refresh the planner statistics"), {commands_.analyze(leader)})
            .optional = true;
        PlanBuilder unused;
        Project upgraded = withPostgresVersion(project_, state_.to);
        std::erase_if(upgraded.hosts, [&](const Host &host) { return !snapshot_.facts.contains(host.name); });
        if (const std::optional<PlanContext> context =
                learnContext(upgraded, snapshot_.facts, snapshot_.inputs, unused))
            then(leader, "extensions", WorkflowText::tr("Update the extensions"),
                 {updateExtensions(*context, *upgraded.findHost(leader))})
                .optional = true;
    }

    void awaitReplicas(const QString &leader)
    {
        for (const QString &member : std::as_const(members_)) {
            if (member == leader)
                continue;
            Step &step = then(member, "await", WorkflowText::tr("Wait for %1 to rejoin as a replica").arg(member), {});
            step.changes.front().until = waitForReplica(project_, member, true);
            step.optional = true;
        }
    }

    void revert()
    {
        const QString title = WorkflowText::tr("Start PostgreSQL %1 again").arg(state_.from);
        isDown_ = true;
        then(state_.leader, "start", title, commands_.startLeader(state_.phase == UpgradePhase::Paused)).diagnose =
            patroniJournal();
        for (const QString &replica : std::as_const(replicas_))
            add(replica, "start", title, {commands_.startPatroni(replica)});
        isDown_ = false;
        nextStage();
        for (const QString &member : std::as_const(members_))
            add(member, "clean-up", WorkflowText::tr("Remove leftovers of an earlier attempt"),
                {commands_.discard(member)});
        removeState();
        awaitReplicas(state_.leader);
    }

    [[nodiscard]] Command patroniJournal() const
    {
        return Command::program({QStringLiteral("journalctl"), QStringLiteral("--unit"), project_.patroniUnit(),
                                 QStringLiteral("--lines=60"), QStringLiteral("--no-pager"),
                                 QStringLiteral("--output=cat")});
    }

    const Snapshot &snapshot_;
    const Project &project_;
    const UpgradeState &state_;
    const UpgradeCommands commands_;
    QStringList members_; ///< those that are reachable
    QStringList replicas_;
    QStringList swapped_; ///< the replicas that get data of the target version
    Plan plan_;
    QStringList previous_;
    QStringList current_;
    bool isDown_ = false;
    bool isComplete_ = true; ///< every member is reachable
};

} // namespace

Plan planUpgrade(const Snapshot &snapshot, const UpgradeState &state, bool holdsClients)
{
    return UpgradePlanner(snapshot, state).upgrade(holdsClients);
}

Plan planRollback(const Snapshot &snapshot, const Rollback &rollback)
{
    return UpgradePlanner(snapshot, rollback.state).rollback(passwordsRotatedSince(snapshot, rollback.stopped));
}

Plan planAfterInterruption(const Snapshot &snapshot, const UpgradeState &state)
{
    return UpgradePlanner(snapshot, state).afterInterruption();
}

QString commitStepId(const UpgradeState &state)
{
    return state.leader + QStringLiteral("/commit");
}

QString leaderStartStepId(const UpgradeState &state)
{
    return state.leader + QStringLiteral("/start");
}

} // namespace howdah
