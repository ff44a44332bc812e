#pragma once

#include "core/facts/facts.h"
#include "core/plan/plan.h"
#include "core/project/project.h"
#include "core/record/project_origin.h"
#include "core/resource/carried_packages.h"
#include "core/secrets/secret_store.h"

#include <functional>

namespace howdah {

/// What the plan needs besides the project and the facts; read before, because planning does no I/O.
struct PlanInputs {
    Secrets secrets;
    QByteArray backupCa;                 ///< text of BackupSettings' own CA; "" = none
    QByteArray repositoryKey;            ///< content of CustomRepository::keyFile; "" = none
    std::vector<CarriedFile> packages{}; ///< what PackageSettings::folder has
    QByteArray secondBackupCa{};         ///< as backupCa, for repository 2
    QByteArray sourceCa{};               ///< as backupCa, for backup.source; "" also if the file cannot be read
    ProjectOrigin origin{};
    QByteArray receiverCa{}; ///< text of MonitoringSettings::caFile; "" = none
    QByteArray ldapCa{};     ///< text of LdapSettings::caFile; "" = none
};

/// Reads the local files that the project names. Error: Io, naming the file and the field.
[[nodiscard]] Result<PlanInputs> readPlanInputs(const Project &project, Secrets secrets);

/// What must be known of a host to plan for it.
[[nodiscard]] FactRequest factRequest(const Project &project, const Host &host);

/// Every package that the project wants on the host, installed or not. Blocked when its OS is not supported.
[[nodiscard]] Result<QStringList> wantedPackages(const Project &project, const Host &host, const HostFacts &facts);

struct PlanContext;

struct PlanOptions {
    /// This host gets its steps although it is out of service.
    QString returningHost{};
    /// May add a switchover before the step that restarts the leader, and returns whether it has. Otherwise the leader restarts in place.
    std::function<bool(const PlanContext &, Plan &, const QString &step)> switchOverBefore{};
    /// Moves the leader and the clients away before a step that stops the member for long.
    std::function<void(const PlanContext &, Plan &, const QString &step)> evacuateBefore{};
};

/// The difference between what the project wants and what the hosts are. Pure: no I/O, no clock, no randomness;
/// the same values give the same plan to the byte. Needs facts of every host that is in service.
[[nodiscard]] Plan plan(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs,
                        const PlanOptions &options = {});

/// PostgreSQL's parameters as the next deployment sets them for all members: the project's own, and what follows from the hosts' size. Empty:
/// not every database host is in `facts`. Pure.
[[nodiscard]] QMap<QString, QString> deployedParameters(const Project &project, const ClusterFacts &facts);

} // namespace howdah
