#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"
#include "core/remote/command.h"

#include <chrono>
#include <functional>

namespace howdah {

/// What a wait knows at one poll of the cluster.
struct WaitInput {
    const ClusterFacts &facts;           ///< of the hosts that answered
    const Result<CommandOutput> &output; ///< of the step's last command
    std::chrono::seconds elapsed{0};
    bool expired = false; ///< this is the last poll; return Failed to give a better error than a plain timeout
};

struct WaitState {
    enum class Kind {
        Met,
        Pending,
        Progressing, ///< as Pending, and the time limit starts again
        Repeat,      ///< Change::until only: run the commands again, within the same time limit
        SkipChange,  ///< Change::when only: the change is not needed
        SkipStep,    ///< Change::when only: neither is the rest of the step
        Failed
    };

    Kind kind = Kind::Pending;
    QString progress{}; ///< shown when it differs from that of the previous poll
    QString host{};     ///< Change::when, with Met: runs the commands there instead of on the step's host
    Error error{};      ///< with Failed

    [[nodiscard]] static WaitState failed(Error error) { return {Kind::Failed, {}, {}, std::move(error)}; }
};

/// Polls the cluster until a condition holds. With a limit of 0 it is a single check.
struct Wait {
    QString description; ///< completes "Wait until …": "pg2 is the leader"
    std::chrono::seconds limit{0};
    std::function<WaitState(const WaitInput &)> check; ///< pure
};

} // namespace howdah
