# shellcheck shell=sh
# UNIT PORT: stops Patroni, and the server on that port. The server is signaled at once, because a hung Patroni takes a minute to stop.
. core/tools/scripts/as_postgres.sh
unit=$1 lock=/var/run/postgresql/.s.PGSQL.$2.lock
# The lock file belongs to postgres, so root does not signal the process that it names.
signal_server() { server=$(head -n 1 "$lock" 2>/dev/null) && grep -qxE 'postgres|postmaster' "/proc/$server/comm" 2>/dev/null && as_postgres sh -c "kill -$1 \"\$0\"" "$server" 2>/dev/null; }

systemctl stop --no-block "$unit"
signal_server INT || true
systemctl stop "$unit"
tries=0
while signal_server INT; do
    tries=$((tries + 1))
    [ "$tries" -lt 300 ] || { echo "PostgreSQL (process $server) has not stopped within 5 minutes" >&2 && exit 1; }
    sleep 1
done
