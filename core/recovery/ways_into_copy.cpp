#include "core/recovery/ways_into_copy.h"

namespace howdah {

QStringList waysIntoCopy(const Project &project, const QString &copy)
{
    // The server that replayed the log has noted where it lies.
    return {QStringLiteral("bin=$(sudo sed 's,/postgres .*,,' %1/postmaster.opts)").arg(copy),
            QStringLiteral("sudo -u postgres $bin/pg_ctl -D %1 start").arg(copy),
            QStringLiteral("sudo -u postgres $bin/psql -h %1 -p %2").arg(copy).arg(project.postgres.port),
            QStringLiteral("sudo -u postgres $bin/pg_ctl -D %1 stop").arg(copy),
            QStringLiteral("# sudo rm -r %1").arg(copy)};
}

} // namespace howdah
