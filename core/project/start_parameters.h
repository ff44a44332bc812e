#pragma once

#include <QString>

namespace howdah {

/// Does PostgreSQL 13 to 18 take a new value only with a start? (pg_settings: context "postmaster".) An extension's setting: unknown, false.
[[nodiscard]] bool needsRestart(const QString &setting);

} // namespace howdah
