# shellcheck shell=bash
# shellcheck disable=SC2016 # expanded on the host
# shellcheck disable=SC2154 # set by common.sh
# pgbench as the application, against the database app. Source it after common.sh, and set $pgbench_host to a host that has pgbench.
# SERVERS is a list of addresses with commas; each client picks one at random.

# as_application UNIT SERVERS PORT COMMAND…: starts the command as a unit, with its output in /var/tmp/UNIT/output
as_application() {
    local unit=$1 servers=$2 port=$3
    shift 3
    password_of database-owner/app | as_root "$pgbench_host" sh -euc 'umask 077; rm -rf "$1"; mkdir "$1"; sed "s/^/*:*:*:app:/" >"$1/pgpass"' sh "/var/tmp/$unit"
    as_root "$pgbench_host" systemd-run --quiet --collect --unit "$unit" --working-directory "/var/tmp/$unit" -p "StandardOutput=append:/var/tmp/$unit/output" \
        -E "PGPASSFILE=/var/tmp/$unit/pgpass" -E "PGHOST=$servers" -E "PGPORT=$port" -E PGUSER=app -E PGDATABASE=app -E PGLOADBALANCEHOSTS=random "$@"
}
application_output() { as_root "$pgbench_host" cat "/var/tmp/$1/output"; }
application_has_ended() { ! as_root "$pgbench_host" systemctl -q is-active "$1"; }

# pgbench_init SERVER PORT
pgbench_init() {
    as_application pgbench-init "$1" "$2" pgbench -i -I dtGvp -s 2
    await 300 "pgbench has its tables" application_has_ended pgbench-init
    application_output pgbench-init | grep '^done in' >/dev/null || die "pgbench -i: $(application_output pgbench-init)"
}

pgbench_is_working() { application_output "pgbench-$1" | grep -E '^progress: [0-9.]+ s, [1-9]' >/dev/null; }

# pgbench_start NAME SERVERS PORT OPTION…: returns when all clients are connected and working
pgbench_start() {
    as_application "pgbench-$1" "$2" "$3" pgbench -n -T 3000 -P 1 --log "${@:4}"
    await 120 "pgbench $1 is running" pgbench_is_working "$1"
}

# pgbench_stop NAME: fails if a client was aborted or a transaction failed. Sets $pgbench_transactions, and $pgbench_wait to the longest time in
# seconds from the start of a transaction to its end. The log's latency also includes the lag behind the schedule of -R, which is subtracted.
pgbench_stop() {
    local unit=pgbench-$1 output
    # pgbench's own timer sends this signal, after which every client finishes its transaction.
    as_root "$pgbench_host" systemctl kill --kill-whom=main --signal=ALRM "$unit" || true
    await 150 "pgbench $1 has ended" application_has_ended "$unit"
    output=$(application_output "$unit" | grep -v '^progress:')
    if grep -qE 'error|abort' <<<"$output" || ! grep -q '^number of failed transactions: 0 ' <<<"$output"; then
        die "pgbench $1: $(head -n 30 <<<"$output")"
    fi
    pgbench_transactions=$(grep -oP 'actually processed: \K\d+' <<<"$output")
    pgbench_wait=$(as_root "$pgbench_host" sh -c "cat /var/tmp/$unit/pgbench_log.*" | awk '$3 - $7 > most { most = $3 - $7 } END { printf "%.2f", most / 1e6 }')
    ok "pgbench $1: $pgbench_transactions transactions, none failed, no client aborted; longest client wait: $pgbench_wait s"
}

# pgbench_start_writers SERVERS PORT: with fewer threads than clients, pgbench can deadlock behind a pool
pgbench_start_writers() {
    superuser "$(leader)" app 'truncate pgbench_history'
    pgbench_start writers "$1" "$2" -c 200 -j 200 -M prepared -R 100
}

# Each transaction inserts one row.
pgbench_stop_writers() {
    local rows
    pgbench_stop writers
    rows=$(superuser "$(leader)" app 'select count(*) from pgbench_history')
    [[ $rows == "$pgbench_transactions" ]] || die "the leader has $rows rows of $pgbench_transactions transactions"
    ok "the leader has all $rows rows"
}
