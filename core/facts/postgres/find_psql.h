#pragma once

#include "core/remote/command.h"

namespace howdah {

/// Lines of a shell script that set `psql` to the program itself: the one in the path is a wrapper on some systems, slower by a factor of ten.
/// Versions of two digits alone, as a 9.6 that was left behind would sort last. `binDir`: of a vendor's build; may be empty.
[[nodiscard]] inline QString findPsql(const QString &binDir)
{
    return QStringLiteral(
               "psql=psql\n"
               "for found in /usr/lib/postgresql/[1-9][0-9]/bin/psql /usr/pgsql-[1-9][0-9]/bin/psql %1/psql; do\n"
               "    [ ! -x \"$found\" ] || psql=$found\n"
               "done\n")
        .arg(shellQuoted(binDir));
}

} // namespace howdah
