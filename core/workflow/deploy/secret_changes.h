#pragma once

#include "core/project/required_secrets.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// Generates the passwords and certificates that are missing and not unknown, and renews certificates that expire soon. True if `secrets` changed.
/// Store them before they are used: a password that exists only on a host is lost.
[[nodiscard]] Result<bool> generateMissingSecrets(const Project &project, Secrets &secrets);

/// Secrets that a deployment replaces.
struct SecretChanges {
    QStringList rotate{}; ///< names, as secretsToRotate() returns them
    bool typed = false;   ///< ask for the new passwords instead of generating them
    /// Asks the user for a new value: with `typed`, and for secrets that Howdah cannot generate.
    std::function<Result<Secret>(const RequiredSecret &)> ask{};
    std::optional<QStringList> renewCertificates{}; ///< of these hosts; an empty list = of all
    bool rotateAuthority = false;                   ///< the next of the three steps that replace the cluster's CA
    bool onlyIfDeployed = false; ///< refuse if the run would also deploy other changes of the project
    std::function<Result<>()>
        saveProject{}; ///< called once the user has agreed, if the project was edited for this run
};

/// Puts the new secrets into the snapshot's inputs; stores nothing. Returns what the user must do after the deployment, or "".
[[nodiscard]] Result<Advice> applySecretChanges(const SecretChanges &changes, Snapshot &snapshot,
                                                const ClusterSession &session);
/// Stores the changed secrets, and leaves all others as the store has them by now.
[[nodiscard]] Result<> storeSecretChanges(const SecretChanges &changes, const Snapshot &snapshot, SecretStore &store);
/// After a deployment that put the snapshot's secrets into effect: removes the values that they replaced.
[[nodiscard]] Result<> finishRotation(const Snapshot &snapshot, SecretStore &store);
/// After a deployment: a login that a rotation has retired gets a new password the next time.
[[nodiscard]] Result<> removeRetiredPasswords(const Snapshot &snapshot, SecretStore &store);
/// After a deployment: a clone that has its data keeps no access to its source's repository.
[[nodiscard]] Result<> removeSourceSecrets(const Snapshot &snapshot, SecretStore &store);

} // namespace howdah
