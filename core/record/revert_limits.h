#pragma once

#include "core/record/cluster_record.h"

namespace howdah {

/// Something that a revert does not undo.
struct RevertLimit {
    enum class Kind {
        Data,
        Host,
        Version,
        Fixed,
        LocalFile,
        Unreadable,
        Secret,
        Database,
        Role,
        Slot,
        Package,
        Unmanaged
    };
    Kind kind = Kind::Data;
    QString key;  ///< of the setting; "" = it concerns none
    QString text; ///< whole sentences
};

/// For JSON: "local-file".
[[nodiscard]] QString name(RevertLimit::Kind kind);

/// Why a revert leaves this setting as it is; absent if it may change it.
[[nodiscard]] std::optional<RevertLimit> limitOfKey(const QString &key);
/// What remains of the later deployments although this change reverts their setting.
[[nodiscard]] std::optional<RevertLimit> limitOfChange(const RecordedChange &change, const Project &earlier);

} // namespace howdah
