#pragma once

#include "core/facts/facts.h"

/// Before Howdah replaces a file that it did not write, it copies the file below `directory`, with its owner and permissions. The host decides
/// this at the time of the write, because a package may install the file after the plan was made. See scripts/originals.sh.
namespace howdah::originals {

inline constexpr QLatin1String directory("/var/lib/howdah/originals");
/// Exists from the time an original is kept until restore_originals has run.
inline constexpr QLatin1String pending("/var/lib/howdah/originals.pending");

/// Whether the file begins with Howdah's header comment.
[[nodiscard]] bool hasHeader(const FileFact &file);

/// Whether the facts suggest that replacing this file keeps an original.
[[nodiscard]] bool isExpected(const QString &path, const FileFact &found);

} // namespace howdah::originals
