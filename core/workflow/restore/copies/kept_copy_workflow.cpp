#include "core/workflow/restore/copies/kept_copy_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/context.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// A restore disables Patroni before it renames a data directory. Until there is a leader again, `recover` may need any copy.
/// A cluster that is only down, perhaps with a full disk, does not count.
bool mayBeInInterruptedRestore(const Snapshot &snapshot)
{
    const Project &project = snapshot.project;
    const auto isDisabled = [&](const QString &name) {
        return snapshot.facts.value(name).units.value(project.patroniUnit()).enabled == QLatin1String("disabled");
    };
    const auto lacksData = [&](const QString &name) { return snapshot.facts.value(name).control.isEmpty(); };
    if (!clusterStatus(project, snapshot.facts).leader.isEmpty())
        return false;
    return std::ranges::any_of(project.withRole(Role::Postgres),
                               [&](const Host *host) { return isDisabled(host->name) || lacksData(host->name); });
}

} // namespace

/// Closing takes no lock, so that it works during another run.
WorkflowInfo KeptCopyWorkflow::info(const Project &project) const
{
    return {QStringLiteral("copies"),
            QStringLiteral("%1 a kept copy of cluster %2")
                .arg(action_ == Action::Remove ? QStringLiteral("removes") : QStringLiteral("opens"), project.cluster),
            action_ == Action::Close ? WorkflowInfo::Locks::None : WorkflowInfo::Locks::ReachableHosts};
}

Result<Survey> KeptCopyWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey({.live = true}, stop));
}

QString KeptCopyWorkflow::title() const
{
    return (action_ == Action::Open    ? WorkflowText::tr("Open %1")
            : action_ == Action::Close ? WorkflowText::tr("Close %1")
                                       : WorkflowText::tr("Remove %1"))
        .arg(copy_.location());
}

/// The scripts check the state again, and the links.
std::optional<Error> KeptCopyWorkflow::refused(const Snapshot &snapshot) const
{
    const QString location = copy_.location();
    if (snapshot.failures.contains(copy_.host))
        return snapshot.failures.value(copy_.host);
    if (!keptCopyAt(copy_.host, copy_.path()) || !snapshot.facts.value(copy_.host).oldCopies.contains(copy_.path()))
        return refusal("unknown-copy", WorkflowText::tr("%1 is not a kept copy").arg(location),
                       advise(WorkflowText::tr("List the kept copies with %1, and specify one as HOST:PATH."),
                              {taskCommand(TaskId::Copies)}));
    if (copy_.state == KeptCopy::State::InUse)
        return refusal(
            "copy-in-use",
            WorkflowText::tr("%1 is in use by a restore or by a server that Howdah did not start").arg(location),
            WorkflowText::tr("Wait for the restore to finish, or stop that server."));
    if (action_ == Action::Close)
        return std::nullopt;
    if (copy_.kind != KeptCopy::Kind::BeforeGiveBack && mayBeInInterruptedRestore(snapshot))
        return refusal("restore-interrupted",
                       WorkflowText::tr("%1 may be needed to finish or revert an interrupted restore: a member is "
                                        "unreachable, disabled or without data")
                           .arg(location),
                       advise(WorkflowText::tr("Run %1 first."), {taskCommand(TaskId::Recover)}));
    if (action_ == Action::Remove && copy_.state == KeptCopy::State::Open)
        return refusal("copy-in-use", WorkflowText::tr("%1 is open").arg(location),
                       advise(WorkflowText::tr("Close it first (%1)."), {taskCommand(TaskId::Copies, "--close")}));
    if (action_ == Action::Open && copy_.state == KeptCopy::State::Incomplete)
        return refusal(
            "copy-incomplete",
            WorkflowText::tr("%1 is incomplete, because its restore or removal did not finish").arg(location),
            WorkflowText::tr("Repeat the restore, or remove the copy."));
    return std::nullopt;
}

Change KeptCopyWorkflow::change(const Project &project) const
{
    using namespace std::chrono_literals;
    Change change{title(), {}, {}, {}, {}};
    if (action_ == Action::Open) {
        const QJsonObject order{{QStringLiteral("copy"), copy_.path()},
                                {QStringLiteral("bin"), project.packages.repository.binDir},
                                {QStringLiteral("port"), project.postgres.port},
                                {QStringLiteral("patroni_config"), ClusterPaths(project.cluster).patroniConfig()},
                                {QStringLiteral("socket"), QStringLiteral("/run/") + copy_.unit()}};
        change.commands = {
            Command::script(hostScript("open_copy.sh"),
                            QStringList{copy_.data, copy_.suffix, copy_.unit(), QString::number(project.postgres.port),
                                        project.packages.repository.binDir, QString::number(hours_ * 3600)}
                                + hostProgramArguments("server.print_settings", order))
                .within(30min)
                .shownAs(QStringLiteral("systemd-run --unit=%1 postgres -D %2").arg(copy_.unit(), copy_.path()))};
    } else if (action_ == Action::Close) {
        change.commands = {Command::script(hostScript("close_copy.sh"), {copy_.unit()})
                               .within(6min)
                               .shownAs(QStringLiteral("systemctl stop ") + copy_.unit())};
    } else {
        change.commands = {removeKeptCopy(copy_.data, copy_.suffix)};
        change.losses = {{WorkflowText::tr("the data in %1").arg(copy_.location()),
                          {copy_.kindText() + QStringLiteral(", ") + copy_.sizeText()}}};
        if (copy_.kind == KeptCopy::Kind::BeforeUpgrade)
            change.losses.front().facts << WorkflowText::tr(
                "a rollback of the upgrade needs this data on at least one member");
    }
    return change;
}

Plan KeptCopyWorkflow::plan(const Snapshot &snapshot) const
{
    if (const std::optional<Error> error = refused(snapshot))
        return {{}, {*error}};
    Plan plan;
    const QString name = action_ == Action::Open    ? QStringLiteral("open-copy")
                         : action_ == Action::Close ? QStringLiteral("close-copy")
                                                    : QStringLiteral("remove-copy");
    appendStep(plan, copy_.host, name, title()).changes.push_back(change(snapshot.project));
    return plan;
}

OperationForecast KeptCopyWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast forecast = Workflow::forecast(snapshot, plan);
    forecast.title = title();
    if (!plan.blocked.empty())
        forecast.refused = plan.blocked.front();
    return forecast;
}

Outcome KeptCopyWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                 const std::stop_token &)
{
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    if (action_ == Action::Close)
        return {std::nullopt, WorkflowText::tr("closed: %1").arg(copy_.location())};
    if (action_ == Action::Remove)
        return {std::nullopt, WorkflowText::tr("removed: %1").arg(copy_.location())};
    const bool wasOpen = copy_.state == KeptCopy::State::Open;
    return {std::nullopt,
            wasOpen ? WorkflowText::tr("already open: %1").arg(copy_.location())
                    : WorkflowText::tr("open read-only for %2 h: %1").arg(copy_.location(), QString::number(hours_)),
            {WorkflowText::tr("To connect, run on %1:").arg(copy_.host), psqlCommandFor(prepared.project, copy_)}};
}

Command removeKeptCopy(const QString &data, const QString &suffix)
{
    return Command::script(hostScript("remove_copy.sh"), {data, suffix})
        .whileAdvancing()
        .shownAs(WorkflowText::tr("remove %1 with its tablespaces and WAL").arg(data + suffix));
}

} // namespace howdah
