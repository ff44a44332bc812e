#pragma once

#include "app/usage/usage.h"

#include <CLI/CLI.hpp>

namespace howdah::ctl {

[[nodiscard]] usage::Argument argumentOf(const CLI::Option &option);

/// What CLI11 was told, as the manual page and the shells' completion want it.
[[nodiscard]] usage::Command usageOf(const CLI::App &app);

/// The possible values of this kind ("MEMBER", "PAGE", …). Most come from the project that is first in `places`, if it can be read.
[[nodiscard]] QStringList namesOfKind(const QString &kind, const QStringList &places);

} // namespace howdah::ctl
