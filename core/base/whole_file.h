#pragma once

#include "core/base/result.h"

#include <QFile>

namespace howdah {

/// For secrets, keys, certificates and configuration files, which are far smaller.
inline constexpr qint64 smallFileLimit = qint64{16} * 1024 * 1024;

/// Reads an open file to its end, also a pipe or a device, and never keeps more than about `limit` bytes. Errors: Io (the file is larger, or
/// reading failed).
[[nodiscard]] Result<QByteArray> readWholeFile(QFile &file, qint64 limit = smallFileLimit);

} // namespace howdah
