#pragma once

#include "core/platform/platform.h"

#include <vector>

namespace howdah {

/// One release that Howdah knows. Another one is another row, and its case in tests/unit/platform.
struct Release {
    QStringList ids;          ///< os-release ID of the distributions that share it
    QString version;          ///< VERSION_ID, or what that begins with: "9" is 9.6, too
    int postgresVersion = 0;  ///< that comes where the project names none
    bool hasTimescale = true; ///< among its own packages
    QString timeService{};    ///< package and unit, where they are not the family's
    QString oldEtcd{};
    Modules modules = Modules::None;
    QMap<Component, QVersionNumber> ownVersions{}; ///< as in Platform
    QMap<Component, QStringList> packages{};       ///< where they are not the family's; an empty list = not offered
};

/// What the releases of a family have in common.
struct Family {
    QString name; ///< for people, who read it before the versions
    QString like; ///< word of ID_LIKE by which a distribution that is not listed belongs to it; "" = none does
    bool hasOwnStack = true; ///< its own packages make a cluster; else those of PGDG are taken
    Platform platform;       ///< %1 in its paths and names of packages = the major version of PostgreSQL
    std::vector<Release> releases;
};

[[nodiscard]] const Family &debian();
[[nodiscard]] const Family &ubuntu();
[[nodiscard]] const Family &redHat();

} // namespace howdah
