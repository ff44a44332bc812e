#pragma once

#include "core/recovery/recover.h"

namespace howdah {

/// How a recovery reaches the hosts: it runs commands there, each of which may be repeated, and looks until something is so. For one thread.
class RecoveryReach {
public:
    RecoveryReach(const RecoverInput &input, std::stop_token stop) : input_(input), stop_(std::move(stop)) {}

    /// What the command printed. A connection that is lost is made anew, and the command repeated. Errors: Connect, RemoteExit, Cancelled.
    [[nodiscard]] Result<QString> ask(const QString &host, const Command &command);
    /// The same without an answer. A detached command may take hours: what people wait for in its output is noted, and the cause
    /// that its last lines tell is in the error.
    [[nodiscard]] Result<> run(const QString &host, const Command &command);

    void look();
    /// Looks until it is so. False: not within the limit, or stopped. A step that goes on visibly is given more time.
    [[nodiscard]] bool until(std::chrono::seconds limit, const std::function<bool()> &isSo,
                             const std::function<bool()> &goesOn = {});
    /// By the last look.
    [[nodiscard]] const ClusterFacts &facts() const { return facts_; }
    [[nodiscard]] const ClusterStatus &status() const { return status_; }

    /// What a restore that was run has reported.
    [[nodiscard]] const std::optional<RestoreReport> &restored() const { return restored_; }

    /// While it is protected, a wish to stop is not followed.
    void protect(bool isProtected) { isProtected_ = isProtected; }
    [[nodiscard]] bool isProtected() const { return isProtected_; }
    [[nodiscard]] bool isStopped() const { return stop().stop_requested(); }
    void note(const QString &text) const;

private:
    [[nodiscard]] std::stop_token stop() const { return isProtected_ ? std::stop_token() : stop_; }
    [[nodiscard]] Result<std::shared_ptr<Transport>> connection(const QString &host) const;
    [[nodiscard]] Result<> follow(const QString &host, const Command &command);
    void regainHosts();

    const RecoverInput &input_;
    const std::stop_token stop_;
    bool isProtected_ = false;
    ClusterFacts facts_;
    ClusterStatus status_;
    std::optional<RestoreReport> restored_;
};

} // namespace howdah
