#include "core/workflow/runner.h"

#include "core/base/moment.h"
#include "core/base/redacted.h"
#include "core/base/text_only.h"
#include "core/cluster/alerts/alerts.h"
#include "core/cluster/journal/host_history.h"
#include "core/cluster/status/unhealthy_text.h"
#include "core/facts/member/member_comparison.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "core/run/survey/deployed_project.h"
#include "core/workflow/alerting/run_silence.h"
#include "core/workflow/condition_gate.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/trials.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

Result<> lockFor(const WorkflowInfo &info, ClusterSession &session, const std::stop_token &stop)
{
    if (info.locks == WorkflowInfo::Locks::None)
        return {};
    return session.lock(info.task, info.activity.isEmpty() ? info.name : info.activity,
                        info.locks == WorkflowInfo::Locks::AllHosts, info.isDeployment, stop);
}

Result<Snapshot> takeSnapshot(const Workflow &workflow, ClusterSession &session, PlanInputs inputs,
                              const std::stop_token &stop)
{
    Result<Survey> found = workflow.survey(session, stop);
    if (!found)
        return fail(redacted(found.error(), Redactor(inputs.secrets)));
    return Snapshot{session.project(), std::move(inputs), std::move(found->facts), std::move(found->failures),
                    QDateTime::currentDateTimeUtc()};
}

std::optional<PlannedSilence> silenceFor(const Workflow &workflow, const Snapshot &snapshot, const Plan &plan)
{
    const bool runs = !plan.steps.empty() && plan.blocked.empty();
    return runs && snapshot.project.monitoring.prometheus ? workflow.silence(snapshot, plan) : std::nullopt;
}

QStringList clientWarnings(const Plan &plan, const RunReport &report)
{
    QStringList warnings;
    for (const Step &step : plan.steps) {
        if (report.finishedSteps.contains(step.id))
            warnings += guardWarnings(step, report.outputs.value(step.id));
    }
    return warnings;
}

QStringList clusterProblems(const Project &project, const ClusterFacts &facts)
{
    const ClusterStatus status = clusterStatus(project, facts);
    QStringList problems{unhealthyText(status)};
    for (const Alert &alert : alertsOf({project, status, facts, {}, QDateTime::currentDateTimeUtc()})) {
        if (alert.level == AlertLevel::Problem || alert.kind == AlertKind::MemberState)
            problems << (alert.cause.isEmpty() ? alert.what : QStringLiteral("%1 (%2)").arg(alert.what, alert.cause));
    }
    problems.removeAll(QString());
    return problems;
}

class WorkflowRun {
public:
    WorkflowRun(Workflow &workflow, ClusterSession &session, const RunOptions &options, std::stop_token stop)
        : workflow_(workflow),
          session_(session),
          options_(options),
          stop_(std::move(stop)),
          info_(workflow.info(session.project()))
    {}

    Outcome run(const Prepared &reviewed, const Consent &consent)
    {
        const Redactor redactor(reviewed.inputs.secrets);
        if (!reviewed.plan.blocked.empty())
            return masked({reviewed.plan.blocked.front()}, redactor);
        Result<Prepared> current = reviewed.plan.isEmpty() ? reviewed : currentPlan(reviewed);
        if (!current)
            return masked({current.error()}, redactor);
        tryPlan(*current, session_.reachable(), stop_);
        if (!current->plan.blocked.empty())
            return masked({current->plan.blocked.front()}, redactor);
        workflow_.observe(*current, session_, stop_);
        if (current->plan.isEmpty())
            return masked(workflow_.verify(*current, {}, session_, stop_), redactor);

        const QDateTime began = QDateTime::currentDateTimeUtc();
        if (const std::optional<PlannedSilence> planned = silenceFor(workflow_, *current, current->plan))
            silence_.emplace(*planned, info_.task, current->project, session_);
        const Result<RunReport> report = executeLogged(*current, consent, began);
        for (const QString &warning : report ? clientWarnings(current->plan, *report) : QStringList())
            session_.notify(redactor.redact(warning));
        Outcome outcome =
            masked(report ? workflow_.verify(*current, *report, session_, stop_) : Outcome{report.error()}, redactor);
        for (const QString &warning : silence_ ? silence_->finish(!outcome.error) : QStringList())
            session_.notify(warning);
        if (report)
            outcome.run = *report;
        outcome.took = std::chrono::milliseconds(began.msecsTo(QDateTime::currentDateTimeUtc()));
        outcome.runLog = runLog_;
        outcome.runLogError = runLogError_;
        if (!info_.isDeployment)
            record(outcome, redactor.redact(current->forecast.title), began);
        Transports keepers = session_.reachable();
        keepers.remove(info_.leavingHost);
        if (report && (outcome.error || !info_.removesHowdah))
            recordOnHosts(session_.project(), keepers,
                          outcome.event ? *outcome.event : deploymentEntry(*current, *report, outcome));
        return outcome;
    }

private:
    /// Hosts can change while somebody reads the plan, and a lost connection loses its lock.
    Result<Prepared> currentPlan(const Prepared &reviewed)
    {
        if (options_.window.from > QDateTime::currentDateTimeUtc()) {
            session_.disconnect();
            session_.notify(WorkflowText::tr("waiting until %1; Howdah must keep running until then")
                                .arg(momentText(options_.window.from)));
        }
        // Also refuses a window that has passed during the review.
        if (const Result<> due = options_.window.await(stop_); !due)
            return fail(due.error());
        if (info_.isUrgent && !reviewed.failures.isEmpty()) {
            session_.leaveOut(reviewed.failures);
            if (Result<Prepared> current = lockedPlan(reviewed))
                return current;
            session_.disconnect(); // a refusal must not blame a host that was not tried
        }
        return lockedPlan(reviewed);
    }

    Result<Prepared> lockedPlan(const Prepared &reviewed)
    {
        if (const Result<> locked = lockFor(info_, session_, stop_); !locked)
            return fail(locked.error());
        // A negative age means that the clock was set back.
        const qint64 age = reviewed.when.secsTo(QDateTime::currentDateTimeUtc());
        if (session_.isLockedSince(reviewed.when) && age >= 0 && age < 5)
            return reviewed;
        Result<Snapshot> snapshot = takeSnapshot(workflow_, session_, reviewed.inputs, stop_);
        if (!snapshot)
            return fail(snapshot.error());
        snapshot->project = reviewed.project; // Workflow::decide() may have left out hosts
        Prepared current = planWorkflow(workflow_, std::move(*snapshot));
        if (!current.plan.blocked.empty())
            return fail(current.plan.blocked.front());
        if (const Result<> confirmed = workflow_.confirm(reviewed, current); !confirmed)
            return fail(confirmed.error());
        return current;
    }

    Result<RunReport> executeLogged(const Prepared &prepared, const Consent &consent, const QDateTime &began)
    {
        if (const Result<> agreed = consent.covers(prepared.plan.losses()); !agreed)
            return fail(agreed.error());
        const QString path = options_.runLog.isEmpty()
                                 ? newJournalPath(journalFolder(), prepared.project.cluster, began,
                                                  info_.isDeployment ? QString() : info_.name)
                                 : options_.runLog;
        // A full disk on this computer must not prevent a failover.
        Result<JournalWriter> log = JournalWriter::open(path);
        if (!log && (info_.isDeployment || !options_.runLog.isEmpty()))
            return fail(log.error());
        runLog_ = log ? path : QString();
        if (const Result<> saved = workflow_.beforeRun(prepared); !saved)
            return fail(saved.error());
        workflow_.announce(prepared, session_, stop_);
        if (options_.starting)
            options_.starting(prepared.plan);

        if (const QStringList hosts = interruptedFromStart(info_, prepared); !hosts.isEmpty())
            session_.markInterrupted(hosts, stop_);
        ExecutorOptions limits = options_.limits;
        limits.stallLimit = std::chrono::seconds(prepared.project.thresholds.stallSeconds);
        limits.mayBegin = [this] { return !options_.window.isOver(QDateTime::currentDateTimeUtc()); };
        limits.poll = [this](const std::stop_token &stop) { return session_.poll(stop); };
        limits.problemsIn = [&](const ClusterFacts &facts) { return clusterProblems(prepared.project, facts); };
        limits.beforeInterruption = [&](const Step &step, const std::stop_token &stop) {
            const Interruption hosts = step.interrupts.value_or(Interruption());
            return recheckConditions(info_, prepared, step, session_, stop).map([&] {
                session_.markInterrupted({hosts.host, hosts.successor}, stop);
            });
        };
        const RunEventSink sink = [&](const RunEvent &event) {
            if (std::holds_alternative<RunStarted>(event.what))
                runStarted_ = QDateTime::fromMSecsSinceEpoch(event.time, Qt::UTC);
            if (const auto *started = std::get_if<StepStarted>(&event.what); started != nullptr && silence_)
                silence_->stepStarted(started->step);
            if (const auto *finished = std::get_if<StepFinished>(&event.what); finished != nullptr && silence_)
                silence_->stepFinished(finished->step);
            if (log)
                log->write(event);
            if (options_.events)
                options_.events(event);
        };
        Result<RunReport> report = execute(prepared.plan, session_.transports(), consent,
                                           Redactor(prepared.inputs.secrets), sink, stop_, limits);
        runLogError_ = log ? log->error().value_or(Error()).what : log.error().what;
        return report;
    }

    static Outcome masked(Outcome outcome, const Redactor &redactor)
    {
        if (outcome.error)
            outcome.error = redacted(*outcome.error, redactor);
        outcome.summary = redacted(outcome.summary, redactor);
        for (QString &line : outcome.details)
            line = redactor.redact(line);
        for (Snippet &snippet : outcome.snippets)
            snippet = {redactor.redact(snippet.title), redactor.redact(snippet.code), snippet.language};
        return outcome;
    }

    void record(Outcome &outcome, const QString &title, const QDateTime &began) const
    {
        outcome.event = askedHere(began, title, outcome.error ? outcome.error->what : textOnly(outcome.summary));
        outcome.event->isRestore = info_.isRestore;
        outcome.event->drill = outcome.drill;
        if (const Result<> written = ClusterJournal::of(session_.project().id).append(*outcome.event); !written)
            session_.notify(written.error().what);
    }

    /// It starts at the same time as the run log, by which the audit report recognizes both as one run.
    [[nodiscard]] JournalEntry deploymentEntry(const Prepared &prepared, const RunReport &report,
                                               const Outcome &outcome) const
    {
        const bool adopts =
            std::ranges::any_of(prepared.plan.steps, [](const Step &step) { return step.id.endsWith(u"/take-over"); });
        const QString title = adopts                  ? WorkflowText::tr("Adoption")
                              : info_.title.isEmpty() ? WorkflowText::tr("Deployment")
                                                      : info_.title;
        QStringList result{outcome.error ? outcome.error->what : WorkflowText::tr("done")};
        for (const QString &reduction : outcome.error ? QStringList() : workflow_.reductions(prepared))
            result << reduction.chopped(1);
        const std::optional<ClusterRecord> before = recordIn(prepared.facts, prepared.project.cluster).record;
        QStringList changed = before ? undeployedSettings(prepared.project, *before, {}) : QStringList();
        changed.replaceInStrings(QStringLiteral("postgres.parameters."), QString());
        return askedHere(
            runStarted_,
            changed.isEmpty() || outcome.error
                ? WorkflowText::tr("%1, %2 of %3 steps").arg(title).arg(report.finished).arg(prepared.plan.steps.size())
                : QStringLiteral("%1: %2").arg(title, shortList(changed)),
            result.join(QStringLiteral(". ")));
    }

    Workflow &workflow_;
    ClusterSession &session_;
    const RunOptions &options_;
    const std::stop_token stop_;
    const WorkflowInfo info_;
    std::optional<RunSilence> silence_;
    QDateTime runStarted_;
    QString runLog_;
    QString runLogError_;
};

} // namespace

Prepared planWorkflow(const Workflow &workflow, Snapshot snapshot)
{
    Plan plan = workflow.plan(snapshot);
    OperationForecast forecast = workflow.forecast(snapshot, plan);
    const WorkflowInfo info = workflow.info(snapshot.project);
    if (const std::optional<Error> refused = refusalAtStandbySite(info, snapshot)) {
        plan = {{}, {*refused}};
        forecast = {.title = forecast.title, .effects = {}, .refused = refused};
    }
    Prepared prepared{std::move(snapshot), std::move(plan), std::move(forecast)};
    applyConditions(info, prepared);
    prepared.forecast.effects += silenceEffects(silenceFor(workflow, prepared, prepared.plan));
    return prepared;
}

Result<Prepared> prepareWorkflow(Workflow &workflow, ClusterSession &session, const PrepareOptions &options,
                                 const std::stop_token &stop)
{
    if (const Result<> locked = options.lock ? lockFor(workflow.info(session.project()), session, stop) : Result<>();
        !locked)
        return fail(locked.error());
    Result<PlanInputs> inputs = options.inputs ? options.inputs() : PlanInputs();
    if (!inputs)
        return fail(inputs.error());
    Result<Snapshot> snapshot = takeSnapshot(workflow, session, std::move(*inputs), stop);
    if (!snapshot)
        return fail(snapshot.error());
    if (const Result<> decided = workflow.decide(*snapshot, session, stop); !decided)
        return fail(decided.error());
    Prepared prepared = planWorkflow(workflow, std::move(*snapshot));
    tryPlan(prepared, session.reachable(), stop);
    return prepared;
}

Outcome runWorkflow(Workflow &workflow, const Prepared &reviewed, const Consent &consent, ClusterSession &session,
                    const RunOptions &options, const std::stop_token &stop)
{
    Outcome outcome = WorkflowRun(workflow, session, options, stop).run(reviewed, consent);
    session.unlock();
    return outcome;
}

} // namespace howdah
