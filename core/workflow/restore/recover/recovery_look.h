#pragma once

#include "core/base/error.h"
#include "core/cluster/status/member_report.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

#include <compare>

namespace howdah {

/// How far a member's data goes. The timeline decides first: a higher one was promoted later.
struct WalPosition {
    int timeline = 0;
    quint64 lsn = 0;
    auto operator<=>(const WalPosition &) const = default;
};
/// "timeline 3, 0/5000148"
[[nodiscard]] QString text(const WalPosition &position);

enum class DataFound {
    Unknown,    ///< the host did not answer
    Absent,     ///< no such directory
    Empty,      ///< a directory without entries
    Renamed,    ///< by a restore that was cut short
    Cluster,    ///< a data directory whose control file was read
    Unreadable, ///< something is there that could not be read as a cluster's data, or its disk is not mounted
};

/// A member of PostgreSQL, be it running or not.
struct MemberFound {
    QString name{};
    QString silence{}; ///< why its host did not answer; "" = it did
    bool hasUnit = false;
    bool patroniRuns = false;
    bool patroniEnabled = false; ///< starts with the host
    bool postgresRuns = false;
    QString portTaker{}; ///< the server of somebody else that has its port: "PostgreSQL 17/main"
    bool leads = false;  ///< says Patroni on it
    DataFound data = DataFound::Unknown;
    QString dataDirectory{};
    QString renamedTo{};     ///< of DataFound::Renamed
    bool recovering = false; ///< restored data that no server has opened yet
    QString systemIdentifier{};
    QString state{}; ///< pg_controldata's: "shut down", "in production"
    QString lastCheckpoint{};
    std::optional<WalPosition> position{};
    bool isExact =
        false; ///< the WAL was read to its end, or its server says how far it is; otherwise it may go further
    std::vector<TimelineSwitch> switches{}; ///< of the timelines before

    QString unmounted{};    ///< the mount point of its data, if nothing is mounted there; `data` is Unreadable then
    bool isInFstab = false; ///< that mount point
    QString fullDisk{};     ///< the mount point of its data, if it is full
    bool hasWorkingCopy = false;            ///< instead of data: an in-place restore was interrupted
    QString failure{};                      ///< the error that keeps PostgreSQL down, from its log
    std::vector<StartFailure> restorable{}; ///< failures whose setting has a former value that started

    [[nodiscard]] bool answered() const { return silence.isEmpty(); }
    [[nodiscard]] bool isOff() const { return !patroniRuns; }
    /// Data of the cluster with this system identifier, and it is known how far they go.
    [[nodiscard]] bool holds(const QString &identifier) const
    {
        return data == DataFound::Cluster && systemIdentifier == identifier && position;
    }
    /// It was no standby when it ended: whatever it had acknowledged is in its WAL.
    [[nodiscard]] bool led() const { return !state.contains(QLatin1String("recovery")); }
};

/// A voter of etcd, be it running or not.
struct VoterFound {
    QString host{};
    QString silence{};
    QString unit{};       ///< ActiveState of its unit
    bool hasData = false; ///< a member's data lie in its directory
    bool answers = false;
    bool healthy = false; ///< it reads through the quorum
    bool leads = false;
    bool runs = false;     ///< its unit is active or activating
    QStringList members{}; ///< whom it lists, by name; of a healthy one
    quint64 term = 0;      ///< of Raft; 0 = not known
    quint64 index = 0;
    quint64 revision = 0;
    QString unmounted{}; ///< a mount point of /etc/fstab above its data that is not mounted

    [[nodiscard]] bool answered() const { return silence.isEmpty(); }
};

struct RecoveryLook {
    std::vector<MemberFound> members; ///< in the project's order
    std::vector<VoterFound> voters;   ///< in the project's order
    std::optional<PatroniKeys> keys;  ///< through etcd's quorum
    QString leader;                   ///< by the cluster's own word; "" = none
    bool paused = false;
    bool copiesBackups = false; ///< members without data take them from the repository
    bool silentStore = false;   ///< Patroni runs, and cannot read etcd
    bool fullEtcd = false;      ///< etcd has raised its alarm, and takes no writes
    bool isSynchronous = false;
    QStringList awaited{}; ///< synchronous mode blocks the election until one of these is back

    [[nodiscard]] int neededVoters() const { return static_cast<int>(voters.size()) / 2 + 1; }
    [[nodiscard]] bool hasQuorum() const;
    [[nodiscard]] const MemberFound *member(const QString &name) const;
};

/// Pure. `failures`: why the hosts that `facts` lack did not answer.
[[nodiscard]] RecoveryLook recoveryLook(const Project &project, const ClusterFacts &facts,
                                        const QMap<QString, Error> &failures);

} // namespace howdah
