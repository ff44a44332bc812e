# shellcheck shell=sh
# DATA VERSION UNIT BIN-DIRECTORY PORT [replay | FILE]: stops and disables Patroni, and stops PostgreSQL, unless DATA is of VERSION already.
# With "replay", a replica first applies all WAL that it has received. FILE records when the leader was stopped.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/psql.sh
data=$1 unit=$3 bin=$4
[ "$(cat "$data/PG_VERSION" 2>/dev/null)" != "$2" ] || exit 0
psql=$bin/psql psql_wrapper=as_postgres
psql_session /var/run/postgresql "$5"

systemctl -q disable "$unit"
sync /etc/systemd/system/multi-user.target.wants
if [ "${6-}" = replay ]; then
    tries=0
    until [ "$(run_psql -c 'SELECT pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn()')" != f ] || [ "$tries" -ge 1200 ]; do
        tries=$((tries + 1))
        sleep 0.1
    done
elif [ -n "${6-}" ]; then
    as_postgres touch "$6"
fi
systemctl stop "$unit" # in a paused cluster, Patroni leaves PostgreSQL running
if as_postgres "$bin/pg_ctl" -D "$data" status >/dev/null 2>&1; then
    as_postgres "$bin/pg_ctl" -D "$data" -m fast -w -t 600 -s stop
else
    as_postgres rm -f "$data/postmaster.pid" # left by a crash
fi
