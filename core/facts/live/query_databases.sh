# shellcheck shell=sh
# PSQL SOCKET-DIRECTORY PORT SERVER-SQL CONDITION DATABASE-SQL SECONDS: prints one line for the server, and one for each database that meets the
# condition and can be read. Prints nothing if the server is down, starting or stopping.
. core/tools/scripts/psql_read_only.sh
. core/tools/scripts/psql_each.sh
psql=$1
# An update may have removed TimescaleDB's library.
psql_read_only_session "$2" "$3" "$7" timescaledb.disable_load=on
export PGCLIENTENCODING=UTF8
if ! server=$(run_psql -c "$4" 2>&1); then
    case $server in *'timeout expired'*) ;; *) "${psql%psql}pg_isready" -q || exit ;; esac
    printf 'howdah-no-answer %s\n' "$(printf '%s\n' "$server" | head -n 1)"
    exit
fi
printf '%s\n' "$server" | tail -n 1
names=$(PGCLIENTENCODING=SQL_ASCII && run_psql -c "$database_names_sql AND $5") || exit # a connection needs the bytes of the name
run_psql_in_each "$names" "$6"
