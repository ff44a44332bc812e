#pragma once

#include "core/base/error.h"

#include <QString>

#include <functional>
#include <optional>
#include <variant>

namespace howdah {

/// What happens during a run, in the order in which it happens per host. Times are milliseconds since the epoch (UTC).
/// All text is redacted before it becomes an event.

/// Note: what a step's diagnose command found, and remarks of Howdah itself. Wait: what a step that takes long is at.
enum class LogLevel { Output, ErrorOutput, Command, Note, Wait };

struct RunStarted {
    int steps = 0;
    int hosts = 0;
    bool operator==(const RunStarted &) const = default;
};

struct StepStarted {
    QString step;
    QString host;
    QString title;
    bool operator==(const StepStarted &) const = default;
};

/// How far a restore has come.
struct TransferProgress {
    qint64 done = 0;         ///< bytes
    qint64 total = 0;        ///< bytes
    qint64 rate = 0;         ///< bytes per second; 0 = not known yet
    qint64 secondsLeft = -1; ///< -1 = not known yet
    bool operator==(const TransferProgress &) const = default;
};

struct StepLog {
    QString step;
    QString host;
    LogLevel level = LogLevel::Output;
    QString line; ///< without line feed and control characters, at most maxLogLine characters
    /// Only with LogLevel::Wait; `line` has the same in words. A Wait without it means that the transfer has ended.
    std::optional<TransferProgress> progress{};
    bool operator==(const StepLog &) const = default;

    /// What its step waits for from now on: "" once the next command begins; absent = the same as before.
    [[nodiscard]] std::optional<QString> waitFromNow() const
    {
        if (level == LogLevel::Wait)
            return line;
        return level == LogLevel::Command ? std::optional(QString()) : std::nullopt;
    }
};

struct StepFinished {
    QString step;
    QString host;
    qint64 milliseconds = 0;
    bool operator==(const StepFinished &) const = default;
};

struct StepFailed {
    QString step;
    QString host;
    Error error; ///< never of kind Cancelled
    qint64 milliseconds = 0;
    bool operator==(const StepFailed &) const = default;
};

/// Stopped by the user while it ran. Steps that had not started then get no event at all.
struct StepCancelled {
    QString step;
    QString host;
    qint64 milliseconds = 0;
    bool operator==(const StepCancelled &) const = default;
};

struct StepSkipped {
    QString step;
    QString host;
    QString because; ///< id of the failed step that it needed, directly or not, or with which its host was lost
    bool operator==(const StepSkipped &) const = default;
};

enum class NoteKind { Message, ConnectionLost, Reconnected, Restarting, Restarted };

/// A note about a host. Use connectionNote() for every kind except Message, and shownNote() for display (host_note.h).
struct HostNote {
    QString host;
    QString text;
    NoteKind kind = NoteKind::Message;
    QString detail{}; ///< ConnectionLost: the number of the attempt; Restarted: the system state
    bool operator==(const HostNote &) const = default;
};

enum class RunOutcome { Succeeded, Failed, Cancelled };

struct RunFinished {
    RunOutcome outcome = RunOutcome::Succeeded;
    qint64 milliseconds = 0;
    bool operator==(const RunFinished &) const = default;
};

struct RunEvent {
    qint64 time = 0;
    std::variant<RunStarted, StepStarted, StepLog, StepFinished, StepFailed, StepCancelled, StepSkipped, HostNote,
                 RunFinished>
        what;
    bool operator==(const RunEvent &) const = default;
};

inline constexpr qsizetype maxLogLine = 16 * 1024;

/// Called from worker threads, one call at a time (the executor serializes); must not block.
using RunEventSink = std::function<void(const RunEvent &)>;

} // namespace howdah
