#pragma once

#include "core/kit/kit.h"

namespace howdah {

/// How the kit that this computer last saved or opened compares with the project and its secrets.
struct KitStatus {
    QDateTime saved; ///< invalid = this computer knows no kit
    QString file;
    bool projectChanged = false; ///< or a file that the project names
    bool secretsChanged = false;

    [[nodiscard]] bool isOutOfDate() const { return projectChanged || secretsChanged; }
    [[nodiscard]] bool isCurrent() const { return saved.isValid() && !isOutOfDate(); }
};

/// Records a fingerprint of the kit in ~/.local/share/howdah/kits. A failure only costs the reminder.
void rememberKit(const Kit &kit, const QString &file);

/// Takes a fraction of a second if a kit is known.
[[nodiscard]] KitStatus kitStatus(const Project &project, const Secrets &secrets);

/// One sentence.
[[nodiscard]] QString describe(const KitStatus &status);

} // namespace howdah
