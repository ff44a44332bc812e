#pragma once

#include "core/kit/kit.h"

namespace howdah {

/// Whether the cluster can be rebuilt from the kit that this computer last saved or opened.
struct KitStatus {
    QDateTime saved; ///< invalid = this computer knows no kit
    QString file;
    bool isComparable = false;   ///< false for a fingerprint from release 0.11 or earlier
    bool projectChanged = false; ///< in a setting or a file that a rebuild requires
    bool secretsChanged = false; ///< those that a rebuild requires

    [[nodiscard]] bool isOutOfDate() const { return projectChanged || secretsChanged; }
    [[nodiscard]] bool isCurrent() const { return isComparable && !isOutOfDate(); }
};

/// Records a fingerprint of the kit in ~/.local/share/howdah/kits. If that fails, the kit is reported as missing.
void rememberKit(const Kit &kit, const QString &file);

/// Is fast, and needs no secrets: `secretsChanged` is the result of the last compareKitSecrets().
[[nodiscard]] KitStatus kitStatus(const Project &project);

/// Also compares the secrets, which takes a fraction of a second. Stores the result for kitStatus(), unless secrets are missing.
KitStatus compareKitSecrets(const Project &project, const Secrets &secrets);

/// One sentence.
[[nodiscard]] QString describe(const KitStatus &status);

} // namespace howdah
