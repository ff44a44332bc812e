#include "core/workflow/restore/recovery_step.h"

namespace howdah {

QString name(RecoveryAct act)
{
    switch (act) {
    case RecoveryAct::StopPatroni: return QStringLiteral("stop-patroni");
    case RecoveryAct::StartEtcd: return QStringLiteral("start-etcd");
    case RecoveryAct::AwaitQuorum: return QStringLiteral("await-quorum");
    case RecoveryAct::StopEtcd: return QStringLiteral("stop-etcd");
    case RecoveryAct::KeepEtcdData: return QStringLiteral("keep-etcd-data");
    case RecoveryAct::ForceEtcd: return QStringLiteral("force-etcd");
    case RecoveryAct::CompactEtcd: return QStringLiteral("compact-etcd");
    case RecoveryAct::DefragmentEtcd: return QStringLiteral("defragment-etcd");
    case RecoveryAct::DisarmEtcd: return QStringLiteral("disarm-etcd");
    case RecoveryAct::RejoinEtcd: return QStringLiteral("rejoin-etcd");
    case RecoveryAct::RestoreSettings: return QStringLiteral("restore-settings");
    case RecoveryAct::StartPatroni: return QStringLiteral("start-patroni");
    case RecoveryAct::AwaitLeader: return QStringLiteral("await-leader");
    case RecoveryAct::ArchiveWal: return QStringLiteral("archive-wal");
    case RecoveryAct::RestoreCopy: return QStringLiteral("restore-copy");
    case RecoveryAct::StopStandbySite: return QStringLiteral("stop-standby-site");
    case RecoveryAct::WithholdSlots: return QStringLiteral("withhold-slots");
    case RecoveryAct::PutDataAside: return QStringLiteral("put-data-aside");
    case RecoveryAct::ForgetPosition: return QStringLiteral("forget-position");
    case RecoveryAct::TakeCopy: return QStringLiteral("take-copy");
    case RecoveryAct::EndRecovery: return QStringLiteral("end-recovery");
    case RecoveryAct::PutDataBack: return QStringLiteral("put-data-back");
    case RecoveryAct::BackUp: return QStringLiteral("back-up");
    case RecoveryAct::ReleaseData: return QStringLiteral("release-data");
    case RecoveryAct::Checkpoint: return QStringLiteral("checkpoint");
    case RecoveryAct::RewindMember: return QStringLiteral("rewind-member");
    case RecoveryAct::DiscardData: return QStringLiteral("discard-data");
    case RecoveryAct::AwaitServer: return QStringLiteral("await-server");
    case RecoveryAct::AwaitMember: break;
    }
    return QStringLiteral("await-member");
}

} // namespace howdah
