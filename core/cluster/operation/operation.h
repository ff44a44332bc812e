#pragma once

#include "core/base/guard.h"
#include "core/cluster/status/cluster_status.h"

#include <QDateTime>

#include <variant>

namespace howdah {

// What a DBA can ask of a running cluster. Each operation has an OperationHandler in core/workflow/operation/handlers.

struct Switchover {
    QString candidate{};          ///< "" = whoever is best
    QDateTime at{};               ///< invalid = now
    bool followsRestarts = false; ///< the run restarts the candidate first, so its present role and state do not count
    bool operator==(const Switchover &) const = default;
};
/// How long a switchover that starts now lets a running backup finish.
inline constexpr std::chrono::seconds switchoverBackupWait{30};

struct Failover {
    QString candidate;
    bool operator==(const Failover &) const = default;
};
struct Restart {
    QString member;
    bool onlyPending = false; ///< only when it waits for a restart
    QDateTime at{};           ///< invalid = now
    bool operator==(const Restart &) const = default;
};
/// Of several members, the next one when the one before serves again.
struct RollingRestart {
    enum class Of { Replicas, All };
    Of of = Of::Replicas;
    bool onlyPending = false; ///< only those that wait for a restart
    bool inPlace = false;     ///< no switchover replaces the leader's pending restart
    bool operator==(const RollingRestart &) const = default;
};
struct Reload {
    QString member;
    bool operator==(const Reload &) const = default;
};
struct Reinitialize {
    QString member;
    bool overwrite = false; ///< the copy takes the place of the old data; else these are renamed and kept
    /// And not from a backup, whatever the cluster is configured to. Only when it overwrites; Patroni can do that since version 4.1.
    bool fromLeader = false;
    bool operator==(const Reinitialize &) const = default;
};
struct Pause {
    bool operator==(const Pause &) const = default;
};
struct Resume {
    bool operator==(const Resume &) const = default;
};
struct PatchConfig {
    QJsonObject changes; ///< null deletes a key
    bool operator==(const PatchConfig &) const = default;
};
struct CancelSwitchover {
    bool operator==(const CancelSwitchover &) const = default;
};
struct CancelRestart {
    QString member;
    bool operator==(const CancelRestart &) const = default;
};

/// Lets Patroni create logical slots again that a restore, an upgrade or a rollback has withheld.
struct ReleaseSlots {
    QStringList names{}; ///< empty = all
    bool operator==(const ReleaseSlots &) const = default;
};

/// Starts a service, or stops it until it is started or the host reboots.
struct ServiceOrder {
    QString host;
    ServiceId service = ServiceId::Patroni;
    bool start = false; ///< else stop
    bool operator==(const ServiceOrder &) const = default;
};

using Operation = std::variant<Switchover, Failover, Restart, RollingRestart, Reload, Reinitialize, Pause, Resume,
                               PatchConfig, CancelSwitchover, CancelRestart, ServiceOrder, ReleaseSlots>;

/// What has to be known and agreed to beforehand.
struct OperationForecast {
    QString title;                  ///< "Switch over from pg1 to pg2"
    QStringList effects;            ///< what happens now, in sentences
    int danger = 0;                 ///< 0–3, as the levels of the interface
    Peril peril{};                  ///< what is lost by it, and what is to be typed for that
    std::optional<Error> refused{}; ///< it makes no sense now, with the reason
    bool stopsReplicas = false;     ///< a restart in the wrong order, which requires an explicit choice
    QString downtime{};             ///< what clients notice: "Writes stop for about 2 to 10 s"; "" = nothing
    QStringList warnings{};         ///< those of `effects` that the user must read before confirming
    std::vector<Loss> sideLosses{}; ///< what is lost although no name has to be typed for it

    /// Adds effects that are warnings.
    void warn(const QStringList &sentences)
    {
        effects += sentences;
        warnings += sentences;
    }
    void warn(const QString &sentence) { warn(QStringList{sentence}); }
};

} // namespace howdah
