#pragma once

#include "core/cluster/journal/events.h"
#include "core/cluster/journal/problem_log.h"
#include "core/run/survey/cluster_view.h"
#include "ui/document/cluster_log.h"
#include "ui/document/incident_log.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace howdah::ui {

/// Keeps a ClusterView up to date, and records what it shows in the event history.
class ClusterMonitor final : public QObject, public ClusterView {
    Q_OBJECT

public:
    ClusterMonitor(TransportFactory connect, QString knownHostsFile, QObject *parent = nullptr);
    ~ClusterMonitor() override;

    /// Polls this project's hosts. After an edit of the project that is being polled, the samples of its hosts are kept.
    void start(const Project &wanted);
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

    /// What happened since then, from Patroni's history, the repository, our own journal and the history on the hosts.
    [[nodiscard]] std::vector<ClusterEvent> events(const QDateTime &since, const QDateTime &now) const;
    /// Deployments and other operations, restore points, and incidents.
    [[nodiscard]] std::vector<ClusterEvent> landmarks(const QDateTime &since, const QDateTime &now) const;
    [[nodiscard]] ClusterLog &log() { return log_; }
    [[nodiscard]] IncidentLog &past() { return past_; }
    [[nodiscard]] const IncidentLog &past() const { return past_; }

Q_SIGNALS:
    void changed();
    void alertRaised(const howdah::Alert &alert); ///< a new problem, once it is confirmed

private:
    using ClusterView::conclude;
    using ClusterView::followEdit;
    using ClusterView::take;

    void begin(const Project &project);
    void startPolling();
    void endPolling();
    void receive(const HostSample &sample);
    void publish();
    void recordChanges();

    TransportFactory connect_;
    QString knownHostsFile_;
    QTimer gather_;
    ProblemLog problems_;
    ClusterLog log_;
    IncidentLog past_;
    bool isPastDue_ = false; ///< a host has reported Patroni's history and its losses again
    bool hadOutage_ = false;
    bool showsFigures_ = false;
    QDateTime watchedSince_; ///< invalid = not watching
    int generation_ = 0;     ///< samples of an earlier watch are dropped
    std::unique_ptr<ClusterWatch> watch_;
    std::vector<std::jthread> ending_; // last: watches that end may still hand over samples
};

} // namespace howdah::ui
