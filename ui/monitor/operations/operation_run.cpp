#include "ui/monitor/operations/operation_run.h"

#include "core/workflow/backup/backup_workflow.h"
#include "core/workflow/operation/operation_workflow.h"
#include "core/workflow/restore/test/verify_workflow.h"
#include "core/workflow/runner.h"
#include "ui/document/hand_over.h"
#include "ui/widgets/text.h"

#include <QDialog>

#include <utility>

namespace howdah::ui {

namespace {

OperationEnd::Kind endKindOf(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Blocked: return OperationEnd::Kind::Refused;
    case ErrorKind::NotConverged: return OperationEnd::Kind::Unconfirmed;
    case ErrorKind::Cancelled: return OperationEnd::Kind::Cancelled;
    default: return OperationEnd::Kind::Failed;
    }
}

OperationEnd endOf(const Outcome &outcome)
{
    const Error error = outcome.error.value_or(Error());
    QStringList details = QStringList{error.hint} + outcome.details;
    details.removeAll(QString());
    return {outcome.error ? endKindOf(error.kind) : OperationEnd::Kind::Done,
            outcome.error ? error.what : outcome.summary.left(1).toUpper() + outcome.summary.mid(1),
            details.join(QLatin1Char('\n')),
            error.evidence,
            outcome.runLog,
            outcome.runLogError};
}

/// The event history has a line for every run, but no room for a next step.
bool mustBeRead(const OperationEnd &end, bool stoppedWaiting)
{
    using Kind = OperationEnd::Kind;
    if (end.kind == Kind::Unconfirmed)
        return !stoppedWaiting;
    return end.kind == Kind::Failed || end.kind == Kind::Refused || !end.evidence.isEmpty();
}

} // namespace

Snapshot monitorSnapshot(const Workspace &workspace)
{
    const ClusterMonitor &monitor = workspace.monitor;
    Snapshot snapshot{
        monitor.project(), {workspace.vault.secrets(), {}, {}}, monitor.facts(), {}, QDateTime::currentDateTimeUtc()};
    for (const Host &host : monitor.project().hosts) {
        if (const std::optional<Error> &error = monitor.host(host.name).error)
            snapshot.failures.insert(host.name, *error);
    }
    return snapshot;
}

OperationRun::OperationRun(Workspace &workspace, QObject *parent) : QObject(parent), workspace_(workspace)
{
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &OperationRun::confirmFromMonitor);
    connect(&workspace.operations, &Operations::stopRequested, this, [this] { work_.requestStop(); });
}

OperationRun::~OperationRun()
{
    leaveOperations();
}

void OperationRun::start(const Operation &operation, const Consent &consent)
{
    before_ = workspace_.monitor.status();
    const auto workflow = std::make_shared<OperationWorkflow>(operation_.emplace(decided(operation, before_)));
    reinitializing_ = std::holds_alternative<Reinitialize>(operation) ? workflow : nullptr;
    const auto describe = [this, workflow](OperationEnd &end) {
        using Kind = OperationEnd::Kind;
        const QString took = durationText(elapsed());
        if (end.kind == Kind::Unconfirmed) {
            end.text = tr("Not confirmed after %1").arg(took);
            end.hint = tr("The operation may still complete. Monitor keeps polling the cluster and reports it here.");
        } else if (end.kind == Kind::Done && workflow->result()
                   && workflow->result()->answer.answered == Answered::Scheduled) {
            end.kind = Kind::Scheduled;
        } else if (end.kind == Kind::Done) {
            end.text = tr("Done after %1").arg(took);
        }
    };
    launch(workflow, planWorkflow(*workflow, monitorSnapshot(workspace_)), consent, describe);
}

void OperationRun::backUp(const QString &type, int repository)
{
    const auto workflow = std::make_shared<BackupWorkflow>(type, repository);
    Prepared reviewed = planWorkflow(*workflow, monitorSnapshot(workspace_));
    reviewed.forecast.title = tr("%1 backup").arg(type); // a refused plan has no step to take the title from
    launch(workflow, reviewed, {}, {});
}

void OperationRun::testRestore(int repository)
{
    const auto workflow = std::make_shared<VerifyWorkflow>(repository);
    launch(workflow, planWorkflow(*workflow, monitorSnapshot(workspace_)), {}, {});
}

void OperationRun::recover(const std::shared_ptr<Workflow> &workflow, Prepared reviewed, const Consent &consent)
{
    reviewed.inputs.secrets = workspace_.vault.secrets(); // to redact the output
    launch(workflow, reviewed, consent, {});
}

void OperationRun::launch(const std::shared_ptr<Workflow> &workflow, const Prepared &reviewed, const Consent &consent,
                          const Describe &describe)
{
    title_ = reviewed.forecast.title;
    end_.reset();
    clock_.start();
    took_ = 0;
    workspace_.operations.add(title_);
    isListed_ = true;

    const auto notify = [this](const QString &host, const QString &text) {
        handOver(this,
                 [this, note = host.isEmpty() ? text : host + QStringLiteral(": ") + text] { Q_EMIT noted(note); });
    };
    const ClusterSession::Options access{workspace_.access().connect, workspace_.access().knownHostsFile, notify};
    const RunOptions options{.events = [this](const RunEvent &event) { queue(event); },
                             .starting =
                                 [this, project = reviewed.project](const Plan &plan) {
                                     handOver(this, [this, project, plan] { Q_EMIT planStarted(project, plan); });
                                 }};
    work_.start(
        [workflow, reviewed, consent, access, options](const std::stop_token &stop) {
            ClusterSession session(reviewed.project, access);
            return runWorkflow(*workflow, reviewed, consent, session, options, stop);
        },
        [this, describe](const Outcome &outcome) {
            took_ = clock_.elapsed();
            OperationEnd end = endOf(outcome);
            if (describe)
                describe(end);
            finish(end, outcome.event);
        });
}

/// Events that arrive while the window is busy are delivered together.
void OperationRun::queue(const RunEvent &event)
{
    const std::scoped_lock lock(mutex_);
    queued_.push_back(event);
    if (queued_.size() > 1)
        return;
    handOver(this, [this] {
        std::vector<RunEvent> events;
        {
            const std::scoped_lock taking(mutex_);
            events.swap(queued_);
        }
        Q_EMIT eventsArrived(events);
    });
}

void OperationRun::closeFor(QDialog &dialog)
{
    if (!work_.isRunning()) {
        dialog.QDialog::reject();
        return;
    }
    if (reinitializing_)
        reinitializing_->stopWaiting();
    const bool deletesItself = dialog.testAttribute(Qt::WA_DeleteOnClose);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.hide();
    const auto ended = [this, &dialog, deletesItself] {
        const bool isWatched = dialog.parentWidget() != nullptr && dialog.parentWidget()->window()->isVisible();
        if (isWatched && end_ && mustBeRead(*end_, reinitializing_ != nullptr)) {
            dialog.setAttribute(Qt::WA_DeleteOnClose, deletesItself);
            dialog.show();
        } else {
            dialog.deleteLater();
        }
    };
    connect(this, &OperationRun::endChanged, &dialog, ended, Qt::SingleShotConnection);
}

void OperationRun::finish(const OperationEnd &end, const std::optional<JournalEntry> &recorded)
{
    end_ = end;
    leaveOperations();
    workspace_.monitor.lookAgain();
    // The runner records only what it has started. The dialog may be closed, so a refusal needs an event too.
    if (recorded)
        workspace_.monitor.log().addRecorded(*recorded);
    else
        workspace_.monitor.log().add(askedHere(QDateTime::currentDateTimeUtc().addMSecs(-elapsed()), title_, end.text));
    Q_EMIT endChanged();
}

void OperationRun::leaveOperations()
{
    if (std::exchange(isListed_, false))
        workspace_.operations.remove(title_);
}

void OperationRun::confirmFromMonitor()
{
    if (!end_ || end_->kind != OperationEnd::Kind::Unconfirmed || !operation_ || !leavesTrace(*operation_)
        || !isSettled(*operation_, before_, workspace_.monitor.status()))
        return;
    took_ = clock_.elapsed();
    const QString text = tr("Done: confirmed by Monitor after %1").arg(durationText(elapsed()));
    finish({OperationEnd::Kind::Done, text, {}, {}, end_->runLog, end_->runLogError}, std::nullopt);
}

} // namespace howdah::ui
