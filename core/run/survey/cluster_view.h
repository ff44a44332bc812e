#pragma once

#include "core/cluster/alerts/alerts.h"
#include "core/run/survey/watch.h"

#include <QDateTime>

namespace howdah {

/// The last answer of one host, and its age.
struct MonitoredHost {
    std::optional<HostFacts> facts;       ///< of the last time that it answered
    QDateTime answered;                   ///< when that was, UTC; invalid = never
    QDateTime told;                       ///< when it last answered for more than its Patroni, UTC
    std::optional<Error> error;           ///< why it does not answer now
    std::optional<double> transactions{}; ///< a second, between its last two answers
    [[nodiscard]] bool isLost() const { return error.has_value(); }
};

/// A change of the leader between two polls.
struct LeaderChange {
    QString from;
    QString to;
    QDateTime lastSeen;          ///< of `from` as the leader, UTC
    QDateTime firstSeen;         ///< of `to` as the leader, UTC
    bool isFailure = false;      ///< `from` had stopped responding, and no operation explains that
    bool wasSynchronous = false; ///< `to` was a synchronous replica when `from` last responded
};

/// What the samples of a ClusterWatch say about the cluster, for Monitor and `status --watch`. It has no clock and asks no host.
class ClusterView {
public:
    explicit ClusterView(Project project = {});

    /// Keeps the samples of the hosts that are the same in the edited project.
    void followEdit(const Project &project);
    /// The status and the alerts change only with conclude().
    void take(const HostSample &sample);
    void conclude();
    /// Sets how often the hosts are polled. `showsFigures`: somebody looks at the charts.
    void pace(ClusterWatch &watch, bool showsFigures) const;

    [[nodiscard]] const Project &project() const { return project_; }
    [[nodiscard]] const ClusterStatus &status() const { return status_; } ///< of the hosts that answer now
    [[nodiscard]] const ClusterFacts &facts() const { return facts_; }    ///< of the hosts that answer now
    [[nodiscard]] ClusterFacts lastFacts() const;                         ///< also of the hosts that are lost
    [[nodiscard]] QMap<QString, Error> failures() const;
    [[nodiscard]] const MonitoredHost &host(const QString &name) const;
    [[nodiscard]] const std::vector<Alert> &alerts() const { return alerts_; } ///< worst first
    [[nodiscard]] int answering() const;                                       ///< hosts
    [[nodiscard]] bool hasAnswers() const;
    [[nodiscard]] bool hasHeardAll() const; ///< every host has answered or failed
    /// Whether the alerts have been derived with every host heard, so that none is due to a missing sample.
    [[nodiscard]] bool isComplete() const { return judged_; }
    [[nodiscard]] bool hasOutage() const;
    [[nodiscard]] QDateTime sampled() const { return QDateTime::fromMSecsSinceEpoch(latest_, Qt::UTC); }
    /// The last leader, and when it last answered; "" = there was none. The other members name a dead leader until its lock expires.
    [[nodiscard]] const QString &lastLeader() const { return lastLeader_; }
    [[nodiscard]] const QDateTime &leaderSeen() const { return leaderSeen_; }
    [[nodiscard]] const std::optional<LeaderChange> &leaderChange() const { return leaderChange_; } ///< the last one
    /// There is no leader or it is silent, and another member can take over. The hosts are then polled more often for a while.
    [[nodiscard]] bool isUnsettled(qint64 now) const;
    /// Bytes behind the leader over the last half hour, oldest first.
    [[nodiscard]] std::vector<std::pair<qint64, std::optional<qint64>>> lagHistory(const QString &member) const
    {
        return lags_.value(member);
    }
    /// On the leader, between its last two answers.
    [[nodiscard]] std::optional<double> transactionsPerSecond() const { return host(status_.leader).transactions; }

private:
    void dropStaleHosts();
    void awaitLeadersView(const ClusterStatus &before, const QDateTime &when);
    void followLeader(const QDateTime &when);
    void addLags(qint64 when);

    Project project_;
    QMap<QString, MonitoredHost> hosts_;
    QMap<QString, std::vector<std::pair<qint64, std::optional<qint64>>>> lags_;
    QMap<QString, QDateTime> stateSince_; ///< by member
    qint64 latest_ = 0;                   ///< the newest sample, milliseconds since the epoch
    ClusterFacts facts_;
    ClusterStatus status_;
    std::vector<Alert> alerts_;
    bool judged_ = false;
    QString lastLeader_;
    QDateTime leaderSeen_;
    QStringList synchronous_; ///< the replicas that were, when the leader last responded
    std::optional<LeaderChange> leaderChange_;
    std::optional<qint64> unsettledSince_;
};

} // namespace howdah
