#pragma once

#include "core/plan/plan.h"
#include "core/run/engine/event_stream.h"

#include <condition_variable>
#include <thread>

namespace howdah {

/// Says what a step is at whenever a change of it has taken another `interval`, so that no wait is silent, whatever its command prints.
class WaitTeller {
public:
    WaitTeller(const Step &step, EventStream &events, std::chrono::milliseconds interval);

    void begin(const Change &change);
    /// A script that knows better prints "howdah-waits WORD [DETAIL]" about every ten seconds, or "howdah-progress". False: it is no such line.
    bool takes(const QString &redactedLine);
    /// Shows this progress now, and instead of the summary from now on. Ignores "" and a repetition.
    void report(const QString &progress);

private:
    using Clock = std::chrono::steady_clock;

    void tick(const std::stop_token &stop);
    void say(const QString &what);

    const Step &step_;
    EventStream &events_;
    const std::chrono::milliseconds interval_;
    std::mutex mutex_;
    std::condition_variable_any wakes_;
    QString summary_;
    std::optional<TransferProgress> transfer_; ///< while `summary_` describes it
    const Change *change_ = nullptr;
    Clock::time_point began_ = Clock::now();
    Clock::time_point due_ = began_ + interval_;
    std::jthread ticker_; // last: it uses all of the above
};

} // namespace howdah
