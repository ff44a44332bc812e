#pragma once

#include <QString>

namespace howdah {

/// A cluster that Debian's postgresql-common knows, as pg_lsclusters shows it: `apt install postgresql` makes 17/main.
struct PackagedCluster {
    QString name; ///< "17/main": its settings lie in /etc/postgresql/17/main, its unit is postgresql@17-main
    int port = 0;
    QString dataDirectory;
    QString start; ///< start.conf: "auto" = with the host; "manual", "disabled"
    bool runs = false;
    bool hasData = false; ///< databases or tables that somebody has made; not looked for in a live host
    QString databases;    ///< of one that runs and has data, without the one that is always there: "crm, shop"

    [[nodiscard]] bool startsAtBoot() const { return start == QLatin1String("auto"); }
    [[nodiscard]] QString startFile() const { return QStringLiteral("/etc/postgresql/%1/start.conf").arg(name); }
};

} // namespace howdah
