# shellcheck shell=sh
# PSQL SOCKET-DIRECTORY PORT SECONDS CLUSTER-SQL CONFIGURATION-SQL DATABASE-SQL: runs the queries of member.sh.
. core/tools/scripts/psql_read_only.sh
psql=$1
psql_read_only_session "$2" "$3" "$4" jit=off timescaledb.disable_load=on
export PGCLIENTENCODING=SQL_ASCII # passes names and files on as bytes
ask() { run_psql "$@" </dev/null; }
ask -c "SELECT concat_ws(chr(9), lower(left(name, 3)), setting) FROM pg_config WHERE name = \$\$BINDIR\$\$" -c "$6" -c "$5" || exit
databases=$(ask -c "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 AND position(chr(10) IN datname) = 0") || exit
printf "%s\n" "$databases" | {
    result=complete
    while IFS= read -r PGDATABASE; do ask -c "$7" || result=incomplete; done
    echo "$result"
}
