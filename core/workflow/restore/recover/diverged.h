#pragma once

#include "core/base/guard.h"
#include "core/workflow/restore/recover/recovery_look.h"

namespace howdah {

/// A member that wrote on where the cluster had gone another way: no other has these rows, and they are rewound when it follows.
struct Diverged {
    const MemberFound *member = nullptr;
    const MemberFound *other = nullptr; ///< whom it will follow
    std::optional<quint64> since{};     ///< where the other left its timeline; nothing when no history tells
};

/// Pure. Those that cannot follow `other` as they are; the pointers are into `look`.
[[nodiscard]] std::vector<Diverged> divergedFrom(const RecoveryLook &look, const QString &other);

/// A sentence: how they went apart, and what becomes of it.
[[nodiscard]] QString describe(const Diverged &diverged);
[[nodiscard]] Loss lossOf(const Diverged &diverged);

} // namespace howdah
