#pragma once

#include "core/facts/facts.h"

#include <algorithm>

namespace howdah {

/// The bytes that a restore leaves free on a filesystem. howdah.server.space stops a copy at the same figure.
[[nodiscard]] inline qint64 restoreReserve(const Mount &mount)
{
    return std::clamp<qint64>(mount.size / 20, 64LL << 20, 4LL << 30);
}

/// The space for a complete copy of data of this size. It grows while WAL is replayed.
[[nodiscard]] inline qint64 fullCopySpace(qint64 size)
{
    return size / 10 * 11;
}

} // namespace howdah
