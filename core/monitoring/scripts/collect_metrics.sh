# shellcheck shell=sh
# shellcheck disable=SC2034 # the parts of the fact script read some of the variables
# shellcheck disable=SC2031 # each part sets up its own session
# DIRECTORY CLUSTER PORT BIN-DIRECTORY MEMBERS TEST-STATE LOCATION-1 LOCATION-2 CERTIFICATES POOLERS VIRTUAL-IP KEEPALIVED-UNIT UNITS
# WATCHDOG HAPROXY-CONFIG HAPROXY-PORTS PACKAGES fast|slow: writes one file for each part to node_exporter's textfile DIRECTORY.
# A setting is empty if the host does not have that service or repository.
# MEMBERS are separated by commas, UNITS, CERTIFICATES, HAPROXY-PORTS, PACKAGES and POOLERS (PORT:SOCKET-DIRECTORY) by spaces.
#
# Root reads the restore test's records and owns DIRECTORY. psql and pgBackRest run as postgres through setpriv, which, unlike runuser and
# sudo, opens no PAM session and logs nothing. DIRECTORY is in /run and is the only place that is written, so a full disk does no harm.
. core/tools/scripts/closed_servers.sh
. core/tools/scripts/psql_read_only.sh
. core/tools/scripts/find_psql.sh
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/patroni_python.sh
. core/tools/scripts/pooler_figures.sh
. core/monitoring/scripts/metrics_sql.sh
. core/facts/live/failed_statements.sh
. core/facts/host/security_updates.sh
. core/facts/live/health.sh
. core/facts/live/unit_faults.sh
live=1 patience=5 wanted_databases=always check_seconds=90
. core/facts/member/member.sh
directory=$1 cluster=$2 port=$3 bin_directory=$4 members=$5 test_state=$6 location1=$7 location2=$8 certificates=$9
poolers=${10} virtual_ip=${11} keepalived=${12} units=${13} watchdog=${14} haproxy_config=${15} haproxy_ports=${16} packages=${17} speed=${18-}
postgres_port=$port socket_directory=/var/run/postgresql
as_postgres() { setpriv --reuid=postgres --regid=postgres --init-groups "$@"; }

# SQL
query_server() {
    find_psql "$bin_directory"
    psql_wrapper="as_postgres timeout -k 1 12"
    psql_read_only_session "$socket_directory" "$port" "$patience" jit=off
    export PGCLIENTENCODING=UTF8
    printf '%s\n' "$1" | run_psql -v "members=$members"
}

sql_part() {
    # A single failed login, for example during a restart, is not reported.
    for pause in 0 2; do
        [ "$pause" = 0 ] || sleep "$pause"
        facts=$(query_server "$server_metrics_sql")
        status=$?
        [ "$status" = 2 ] || break
    done
    # psql exits with 3 if it could log in and the query failed.
    echo "howdah_postgres_up $((status == 0 || status == 3))"
    [ "$status" = 0 ] || return
    case $facts in *'howdah_postgres_blocked_seconds '[1-9]*)
        find_psql "$bin_directory"
        facts="$facts
$(as_postgres timeout -k 1 5 sh -c "$(cat core/facts/live/query_blocker.sh)" ask "$psql" "$socket_directory" "$port" "$blocker_metric_sql" "$patience")"
        ;;
    esac
    query_server "$statement_metrics_sql"
    failed_statements "$cluster" | awk '{ print "howdah_postgres_failed_percent", int(100 * $1 / $2) }'
    # A database name can be in any encoding, and node_exporter rejects a file that is not UTF-8.
    printf '%s\n' "$facts" | iconv -c -f UTF-8 -t UTF-8 || true
}

start_help='# HELP howdah_service_would_not_start Whether the service would fail after a restart.' # for two parts; see collect

# The file belongs to postgres, so root does not read it. A report that is older than a minute fails.
member_part() {
    echo "$start_help"
    as_postgres find "/run/member_check_$cluster/metrics.prom" -type f -mmin -1 -exec cat {} + | grep -E '^howdah_(member|service)_'
}

convert_json() {
    patroni_python_wrapper='timeout -k 1 15'
    run_patroni_python -I -S -c "$(cat core/monitoring/scripts/metrics_from_json.py)" "$@"
}

restore_test_part() { convert_json restore-test "$test_state" "$location1" "$location2"; }

# NUMBER LOCATION
repository_part() {
    pgbackrest_wrapper="as_postgres timeout -k 1 90"
    info=$(query_pgbackrest "$cluster" --log-level-file=off ${location2:+"--repo=$1"} info --output=json)
    printf '%s\n' "$info" | convert_json backup "$1" "$test_state" "$2"
}

# NAME REPOSITORY COMMAND…: runs a check of `status`. A check that fails is reported by howdah_check_complete.
check_part() {
    check=$1 repository=$2
    shift 2
    find_psql "$bin_directory"
    output=$("$@")
    patroni_python_wrapper='timeout -k 1 15'
    printf '%s\n' "$output" | run_patroni_python -I -S -c "$(cat core/monitoring/scripts/metrics_from_checks.py)" "$check" "$repository"
}

# NUMBER LOCATION
start_repository_checks() {
    for check in archive backup; do
        start "$check$1" "$2" check_part "$check" "$1" health_check "$socket_directory" "$check_repository" "$cluster" "$check" ${location2:+"--repo=$1"}
    done
}

host_part() {
    for unit in $units; do
        case $(timeout -k 1 10 systemctl is-enabled "$unit" 2>/dev/null) in
        disabled | masked*) ! timeout -k 1 10 systemctl -q is-active "$unit" || echo "howdah_unit_disabled{unit=\"$unit\"} 1" ;;
        esac
    done
    [ -z "$watchdog" ] || as_postgres test -w "$watchdog" || echo 'howdah_watchdog_unusable 1'
}

# The label is the service's name on the command line. The member check reports Patroni.
starts_part() {
    echo "$start_help"
    set --
    for unit in $units; do
        case $unit in patroni*) ;; *) set -- "$@" "$unit" ;; esac
    done
    unit_faults "$@" | while read -r unit _; do
        unit=${unit%.service}
        unit=${unit%@*}
        echo "${unit%"_$cluster"}"
    done | sort -u | sed 's/pgbackrest_server/backup-server/; y/_/-/; s/.*/howdah_service_would_not_start{service="&"} 1/'
}

updates_part() {
    set -f
    # shellcheck disable=SC2086 # a list of names
    set -- $packages
    set +f
    update_seconds=60
    pending=$(security_updates "$@")
    case $pending in *'?'*) return 1 ;; esac
    for package in $pending; do echo "howdah_security_update{package=\"$package\"} 1"; done
}

certificates_part() {
    status=0
    for file in $certificates; do
        if end=$(timeout -k 1 10 openssl x509 -noout -enddate -in "$file") && end=$(date -d "${end#*=}" +%s); then
            echo "howdah_certificate_expiry_timestamp_seconds{file=\"$file\"} $end"
        else
            status=1
        fi
    done
    return "$status"
}

# A PgBouncer that does not answer is reported by howdah_pooler_up, and is not a failure of the collector.
pooler_part() {
    for pooler in $poolers; do
        figures=$(pooler_figures "${pooler#*:}" "${pooler%%:*}" 5)
        printf 'up %s\n%s\n' "$((${#figures} > 0))" "$figures" | sed -n "s/^\([a-z_]*\) /howdah_pooler_\1{port=\"${pooler%%:*}\"} /p"
    done
}

# HAProxy's own metrics show neither of these faults.
balancer_part() {
    bounded() { timeout -k 1 "$@"; }
    [ -r "$haproxy_config" ] || return
    closed_servers "$haproxy_config" | sort -u | sed 's/.*/howdah_balancer_server_closed{member="&"} 1/'
    for listen_port in $haproxy_ports; do
        listeners=$(bounded 10 ss -Hltnp "sport = :$listen_port") || return
        case $listeners in *haproxy*) ;; *) echo "howdah_balancer_port_unbound{port=\"$listen_port\"} 1" ;; esac
    done
}

virtual_ip_part() {
    held=$(ip -o addr show to "$virtual_ip") || return
    echo "howdah_virtual_ip_held $((${#held} > 0))"
    timeout -k 1 10 systemctl -q is-active "$keepalived"
    echo "howdah_keepalived_up $(($? == 0))"
}

# PART COMMAND…: replaces the part's file atomically. node_exporter requires that a metric has the same help text in all files.
collect() {
    part=$1
    shift
    {
        ("$@")
        success=$(($? == 0))
        echo '# HELP howdah_collector_success Whether the last run of this part succeeded.'
        echo "howdah_collector_success{part=\"$part\"} $success"
        echo '# HELP howdah_collector_timestamp_seconds When the last run of this part ended.'
        echo "howdah_collector_timestamp_seconds{part=\"$part\"} $(date +%s)"
    } </dev/null >"$directory/$part.new" && mv "$directory/$part.new" "$directory/$part.prom"
}

# PART SETTING COMMAND…: collects in the background, so that a part that hangs delays no other. Without the setting, the part is turned off.
start() {
    part=$1 setting=$2
    shift 2
    if [ -n "$setting" ]; then
        collect "$part" "$@" &
    elif [ -e "$directory/$part.prom" ]; then
        rm -f "$directory/$part.prom"
    fi
}

cd / || exit
umask 022
[ -d "$directory" ] || mkdir -p "$directory" || exit
case $speed in
fast)
    start sql "$port" sql_part
    start member "$port" member_part
    start restore_test "$location1" restore_test_part
    start balancer "$haproxy_config" balancer_part
    start pooler "$poolers" pooler_part
    start virtual_ip "$virtual_ip" virtual_ip_part
    ;;
slow)
    start repo1 "$location1" repository_part 1 "$location1"
    start repo2 "$location2" repository_part 2 "$location2"
    check_repository="$(cat core/facts/live/check_repository.sh)"
    start_repository_checks 1 "$location1"
    start_repository_checks 2 "$location2"
    start databases "$port" check_part databases '' health_check "$socket_directory" "$(cat core/facts/live/check_databases.sh)"
    start requirements "$port" check_part requirements '' member_facts "$socket_directory"
    start settings "$port" query_server "$setting_metrics_sql"
    start host "$units" host_part
    start starts "$units" starts_part
    start updates "$packages" updates_part
    start certificates "$certificates" certificates_part
    ;;
*) echo "usage: $0 fast|slow" >&2 && exit 2 ;;
esac
wait
