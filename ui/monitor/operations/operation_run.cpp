#include "ui/monitor/operations/operation_run.h"

#include "core/cluster/back_up.h"
#include "core/project/required_secrets.h"
#include "core/recovery/recover.h"
#include "core/run/cluster_link.h"
#include "core/run/diagnosis/diagnosis.h"
#include "ui/document/hand_over.h"
#include "ui/widgets/text.h"

#include <QDialog>

#include <utility>

namespace howdah::ui {

namespace {

OperationEnd failure(const Error &error)
{
    return {error.kind == ErrorKind::Cancelled ? OperationEnd::Kind::Cancelled : OperationEnd::Kind::Failed, error.what,
            error.hint, error.evidence};
}

OperationEnd endOf(const Operation &operation, const Result<SteerOutcome> &outcome)
{
    using Kind = OperationEnd::Kind;
    if (!outcome)
        return failure(outcome.error());
    const QString took = durationText(outcome->took.count());
    if (outcome->answer.answered == Answered::Refused)
        return {Kind::Refused,
                isForHost(operation) ? OperationRun::tr("The host refused: %1").arg(outcome->answer.text)
                                     : OperationRun::tr("Patroni refused: %1").arg(outcome->answer.text),
                OperationRun::tr("Nothing was changed."),
                {}};
    if (outcome->answer.answered == Answered::Scheduled)
        return {Kind::Scheduled, OperationRun::tr("Scheduled"), outcome->answer.text, {}};
    if (outcome->settled)
        return {Kind::Done, OperationRun::tr("Done after %1").arg(took), outcome->open, {}};
    return {Kind::Unsure, OperationRun::tr("Not confirmed after %1").arg(took),
            OperationRun::tr(
                "Whether it happened is unknown. The monitor keeps asking, and says here when it has come to be."),
            outcome->answer.text};
}

/// The monitor's events have a line for every end, but no room for a way out, or for the commands that open a copy.
bool mustBeRead(const OperationEnd &end)
{
    return end.kind == OperationEnd::Kind::Failed || end.kind == OperationEnd::Kind::Refused || !end.evidence.isEmpty();
}

} // namespace

OperationRun::OperationRun(Workspace &workspace, QObject *parent) : QObject(parent), workspace_(workspace)
{
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &OperationRun::lookAgain);
    connect(&workspace.operations, &Operations::stopRequested, this, [this] { work_.requestStop(); });
}

OperationRun::~OperationRun()
{
    leaveOperations();
}

void OperationRun::begin(const QString &title)
{
    title_ = title;
    end_.reset();
    clock_.start();
    workspace_.operations.add(title);
    isListed_ = true;
}

void OperationRun::leaveOperations()
{
    if (isListed_)
        workspace_.operations.remove(title_);
    isListed_ = false;
}

void OperationRun::tell(const QString &text)
{
    handOver(this, [this, text, when = clock_.elapsed()] { Q_EMIT noted(when, text); });
}

void OperationRun::start(const Operation &operation, const Consent &consent)
{
    operation_ = operation;
    before_ = workspace_.monitor.status();
    begin(forecast(operation, workspace_.monitor.project(), before_).title);
    const Project project = workspace_.monitor.project();
    const Secret password = workspace_.vault.secrets().value(QLatin1String(secret_name::restApi));
    work_.start(
        [this, operation, consent, project, password, redactor = Redactor(workspace_.vault.secrets()), before = before_,
         connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            ClusterLink link(project, connect, knownHosts);
            if (const Result<> locked = link.lock(
                    QStringLiteral("changes cluster %1 (%2)").arg(project.cluster, operationName(operation)), stop);
                !locked)
                return failure(locked.error());
            const SteerInput input{
                project,
                before,
                consent,
                password,
                [&](const QString &member) { return link.to(member, stop); },
                [&](const std::stop_token &token) { return clusterStatus(project, link.look(token)); },
                [this](const QString &text) { tell(text); },
                std::chrono::milliseconds(1000),
                [this, copies = std::holds_alternative<Reinitialize>(operation)] { return copies && closed_; },
                redactor};
            Result<SteerOutcome> outcome = steer(operation, input, stop);
            if (!outcome && outcome.error().kind == ErrorKind::Connect) {
                const QString asked = callFor(operation, before).member;
                if (const std::optional<Error> why = link.why(asked))
                    return failure(*why);
            }
            return endOf(operation, outcome);
        },
        [this](const OperationEnd &end) { finish(end); });
}

void OperationRun::backUp(const QString &type)
{
    begin(tr("%1 backup").arg(type));
    const Project project = workspace_.monitor.project();
    const QString leader = workspace_.monitor.status().leader;
    work_.start(
        [this, project, leader, type, redactor = Redactor(workspace_.vault.secrets()),
         connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            ClusterLink link(project, connect, knownHosts);
            const std::shared_ptr<Transport> transport = link.to(leader, stop);
            if (!transport)
                return failure(
                    link.why(leader).value_or(Error{ErrorKind::Connect, tr("there is no leader to back up"), {}, {}}));
            tell(tr("%1 backup on %2").arg(type, leader));
            const Result<> done = howdah::backUp(
                project, type, *transport, redactor, [this](const QString &text) { tell(text); }, stop);
            if (!done)
                return failure(explained(done.error()));
            return OperationEnd{OperationEnd::Kind::Done, tr("Backed up"), {}, {}};
        },
        [this](const OperationEnd &end) { finish(end); });
}

void OperationRun::recover(const RecoveryPicture &picture, const Consent &consent)
{
    begin(picture.forecast.title);
    restores_ = picture.verdict == RecoveryVerdict::Restore;
    const Project project = workspace_.monitor.project();
    const QString stamp = QDateTime::currentDateTimeUtc().toString(QStringLiteral("yyyyMMdd-HHmmss"));
    work_.start(
        [this, project, picture, consent, stamp, redactor = Redactor(workspace_.vault.secrets()),
         connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            ClusterLink link(project, connect, knownHosts);
            const QString task = picture.verdict == RecoveryVerdict::Restore ? QStringLiteral("restores cluster %1")
                                                                             : QStringLiteral("recovers cluster %1");
            if (const Result<> locked = link.lock(task.arg(project.cluster), stop); !locked)
                return failure(locked.error());
            RecoverInput input{project,
                               picture,
                               consent,
                               stamp,
                               [&](const QString &host, const std::stop_token &token) { return link.to(host, token); },
                               [&](const std::stop_token &token) { return link.look(token); },
                               [this](const QString &text) { tell(text); }};
            input.redactor = redactor;
            const Result<RecoverOutcome> outcome = howdah::recover(input, stop);
            if (!outcome)
                return failure(outcome.error());
            QStringList more = outcome->open;
            if (outcome->restored)
                more << outcome->restored->sentences();
            for (const QString &kept : outcome->kept)
                more << tr("kept: %1").arg(kept);
            if (!outcome->intoCopy.isEmpty())
                more << tr("These open it on its host, look into it, and close it again; then it can be removed.");
            const QString text = outcome->intoCopy.isEmpty()
                                     ? tr("%1 leads on timeline %2").arg(outcome->after.leader).arg(outcome->timeline)
                                     : tr("the copy is ready beside the cluster");
            return outcome->open.isEmpty()
                       ? OperationEnd{OperationEnd::Kind::Done, tr("Done: %1").arg(text), more.join(QLatin1Char('\n')),
                                      outcome->intoCopy.join(QLatin1Char('\n'))}
                       : OperationEnd{OperationEnd::Kind::Failed,
                                      tr("%1, and something is left open").arg(text),
                                      more.join(QLatin1Char('\n')),
                                      {}};
        },
        [this](const OperationEnd &end) { finish(end); });
}

void OperationRun::closeFor(QDialog &dialog)
{
    if (!work_.isRunning()) {
        dialog.QDialog::reject();
        return;
    }
    closed_ = true;
    const bool deletesItself = dialog.testAttribute(Qt::WA_DeleteOnClose);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.hide();
    const auto ended = [this, &dialog, deletesItself] {
        const bool isWatched = dialog.parentWidget() != nullptr && dialog.parentWidget()->window()->isVisible();
        if (isWatched && end_ && mustBeRead(*end_)) {
            dialog.setAttribute(Qt::WA_DeleteOnClose, deletesItself);
            dialog.show();
        } else {
            dialog.deleteLater();
        }
    };
    connect(this, &OperationRun::endChanged, &dialog, ended, Qt::SingleShotConnection);
}

void OperationRun::finish(const OperationEnd &end)
{
    end_ = end;
    leaveOperations();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    workspace_.monitor.lookAgain();
    JournalEntry entry = askedHere(now.addMSecs(-elapsed()), title_, end.text);
    entry.isRestore = std::exchange(restores_, false);
    workspace_.monitor.log().add(entry);
    Q_EMIT endChanged();
}

void OperationRun::lookAgain()
{
    if (!end_ || end_->kind != OperationEnd::Kind::Unsure || !leavesTrace(operation_)
        || !isSettled(operation_, before_, workspace_.monitor.status()))
        return;
    finish(
        {OperationEnd::Kind::Done, tr("Done: the monitor sees it so after %1").arg(durationText(elapsed())), {}, {}});
}

} // namespace howdah::ui
