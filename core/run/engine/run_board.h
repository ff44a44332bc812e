#pragma once

#include "core/run/engine/event_stream.h"
#include "core/run/engine/scheduler.h"
#include "core/run/engine/step_runner.h"

#include <condition_variable>
#include <mutex>

namespace howdah {

/// What the workers of one run share: the scheduler under a lock, the counts, and the events that follow from them. Safe from any thread.
/// An event of a step is always out before a step that needs it can be taken.
class RunBoard {
public:
    RunBoard(const Plan &plan, Scheduler scheduler, EventStream &events, std::function<bool()> mayBegin);
    RunBoard(const RunBoard &) = delete;
    RunBoard &operator=(const RunBoard &) = delete;

    /// Takes effect at once, or after the last uninterruptible step if the first one has started.
    void requestStop();
    [[nodiscard]] std::stop_token stopToken() const { return stop_.get_token(); }

    /// Waits for the host's next step. None: the host has no more, or the run was stopped, or is out of time.
    [[nodiscard]] std::optional<std::size_t> take(const QString &host);
    /// Settles what became of a taken step.
    void settle(std::size_t step, const StepResult &ended, std::chrono::milliseconds time);

    /// For when every worker has ended.
    [[nodiscard]] RunReport report() const;

private:
    void announceSkips(const std::vector<Scheduler::Skip> &skips);
    /// False: too late, the run has been stopped.
    [[nodiscard]] bool deferStop();
    void leave(const Step &step);

    const Plan &plan_;
    EventStream &events_;
    std::function<bool()> mayBegin_;
    mutable std::mutex mutex_;
    std::condition_variable_any changed_;
    Scheduler scheduler_;
    RunReport report_;
    std::stop_source stop_;
    std::ptrdiff_t uninterruptibleLeft_;
    /// Not `mutex_`, which is held while events are sent: an event's receiver may request the stop.
    std::mutex stopMutex_;
    bool defersStop_ = false; ///< written under both mutexes
    bool isStopWanted_ = false;
};

} // namespace howdah
