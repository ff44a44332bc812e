#pragma once

#include "core/cluster/journal/state_log.h"

#include <QObject>

namespace howdah::ui {

/// What was seen of a cluster and asked of it, in memory and in its journal on this computer. The file is read and written beside the
/// window; a journal that cannot be written is not worth stopping for.
class ClusterLog final : public QObject {
    Q_OBJECT

public:
    explicit ClusterLog(QObject *parent = nullptr) : QObject(parent) {}

    /// Another cluster: forgets, and reads what its journal has of the last month. An empty journal keeps nothing.
    void open(const ClusterJournal &journal);
    void add(const JournalEntry &entry);
    /// Adds an entry that is in the file already.
    void addRecorded(const JournalEntry &entry);
    /// Adds what is different now: who leads, and how each member is.
    void compare(const ClusterStatus &now, const QDateTime &when);
    /// When this computer last stopped monitoring the cluster; invalid = not in the last month.
    [[nodiscard]] QDateTime lastWatched() const;
    [[nodiscard]] const std::vector<JournalEntry> &entries() const
    {
        return entries_;
    } ///< oldest first, but for what was read late

Q_SIGNALS:
    void changed();

private:
    ClusterJournal journal_;
    StateLog states_;
    std::vector<JournalEntry> entries_;
};

} // namespace howdah::ui
