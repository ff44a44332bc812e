#pragma once

#include <QByteArray>
#include <QString>

namespace howdah {

/// Where PostgreSQL's data are by a member's Patroni file (YAML); "" = it does not say.
[[nodiscard]] QString dataDirectoryIn(const QByteArray &patroniFile);

} // namespace howdah
