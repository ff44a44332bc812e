#pragma once

#include <QString>

namespace howdah {

enum class RecoveryAct {
    StopPatroni,
    StartEtcd,   ///< with the data that it has
    AwaitQuorum, ///< names no host
    StopEtcd,
    KeepEtcdData, ///< copies it aside
    ForceEtcd,    ///< makes the host's etcd a cluster of one, with the keys that it has
    CompactEtcd,  ///< forgets the old versions of its keys
    DefragmentEtcd,
    DisarmEtcd,      ///< takes back the alarm that it is full
    RejoinEtcd,      ///< makes the host's etcd a new voter; what data it has is put aside
    RestoreSettings, ///< the last values that started, of those with which the member fails
    StartPatroni,
    AwaitServer, ///< until it accepts connections, with or without a leader
    AwaitLeader,
    AwaitMember,
    // Of a restore alone.
    ArchiveWal,  ///< what the leader has written until now, so that the log goes beyond the moment
    RestoreCopy, ///< beside the data, which nobody touches
    StopStandbySite,
    WithholdSlots,
    PutDataAside,   ///< renames it
    ForgetPosition, ///< Patroni's, in etcd: nobody would lead who is behind it; names no host
    TakeCopy,       ///< renames it to the data's place
    EndRecovery,    ///< opens restored data at their moment: a new timeline begins
    BackUp,
    ReleaseData, ///< in place: stops a replica and makes its data the restore's working copy
    Checkpoint,
    RewindMember, ///< creates a replica from its renamed data with pg_rewind, and starts it
    // Of a recovery after a restore that was cut short.
    PutDataBack, ///< gives renamed data their name again
    DiscardData  ///< removes the working copy of an in-place restore
};

/// One step of a recovery, in the order in which they stand in a picture.
struct RecoveryStep {
    RecoveryAct act;
    QString host;
    QString title;       ///< "Start Patroni on pg2"
    QString reason;      ///< why, and why now
    QString directory{}; ///< the host's data, of a step that is about them
    QString renamedTo{}; ///< where they are, of RecoveryAct::PutDataBack, and of RewindMember in a recovery
    QString source{};    ///< the leader, of RecoveryAct::RewindMember
    bool operator==(const RecoveryStep &) const = default;
};

/// "start-patroni", for JSON.
[[nodiscard]] QString name(RecoveryAct act);

} // namespace howdah
