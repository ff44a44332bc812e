# shellcheck shell=sh
# shellcheck disable=SC2090 # libpq reads the backslash
# PSQL PORT [SOCKET]: on the leader, updates the extensions in all databases.
#
# Asked without TimescaleDB's library, which may be gone, and each is updated by a session's first command, as that one wants it. What has no way to
# the new version, such as pg_repack, has to be dropped and made anew by whoever uses it. Behind a lock that is waited for, everybody else would wait.
#
# The session's search path has the schemas of the required extensions, as the update script's has: postgis_tiger_geocoder resets its own to it.
. core/tools/scripts/psql.sh
. core/facts/member/community_library.sh
psql=$1
psql_session "${3:-/var/run/postgresql}" "$2" lc_messages=C
plain=$PGOPTIONS
export PGCONNECT_TIMEOUT=5 PGOPTIONS="$plain -c timescaledb.disable_load=on"
in_database() (PGDATABASE=$1 && run_psql -c "$2" </dev/null)
# DATABASE VERSION
require_same_edition() {
    [ -n "$(in_database "$1" "$community_library_sql")" ] || return 0
    [ ! -f "$(in_database postgres "SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'")/timescaledb-tsl-$2.so" ] || return 0
    echo "ERROR: could not update extension timescaledb in database $1: its data requires the Community Edition, but version $2 is the Apache 2 Edition" >&2
    return 1
}

[ "$(in_database postgres 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ] || exit 0
export PGCLIENTENCODING=SQL_ASCII
databases=$(in_database postgres 'SELECT datname FROM pg_database WHERE datallowconn ORDER BY datname')
printf '%s\n' "$databases" | while IFS= read -r database; do
    extensions=$(in_database "$database" "SELECT EXISTS (SELECT FROM pg_extension_update_paths(name)
            WHERE source = installed_version AND target = default_version AND path IS NOT NULL), quote_ident(name), installed_version, default_version,
            (SELECT regexp_replace(string_agg(',' || required.extnamespace::regnamespace, ''), '([^[:alnum:],_])', chr(92) || chr(92) || chr(92) || '1', 'g')
                FROM pg_extension own JOIN pg_depend ON classid = own.tableoid AND objid = own.oid AND refclassid = own.tableoid
                JOIN pg_extension required ON required.oid = refobjid WHERE own.extname = name)
        FROM pg_available_extensions WHERE installed_version <> default_version ORDER BY name <> 'timescaledb', name <> 'postgis', name") || exit
    printf '%s\n' "$extensions" | while IFS='|' read -r way extension from to schemas; do
        case $way in
            t)
                [ "$extension" != timescaledb ] || require_same_edition "$database" "$to" || exit
                echo "$database: updating $extension from $from to $to"
                said=$(PGOPTIONS="$plain -c lock_timeout=10s -c search_path=pg_catalog$schemas" in_database "$database" "ALTER EXTENSION $extension UPDATE" 2>&1) || {
                    echo "ERROR: could not update extension $extension in database $database:" \
                        "$(printf '%s\n' "$said" | sed -E '/^HINT:/d; s/^(ERROR|DETAIL): *//' | paste -sd ';')" >&2
                    exit 1
                }
                [ -z "$said" ] || printf '%s\n' "$said" ;;
            f) echo "$database: $extension stays at $from because its package has no update path to $to" ;;
        esac
    done || exit
done
