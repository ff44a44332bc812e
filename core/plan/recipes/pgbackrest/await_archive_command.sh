# shellcheck shell=sh
# BIN-DIRECTORY PORT: waits until archive_command calls pgBackRest, or is disabled.
. core/tools/scripts/psql.sh
psql=$1/psql
psql_session /var/run/postgresql "$2"
tries=0
until run_psql -c 'SHOW archive_command' | grep -qE '/pgbackrest-wal |^\(disabled\)$'; do
    tries=$((tries + 1))
    if [ "$tries" -ge 180 ]; then
        echo "PostgreSQL did not apply the new archive_command within 90 s" >&2
        exit 1
    fi
    sleep 0.5
done
