#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>

namespace howdah {

/// Lines of `status TAB name TAB version` (dpkg-query, or rpm with a made-up status): package → version of those that are
/// wholly installed. One that is only unpacked or half configured is left out, so that installing it again is planned.
[[nodiscard]] QMap<QString, QString> parseInstalled(const QByteArray &body);

/// `apt-cache policy`: package → candidate; those without one are left out.
[[nodiscard]] QMap<QString, QString> parseAptCandidates(const QByteArray &body);

/// Of the same lines as parseInstalled: packages that somebody has put on hold.
[[nodiscard]] QStringList parseHeld(const QByteArray &body);

/// Lines of `name TAB version`, of packages that are installed in an older one.
[[nodiscard]] QMap<QString, QString> parseDnfUpdates(const QByteArray &body);

} // namespace howdah
