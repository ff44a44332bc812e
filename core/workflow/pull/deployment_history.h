#pragma once

#include "core/record/revert.h"
#include "core/run/survey/survey.h"

namespace howdah {

/// The deployment record of a cluster, and what a revert needs from this computer.
struct DeploymentHistory {
    ClusterRecord record;
    std::optional<Error> problem{};  ///< see FoundRecord
    QMap<QString, Error> failures{}; ///< of the members that did not answer
    ProjectOrigin origin{};
    FileContents contents{};

    /// planRevert(), unless the records have a problem.
    [[nodiscard]] Result<Revert> revertTo(int revision, const Project &project, const QString &setting = {}) const;
};

/// Reads the newest record among the members. It needs only SSH. `file` is where the project is saved; "" = nowhere.
/// Errors: those of the connection, if no member answers; Blocked, if none has a readable record.
[[nodiscard]] Result<DeploymentHistory> readDeploymentHistory(const Project &project, const QString &file,
                                                              const TransportFactory &connect,
                                                              const QString &knownHostsFile,
                                                              const std::stop_token &stop,
                                                              const Transports &known = {});

} // namespace howdah
