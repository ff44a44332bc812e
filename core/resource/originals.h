#pragma once

#include "core/facts/facts.h"

/// Before Howdah replaces a file that it did not write, it copies the file below `directory`, with its owner and permissions. The host decides
/// this at the time of the write, because a package may install the file after the plan was made.
namespace howdah::originals {

inline constexpr QLatin1String directory("/var/lib/howdah/originals");
/// Exists from the time an original is kept until restore_originals has run.
inline constexpr QLatin1String pending("/var/lib/howdah/originals.pending");

/// Whether the file begins with Howdah's header comment.
[[nodiscard]] bool hasHeader(const FileFact &file);

/// Whether the facts suggest that replacing this file keeps an original.
[[nodiscard]] bool isExpected(const QString &path, const FileFact &found);

/// Shell functions for root:
///   keep_original PATH       copies PATH, unless it is exactly as Howdah wrote it
///   record_written PATH NEW  records that Howdah is about to rename NEW to PATH
[[nodiscard]] QString keepFunctions();

/// The same, and:
///   restore_originals PATH…  puts back all originals except those named
[[nodiscard]] QString restoreFunctions();

} // namespace howdah::originals
