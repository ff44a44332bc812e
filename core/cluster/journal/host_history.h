#pragma once

#include "core/cluster/journal/cluster_journal.h"
#include "core/project/project.h"
#include "core/remote/transport.h"

namespace howdah {

// The history of operations that every PostgreSQL host keeps, so that all DBAs see each other's actions. It has the format of the local
// event history. It is untrusted input, and nothing is decided by it.

/// The number of entries that a host keeps.
inline constexpr int hostHistoryLimit = 1000;

/// Connections by host name. Only those to the project's PostgreSQL hosts are used.
using HistoryConnections = QMap<QString, std::shared_ptr<Transport>>;

[[nodiscard]] Command readHistoryCommand(const Project &project);
/// Changes nothing on a host that does not have the cluster's Patroni unit.
[[nodiscard]] Command appendHistoryCommand(const Project &project, const std::vector<JournalEntry> &entries);

/// The operations in that output, with texts that are printable and of bounded length. Other lines are skipped.
[[nodiscard]] std::vector<JournalEntry> parseHostHistory(const QByteArray &output);

/// The entries of both, each once, oldest first.
[[nodiscard]] std::vector<JournalEntry> mergeHostHistories(std::vector<JournalEntry> one,
                                                           const std::vector<JournalEntry> &other);
/// This computer's entries, and those of the hosts that it does not have; oldest first.
[[nodiscard]] std::vector<JournalEntry> withHostHistory(std::vector<JournalEntry> local,
                                                        const std::vector<JournalEntry> &ofHosts);

struct HostHistory {
    std::vector<JournalEntry> entries; ///< merged
    QStringList unread;                ///< the PostgreSQL hosts whose history could not be read
};

/// Reads all hosts in parallel. Empty for a cluster that Howdah did not deploy.
[[nodiscard]] HostHistory readHostHistory(const Project &project, const HistoryConnections &connections,
                                          const std::stop_token &stop);

/// Appends the entry on all hosts in parallel. If their histories differ, as after a member was added or unreachable, it also copies the
/// missing entries. Best effort: it never connects, and gives up on a host after three seconds. Does nothing for a cluster that Howdah did
/// not deploy. The caller masks the secrets that it knows.
void recordOnHosts(const Project &project, const HistoryConnections &connections, const JournalEntry &entry);

} // namespace howdah
