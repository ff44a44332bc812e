#pragma once

#include <QString>
#include <QVersionNumber>

namespace howdah {

/// What the program calls itself, of a package's version: "17.6" of "1:17.6-0+deb13u1".
[[nodiscard]] inline QVersionNumber upstreamVersion(const QString &package)
{
    return QVersionNumber::fromString(package.section(QLatin1Char(':'), -1));
}

} // namespace howdah
