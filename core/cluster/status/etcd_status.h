#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// One voter of etcd, as its own host tells of it.
struct EtcdVoterStatus {
    QString host;
    bool reached = false; ///< the host answered
    bool answers = false; ///< its etcd answered, be it without a quorum
    bool healthy = false; ///< it could read through the quorum
    bool leads = false;
    qint64 size = 0; ///< of its database, bytes; 0 = not told
    QString version;
    bool noSpace = false; ///< it is the one that has no room left; nothing can be written to any then
    bool corrupt = false; ///< its own data
};

/// The store on which Patroni agrees who leads.
struct EtcdStatus {
    std::vector<EtcdVoterStatus> voters; ///< in the project's order
    QString leader;                      ///< "" = nobody, or not known
    QStringList alarms;                  ///< of the whole of it: "NOSPACE", "CORRUPT"

    [[nodiscard]] int needed() const { return static_cast<int>(voters.size()) / 2 + 1; }
    [[nodiscard]] bool isFull() const { return alarms.contains(QLatin1String("NOSPACE")); }
    [[nodiscard]] int healthy() const;
    [[nodiscard]] int reached() const;
    /// How many vote, as far as can be told from here: where one reads through the quorum, those that make it up and are not reached do.
    [[nodiscard]] int voting() const;
    [[nodiscard]] int votingWithout(const QString &host) const;
    /// Votes that may yet be lost; negative: no quorum.
    [[nodiscard]] int spare() const { return voting() - needed(); }
    /// False if no member that was reached has a quorum, while those that were not reached could form one.
    [[nodiscard]] bool isQuorumKnown() const { return healthy() > 0 || std::ssize(voters) - reached() < needed(); }
    [[nodiscard]] qint64 size() const;     ///< of the largest database
    [[nodiscard]] QString version() const; ///< the oldest
};

/// Pure. `facts` may lack hosts.
[[nodiscard]] EtcdStatus etcdStatus(const Project &project, const ClusterFacts &facts);

} // namespace howdah
