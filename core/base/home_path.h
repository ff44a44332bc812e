#pragma once

#include <QDir>

namespace howdah {

/// Replaces a leading "~/" with the user's home directory.
[[nodiscard]] inline QString expandHome(const QString &path)
{
    return path.startsWith(QLatin1String("~/")) ? QDir::homePath() + path.mid(1) : path;
}

} // namespace howdah
