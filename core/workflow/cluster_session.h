#pragma once

#include "core/run/lock/run_lock.h"
#include "core/run/survey/survey.h"

#include <QDateTime>

namespace howdah {

/// The SSH connections to a project's hosts, and the locks on those hosts, for the length of one workflow. One thread at a time.
class ClusterSession {
public:
    struct Options {
        TransportFactory connect;
        QString knownHostsFile{}; ///< "" = ~/.ssh/known_hosts
        /// Progress outside the steps of a plan. `host` is empty for the cluster as a whole. May be called from any thread.
        std::function<void(const QString &host, const QString &text)> notify{};
        QString projectFile = QStringLiteral("PROJECT"); ///< for hints that quote a command
        std::optional<Project> peer{}; ///< the other site, whose hosts are then surveyed and locked too
    };

    /// `open`: connections of an earlier session, to be used again.
    ClusterSession(Project project, Options options, Transports open = {});

    [[nodiscard]] const Project &project() const { return project_; }
    /// project(), or Options::peer for one of its hosts.
    [[nodiscard]] const Project &projectOf(const QString &host) const;
    [[nodiscard]] const Options &options() const { return options_; }
    [[nodiscard]] const Transports &transports() const { return transports_; }
    /// transports(), without the hosts that have stopped answering.
    [[nodiscard]] Transports reachable() const;
    void notify(const QString &text) const;

    /// Gathers facts from all hosts, and reconnects where a connection was lost. While hosts are locked, no other host is contacted.
    /// Error: Cancelled. Hosts that do not answer are among the failures.
    [[nodiscard]] Result<Survey> survey(SurveyOptions options, const std::stop_token &stop);
    /// As survey(), but waits while the cluster elects a leader or a service is slow to answer; see settledSurvey().
    [[nodiscard]] Result<Survey> surveyWhenStable(SurveyOptions options, const std::stop_token &stop);
    /// The state of the services on the connected hosts: fast, for waits. A host that stops answering is left out for a while.
    [[nodiscard]] ClusterFacts poll(const std::stop_token &stop);

    /// Keeps every other Howdah from changing the hosts. `task` is what that one is told. With `allHosts`, a host that cannot be reached
    /// is an error; otherwise it is left out. Does nothing if the hosts are locked already. Only the runner calls it.
    /// With `allHosts` or `deploys`, other clusters cannot deploy to a shared load balancer either.
    [[nodiscard]] Result<> lock(const QString &task, const QString &activity, bool allHosts, bool deploys,
                                const std::stop_token &stop);
    /// The next lock() does not try these hosts.
    void leaveOut(const QMap<QString, Error> &unreachable);
    /// See RunLock::markInterrupted().
    void markInterrupted(const QStringList &hosts, const std::stop_token &stop) const;
    void unlock();
    /// Have the hosts been locked by this session without a break since that time?
    [[nodiscard]] bool isLockedSince(const QDateTime &time) const { return lock_ && locked_ <= time; }
    /// Unlocks, closes all connections, and forgets which hosts have failed.
    void disconnect();

private:
    using Clock = std::chrono::steady_clock;

    struct Failure {
        Error error;
        Clock::time_point when;
    };

    [[nodiscard]] Result<Survey> gather(const std::function<Survey(const Project &)> &ask, const std::stop_token &stop);
    [[nodiscard]] Project projectWith(const std::function<bool(const QString &host)> &isIncluded) const;
    [[nodiscard]] bool failedRecently(const QString &host) const;
    [[nodiscard]] bool reconnect(const QString &host, std::chrono::seconds limit, const std::stop_token &stop);

    const Project project_;
    const Options options_;
    const Project withPeer_; ///< project_ with the hosts of both sites
    Transports transports_;
    QMap<QString, Failure> failures_;
    std::optional<RunLock> lock_;
    QDateTime locked_;
};

/// The survey, or an error that names the hosts which did not answer.
[[nodiscard]] Result<Survey> requireAllHosts(const Project &project, Result<Survey> found);
/// Likewise, but a host that is out of service need not answer. It then has the facts that were remembered when it was taken out.
[[nodiscard]] Result<Survey> requireHostsInService(const Project &project, Result<Survey> found);
/// The survey, or an error if no host answered: then nothing is known about the cluster, not even that it has no leader.
[[nodiscard]] Result<Survey> requireAnyHost(const Project &project, Result<Survey> found);

} // namespace howdah
