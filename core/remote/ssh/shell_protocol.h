#pragma once

#include "core/remote/command.h"

#include <array>

namespace howdah::ssh {

/// The shell that runs on the host. It reads requests from stdin and runs one at a time. When stdin closes, or when no request has arrived for
/// `idleLimit` after the time limit of the last one, it terminates its process group. The limit is what ends it after a network outage, which
/// sshd may not notice for hours. Commands of root can keep files in $HOWDAH_SHELL_DIR for as long as the shell runs.
[[nodiscard]] Command shellCommand(std::chrono::seconds idleLimit);

/// The line that the shell prints before it reads its first request.
inline constexpr auto shellReadyLine = "howdah-ready";

/// Encodes the requests for one shell. The shell keeps the last few inputs, so a script that is polled is sent only once.
class ShellRequests {
public:
    /// `mark` is a random word that is used for no other request.
    [[nodiscard]] QByteArray encode(const Command &command, const QByteArray &mark);

private:
    std::array<QByteArray, 8> kept_; ///< digests
    std::size_t next_ = 0;
};

/// Extracts the reply to one request from stdout or stderr of the shell: "MARK\n", the command's bytes, "MARK STATUS\n" with three digits.
class ShellReply {
public:
    /// Keeps at most `limit` bytes of the command's output.
    ShellReply(QByteArray mark, qsizetype limit) : mark_(std::move(mark)), limit_(limit) {}

    void feed(const QByteArray &chunk);

    [[nodiscard]] bool hasStarted() const { return started_; }
    /// Present once the reply is complete.
    [[nodiscard]] std::optional<int> status() const { return status_; }
    [[nodiscard]] const QByteArray &bytes() const { return bytes_; }
    [[nodiscard]] bool isTruncated() const { return truncated_; }

private:
    void consume(qsizetype count);

    QByteArray mark_;
    qsizetype limit_;
    QByteArray pending_; // may contain the beginning of a mark
    QByteArray bytes_;
    std::optional<int> status_;
    bool started_ = false;
    bool truncated_ = false;
};

} // namespace howdah::ssh
