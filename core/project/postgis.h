#pragma once

#include <QStringList>

namespace howdah {

/// The extensions that "postgis" in a database also creates, in creation order, except those in `excluded`. Excluding an extension also
/// excludes the extensions that require it.
[[nodiscard]] QStringList postgisCompanions(const QStringList &excluded = {});

/// The exclusion list after one companion is turned on or off. Turning it on also turns on what it requires.
[[nodiscard]] QStringList withPostgisCompanion(const QStringList &excluded, const QString &companion, bool isCreated);

} // namespace howdah
