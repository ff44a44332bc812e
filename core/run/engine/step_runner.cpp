#include "core/run/engine/step_runner.h"

#include "core/run/engine/command_runner.h"
#include "core/run/engine/run_wait.h"
#include "core/run/engine/step_log.h"
#include "core/run/run_text.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr qsizetype shortCommand = 100;
constexpr qsizetype keptOutput = qsizetype{64} * 1024;

constexpr qsizetype longestCause = 200; // characters of a host's output that stand in for an unknown cause

QString shortDisplay(const Command &command)
{
    const QString text = command.display();
    QString line = text.section(QLatin1Char('\n'), 0, 0).trimmed();
    if (line.size() > shortCommand)
        line = line.left(shortCommand - 1);
    else if (!text.contains(QLatin1Char('\n')))
        return line;
    return line + QStringLiteral("…");
}

QString statusText(int status)
{
    return status > 128 ? RunText::tr("was terminated by signal %1").arg(status - 128)
                        : RunText::tr("exited with code %1").arg(status);
}

class StepRun {
public:
    StepRun(const Step &step, RunHosts &hosts, EventStream &events, const ExecutorOptions &options,
            const std::stop_token &stop)
        : step_(step),
          hosts_(hosts),
          events_(events),
          stop_(stop),
          waits_(step, events, options.tellEvery),
          log_(step, events, waits_),
          run_{step.host, [this](Stream stream, const QByteArray &bytes) { takeOutput(stream, bytes); },
               [this](const HostNote &note) {
                   events_.emitEvent(
                       HostNote{note.host, events_.redacted(note.text), note.kind, events_.redacted(note.detail)});
               },
               options}
    {
        run_.repeating = [this] { collected_ = {}; };
    }

    StepResult runAll()
    {
        if (step_.interrupts && run_.options.beforeInterruption) {
            const std::unique_lock allHosts(hosts_.inUse);
            if (const Result<> allowed = run_.options.beforeInterruption(step_, stop_); !allowed)
                return {fail(events_.redacted(allowed.error())), output_};
        }
        for (const Change &change : step_.changes) {
            waits_.begin(change);
            const Result<WaitState> state = change.when ? await(*change.when, Timer::now()) : WaitState{Kind::Met};
            if (state && state->kind == Kind::SkipStep)
                break;
            if (state && state->kind == Kind::SkipChange)
                continue;
            if (const Result<> done = state ? apply(change, state->host) : fail(state.error()); !done)
                return {done, output_};
        }
        return {{}, output_};
    }

private:
    using Kind = WaitState::Kind;
    using Timer = std::chrono::steady_clock;

    [[nodiscard]] Error cancelled() const
    {
        return {ErrorKind::Cancelled, RunText::tr("%1 on %2 was stopped").arg(step_.title, step_.host), {}, {}};
    }

    Result<> apply(const Change &change, const QString &host)
    {
        run_.host = !host.isEmpty() ? host : !change.host.isEmpty() ? change.host : step_.host;
        if (run_.host != step_.host)
            log_.note(RunText::tr("On %1:").arg(run_.host));
        const QByteArray previous = output_.value_or(CommandOutput()).out;
        for (std::optional<Timer::time_point> began;;) {
            for (const Command &command : change.commands) {
                if (const Result<> done = runOne(change.readsOutput ? command.withInput(previous) : command); !done)
                    return done;
            }
            began = began.value_or(Timer::now());
            const Result<WaitState> state = change.until ? await(*change.until, *began) : WaitState{Kind::Met};
            if (!state || state->kind != Kind::Repeat)
                return state ? Result<>() : fail(state.error());
        }
    }

    Result<WaitState> await(const Wait &wait, Timer::time_point began)
    {
        log_.note(RunText::tr("Wait until %1").arg(wait.description));
        const WaitEnd last =
            runWait(wait,
                    {[this](const std::stop_token &) { return pollCluster(); }, run_.options.pollInterval, began,
                     output_, [this](const QString &progress) { waits_.report(progress); }},
                    stop_);
        if (last.state.kind == Kind::Failed)
            return fail(waitError(last.state.error, last.expired && wait.limit.count() > 0, last.facts));
        if (last.state.kind != Kind::Pending)
            return last.state;
        if (stop_.stop_requested())
            return fail(cancelled());
        return fail(
            waitError({ErrorKind::Timeout,
                       RunText::tr("%1 on %2: timed out after %3 s while waiting until %4")
                           .arg(step_.title, step_.host, QString::number(last.elapsed.count()), wait.description),
                       {},
                       last.state.progress},
                      true, last.facts));
    }

    Error waitError(Error error, bool hasTimedOut, const ClusterFacts &facts)
    {
        if (hasTimedOut && run_.options.problemsIn)
            error.evidence =
                (QStringList{error.evidence} + run_.options.problemsIn(facts)).join(QLatin1Char('\n')).trimmed();
        return events_.redacted(error);
    }

    ClusterFacts pollCluster()
    {
        const std::unique_lock allHosts(hosts_.inUse);
        return run_.options.poll(stop_);
    }

    void takeOutput(Stream stream, const QByteArray &bytes)
    {
        QByteArray &kept = stream == Stream::Out ? collected_.out : collected_.err;
        kept += bytes;
        if (kept.size() > 2 * keptOutput)
            kept = kept.right(keptOutput);
        if (stream == Stream::Err || !isRequest_)
            log_.take(stream, bytes);
    }

    Result<> runOne(const Command &command)
    {
        std::shared_lock ownHost(hosts_.inUse, std::defer_lock);
        std::unique_lock allHosts(hosts_.inUse, std::defer_lock);
        if (run_.host == step_.host)
            ownHost.lock();
        else
            allHosts.lock();
        if (stop_.stop_requested())
            return fail(cancelled());
        isRequest_ = command.mode() == CommandMode::Request;
        log_.begin(command);
        const Result<int> status = runCommand(command, *hosts_.transports.value(run_.host), run_, stop_);
        log_.end();
        collected_.status = status.value_or(0);
        output_ = status ? Result<CommandOutput>(collected_) : fail(status.error());
        collected_ = {};
        if (!status && status.error().kind == ErrorKind::Cancelled)
            return fail(cancelled());
        if (isRequest_ || (status && *status == 0))
            return {};
        return fail(events_.redacted(status ? exitError(command, *status) : runError(command, status.error())));
    }

    Error exitError(const Command &command, int status)
    {
        askHost();
        const Diagnosis diagnosis = diagnose(log_.kept());
        const QString result = QStringLiteral("“%1” %2").arg(shortDisplay(command), statusText(status));
        const QString cause = diagnosis.cause.isEmpty() && !diagnosis.evidence.isEmpty()
                                  ? diagnosis.evidence.last().trimmed().left(longestCause)
                                  : diagnosis.cause;
        return {
            ErrorKind::RemoteExit,
            RunText::tr("%1 on %2: %3")
                .arg(step_.title, run_.host, cause.isEmpty() ? result : QStringLiteral("%1 (%2)").arg(cause, result)),
            diagnosis.hint, diagnosis.evidence.join(QLatin1Char('\n')), diagnosis.code};
    }

    Error runError(const Command &command, Error error)
    {
        error.what = RunText::tr("%1 on %2: %3").arg(step_.title, run_.host, error.what);
        if (error.kind != ErrorKind::Timeout && error.kind != ErrorKind::RemoteExit)
            return error;
        askHost();
        const Diagnosis diagnosis = diagnose(log_.kept());
        if (!diagnosis.cause.isEmpty() && error.evidence.isEmpty()) {
            error.what += QStringLiteral(": ") + diagnosis.cause;
            error.code = diagnosis.code;
        }
        error.what += QStringLiteral(" (“%1”)").arg(shortDisplay(command));
        if (error.hint.isEmpty())
            error.hint = diagnosis.hint;
        if (error.evidence.isEmpty())
            error.evidence = diagnosis.evidence.join(QLatin1Char('\n'));
        return error;
    }

    void askHost()
    {
        if (!step_.diagnose)
            return;
        const Command question = step_.diagnose->within(std::min(step_.diagnose->limit(), run_.options.diagnoseLimit));
        const Result<CommandOutput> answer = hosts_.transports.value(step_.host)->run(question, stop_);
        if (answer)
            log_.takeDiagnostics(answer->out + answer->err);
        else if (answer.error().kind != ErrorKind::Cancelled)
            log_.note(RunText::tr("Could not collect diagnostics: %1").arg(answer.error().what));
    }

    const Step &step_;
    RunHosts &hosts_;
    EventStream &events_;
    const std::stop_token &stop_;
    WaitTeller waits_;
    StepLogWriter log_;
    CommandRun run_;
    bool isRequest_ = false;
    CommandOutput collected_;      ///< of the command that is running
    Result<CommandOutput> output_; ///< of the last one that has ended
};

} // namespace

StepResult runStep(const Step &step, RunHosts &hosts, EventStream &events, const ExecutorOptions &options,
                   const std::stop_token &stop)
{
    return StepRun(step, hosts, events, options, stop).runAll();
}

} // namespace howdah
