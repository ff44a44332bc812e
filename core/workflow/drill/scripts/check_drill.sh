# shellcheck shell=sh
# PORT BIN-DIRECTORY [UNIT]: on the leader, prints "howdah-drill-blocker REASON" if the drill must not start. UNIT is Patroni's, for a crash.
. core/cluster/server_session.sh
. core/tools/scripts/as_postgres.sh
psql_wrapper=as_postgres
cd /
block() {
    echo "howdah-drill-blocker $1"
    exit 0
}
backups=$(run_psql -c "SELECT 1 FROM pg_stat_activity WHERE application_name = 'pgBackRest [backup]'
    UNION ALL SELECT 1 FROM pg_stat_replication WHERE state = 'backup'")
[ -z "$backups" ] || block backup
unit=${3:-}
[ -n "$unit" ] || exit 0

# The crash kills the unit's control group. A server outside it would keep accepting writes after the failover.
data=$(run_psql -c 'SHOW data_directory')
read -r postmaster <"$data/postmaster.pid"
grep -qF "/$unit" "/proc/$postmaster/cgroup" || block outside-unit

# The crash disarms the watchdog. With nowayout that is impossible, and the host would be reset.
. core/workflow/drill/scripts/patroni_watchdog.sh
device=$(patroni_watchdog "$unit")
[ -n "$device" ] || exit 0
[ "$device" != /dev/watchdog ] || device=watchdog0
[ "$(cat "/sys/class/watchdog/${device##*/}/nowayout" 2>/dev/null)" = 0 ] || block watchdog
