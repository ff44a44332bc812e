#include "core/run/engine/run_wait.h"

#include "core/base/pause.h"

namespace howdah {

WaitEnd runWait(const Wait &wait, const WaitOptions &options, const std::stop_token &stop)
{
    using Timer = std::chrono::steady_clock;
    using enum WaitState::Kind;
    // A request may take effect after its answer, and must not be sent again then.
    constexpr int pollsBeforeRepeat = 5;
    int repeats = 0;
    for (Timer::time_point deadline = options.began + wait.limit;;) {
        const Timer::time_point asked = Timer::now();
        WaitEnd last{{}, options.poll(stop)};
        if (stop.stop_requested())
            return last;
        last.elapsed = std::chrono::duration_cast<std::chrono::seconds>(Timer::now() - options.began);
        last.expired = Timer::now() >= deadline;
        last.state = wait.check({last.facts, options.output, last.elapsed, last.expired});
        if (options.report)
            options.report(last.state.progress);
        const WaitState::Kind kind = last.state.kind;
        repeats = kind == Repeat ? repeats + 1 : 0;
        if (kind == Progressing)
            deadline = Timer::now() + wait.limit;
        else if ((kind != Pending && kind != Repeat) || (repeats == pollsBeforeRepeat && !last.expired))
            return last;
        last.state.kind = Pending;
        if ((last.expired && kind != Progressing) || !pauseFor(restAfter(asked, options.interval), stop))
            return last;
    }
}

} // namespace howdah
