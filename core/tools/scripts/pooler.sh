# shellcheck shell=sh
# The one place where a script uses PgBouncer's admin console. Requires root.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/psql.sh

# SOCKET-DIRECTORY PORT SECONDS COMMAND: runs one command, and prints a header line and the rows, with fields separated by |. Returns 124 after
# SECONDS, 2 if PgBouncer is not running, and 1 if it rejects the command. PgBouncer requires no password from the account that it runs as.
# Further arguments are options of psql.
pooler_admin() (
    pooler_owner=$(stat -c %u:%g "$1/.s.PGSQL.$2") || exit 2
    find_psql ''
    cd / || exit 2
    psql_wrapper="timeout -k 1 $3 setpriv --reuid ${pooler_owner%:*} --regid ${pooler_owner#*:} --clear-groups env -i PATH=/usr/bin:/bin HOME=/"
    pooler_socket=$1 pooler_port=$2
    shift 3
    run_psql -P tuples_only=off -P footer=off -h "$pooler_socket" -p "$pooler_port" -U pgbouncer -d pgbouncer -c "$@" </dev/null
)

# SOCKET-DIRECTORY PORT: PAUSE and RECONNECT close a server connection that is logging in. PgBouncer counts that as a failed login, and disconnects
# the clients that send a query before the next login succeeds.
await_server_logins() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        pooler_admin "$1" "$2" 2 'SHOW POOLS' 2>/dev/null | awk -F'|' '
            NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
            $at["sv_login"] > 0 { found = 1 }
            END { exit !found }' || return 0
        sleep 0.1
    done
}

# SOCKET-DIRECTORY PORT
reconnect_pooler() {
    await_server_logins "$1" "$2"
    pooler_admin "$1" "$2" 3 RECONNECT
}
