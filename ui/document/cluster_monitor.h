#pragma once

#include "core/cluster/journal/events.h"
#include "core/cluster/journal/problem_log.h"
#include "core/run/survey/watch.h"
#include "ui/document/cluster_log.h"
#include "ui/document/incident_log.h"

#include <QDateTime>
#include <QObject>
#include <QTimer>

#include <memory>

namespace howdah::ui {

/// The last answer of one host, and its age.
struct MonitoredHost {
    std::optional<HostFacts> facts; ///< of the last time that it answered
    QDateTime answered;             ///< when that was, UTC; invalid = never
    QDateTime told;                 ///< when it last answered for more than its Patroni, UTC
    std::optional<Error> error;     ///< why it does not answer now
    [[nodiscard]] bool isLost() const { return error.has_value(); }
};

/// A change of the leader that Monitor has seen.
struct LeaderChange {
    QString from;
    QString to;
    QDateTime lastSeen;          ///< of `from` as the leader, UTC
    QDateTime firstSeen;         ///< of `to` as the leader, UTC
    bool isFailure = false;      ///< `from` had stopped responding, and no operation explains that
    bool wasSynchronous = false; ///< `to` was a synchronous replica when `from` last responded
};

/// A live cluster as it was seen last: every figure comes from a sample with a time. Members that nobody lists are missing, not gone.
class ClusterMonitor final : public QObject {
    Q_OBJECT

public:
    ClusterMonitor(TransportFactory connect, QString knownHostsFile, QObject *parent = nullptr);
    ~ClusterMonitor() override;

    /// Polls this project's hosts. After an edit of the project that is being polled, the samples of its hosts are kept.
    void start(const Project &project);
    /// Shows these samples as start() would, and asks nobody: a recording.
    void replay(const Project &project, const std::vector<HostSample> &samples);
    /// Something was changed: asks every host now instead of in a few seconds.
    void lookAgain();
    /// While charts are visible, their figures are polled more often.
    void setShowsFigures(bool shows);
    /// Asks nobody any more; what was seen stays. Does not wait for connections to end.
    void stop();
    /// The same, and forgets everything.
    void clear();
    [[nodiscard]] bool isWatching() const { return watch_ != nullptr; }

    [[nodiscard]] const ClusterStatus &status() const { return status_; } ///< of the hosts that answer now
    [[nodiscard]] const ClusterFacts &facts() const { return facts_; }    ///< of the hosts that answer now
    [[nodiscard]] const MonitoredHost &host(const QString &name) const;
    [[nodiscard]] const std::vector<Alert> &alerts() const { return alerts_; } ///< worst first
    [[nodiscard]] int answering() const;                                       ///< hosts
    [[nodiscard]] bool hasAnswers() const;
    [[nodiscard]] bool hasHeardAll() const; ///< every host has answered or failed
    [[nodiscard]] const Project &project() const { return project_; }
    /// Who led when somebody was last seen leading, and when that was, UTC; "" = nobody since the start. Others may name a leader that died for
    /// as long as its lease lasts (ttl): the time is that of its own last answer.
    [[nodiscard]] const QString &lastLeader() const { return lastLeader_; }
    [[nodiscard]] const QDateTime &leaderSeen() const { return leaderSeen_; }
    [[nodiscard]] const std::optional<LeaderChange> &leaderChange() const { return leaderChange_; } ///< the last one
    /// Does nobody lead, or does the leader's host keep silent, while another member can take over? Then the next seconds matter, and hosts
    /// are asked more often for a while.
    [[nodiscard]] bool isUnsettled(qint64 now) const;
    /// Bytes behind the leader over the last half hour, oldest first; a gap is where nothing was seen.
    [[nodiscard]] std::vector<std::pair<qint64, std::optional<qint64>>> lagHistory(const QString &member) const;
    /// What happened since then, from Patroni's history, the repository, our own journal and the history on the hosts.
    [[nodiscard]] std::vector<ClusterEvent> events(const QDateTime &since, const QDateTime &now) const;
    [[nodiscard]] ClusterLog &log() { return log_; }
    [[nodiscard]] IncidentLog &past() { return past_; }
    [[nodiscard]] const IncidentLog &past() const { return past_; }

Q_SIGNALS:
    void changed();
    void alertRaised(const howdah::Alert &alert); ///< a new problem, once it is confirmed

private:
    void begin(const Project &project);
    void followEdit(const Project &project);
    void startPolling();
    void endPolling();
    void take(const HostSample &sample);
    void conclude();
    void awaitLeadersView(const ClusterStatus &before, const QDateTime &when);
    void followLeader(const QDateTime &when);
    void addLags(qint64 when);
    void chooseSpeed(qint64 now);
    void judge(qint64 when);
    void dropStaleHosts();
    void followPast();

    TransportFactory connect_;
    QString knownHostsFile_;
    Project project_;
    QMap<QString, MonitoredHost> hosts_;
    QMap<QString, std::vector<std::pair<qint64, std::optional<qint64>>>> lags_;
    QMap<QString, QDateTime> stateSince_; ///< by member
    QTimer gather_;
    qint64 latest_ = 0; ///< the newest sample, milliseconds since the epoch
    ClusterFacts facts_;
    ClusterStatus status_;
    std::vector<Alert> alerts_;
    ProblemLog problems_;
    ClusterLog log_;
    IncidentLog past_;
    bool isPastDue_ = false; ///< a host has reported Patroni's history and its losses again
    bool hasOutage_ = false;
    bool showsFigures_ = false;
    QDateTime watchedSince_; ///< invalid = not watching
    bool judged_ = false;    ///< was the cluster looked at as a whole?
    QString lastLeader_;
    QDateTime leaderSeen_;
    QStringList synchronous_; ///< the replicas that were, when the leader last responded
    std::optional<LeaderChange> leaderChange_;
    std::optional<qint64> unsettledSince_;
    int generation_ = 0; ///< samples of an earlier watch are dropped
    std::unique_ptr<ClusterWatch> watch_;
    std::vector<std::jthread> ending_; // last: watches that end may still hand over samples
};

} // namespace howdah::ui
