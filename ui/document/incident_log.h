#pragma once

#include "core/cluster/incident/incidents.h"
#include "core/run/survey/watch.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

namespace howdah::ui {

/// What the hosts keep of the past, the operations of every DBA and the marks of their journals, and the incidents that follow from it.
class IncidentLog final : public QObject {
    Q_OBJECT

public:
    explicit IncidentLog(QObject *parent = nullptr);

    void clear();
    /// The hosts are read through this watch; null = they are not. Answers to an earlier one are dropped.
    void useWatch(const Project &project, ClusterWatch *watch);
    /// Reads the hosts with their next poll. Unless it is urgent, that happens at most every 30 seconds.
    void read(bool isUrgent);
    /// `facts` are the last answers, also of hosts that are lost. A boot, a new leader or the end of an outage has the hosts read again.
    void follow(const Project &project, const ClusterFacts &facts, bool hasOutage);
    void addMarks(JournalMarks marks);

    [[nodiscard]] const std::vector<Incident> &incidents() const { return incidents_; } ///< oldest first
    [[nodiscard]] const std::vector<JournalEntry> &operations() const { return operations_; }

Q_SIGNALS:
    void changed();

private:
    void requestMarks();
    void requestOperations();
    void derive();

    Project project_;
    ClusterWatch *watch_ = nullptr;
    int generation_ = 0;
    ClusterFacts facts_;
    QString state_; ///< for which the hosts were last read
    JournalMarks marks_;
    QMap<QString, QDateTime> readUntil_; ///< by host
    std::vector<JournalEntry> operations_;
    std::vector<Incident> incidents_;
    QDeadlineTimer due_;
    QTimer again_; ///< the last entries of an incident are logged after Monitor has seen its end
};

} // namespace howdah::ui
