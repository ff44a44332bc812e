#pragma once

#include "core/facts/facts.h"
#include "core/resource/act.h"

namespace howdah {

/// Is this locale on the host? True also where the host did not say which it has.
[[nodiscard]] bool hasLocale(const HostFacts &facts, const QString &locale);

/// By the numbers of the characters, so that no version of the C library does it in another way.
[[nodiscard]] bool sortsEverywhereAlike(const QString &locale);

/// Whether an index that was built with one of these C libraries ("glibc 2.36") may be invalid with the other. False if one is unknown.
[[nodiscard]] bool maySortDifferently(const QString &locale, const QString &libc, const QString &other);

/// Generates it with the tools of Debian's package locales, which also make it anew when that package or the C library is upgraded.
[[nodiscard]] Act generatedLocale(const QString &locale);

} // namespace howdah
