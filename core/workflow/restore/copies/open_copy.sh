# shellcheck shell=sh
# DATA SUFFIX UNIT PORT BIN-DIRECTORY SECONDS PROGRAM…: starts a read-only server on the copy DATA+SUFFIX, with its socket in /run/UNIT.
#
# The server is a standby without a source of WAL, so it writes no WAL and starts no timeline, and the copy stays usable. The unit has no network,
# and can write only to the copy and its parts. PROGRAM is howdah.server.print_settings; later options override its settings.
. core/programs/call_program.sh
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/data_layout.sh
. core/workflow/restore/copies/copy_state.sh
data=$1 suffix=$2 copy=$1$2 unit=$3 port=$4 custom_bin=$5 seconds=$6
shift 6
socket=/run/$unit
control_value() { printf '%s\n' "$control" | sed -n "s/^$1: *//p"; }

start_server() {
    refuse_shared_parts "$data" "$suffix"
    control=$(as_postgres env LC_ALL=C "$bin/pg_controldata" "$copy")
    install -d -m 700 -o postgres "$socket"
    settings=$(cd / && call_program "$@")
    # shellcheck disable=SC2086 # no setting has a blank
    set -- $settings --data_directory="$copy" \
        --archive_mode=always --archive_command= --restore_command= --archive_cleanup_command= --recovery_end_command= --primary_conninfo= \
        --primary_slot_name= --recovery_target= --recovery_target_time= --recovery_target_lsn= --recovery_target_xid= --recovery_target_name= \
        --recovery_target_timeline=latest --recovery_min_apply_delay=0 \
        --hot_standby=on --autovacuum=off --default_transaction_read_only=on --temp_file_limit=1GB
    [ "$version" -ge 15 ] || set -- "$@" --stats_temp_directory=pg_stat_tmp

    # Our own standby.signal has content, so that one left by a power failure is recognized.
    cleanup=/bin/true
    # A standby would empty the unlogged tables, which no backup has.
    if [ "$(control_value 'Database cluster state')" != 'shut down' ] || [ "${suffix#.before-}" = "$suffix" ] ||
        [ -z "$(find "$copy/base" "$copy"/pg_tblspc/*/ -name '*_init' -print -quit 2>/dev/null)" ]; then
        set -- "$@" --max_connections="$(control_value 'max_connections setting')" --max_wal_senders="$(control_value 'max_wal_senders setting')" \
            --max_worker_processes="$(control_value 'max_worker_processes setting')" \
            --max_prepared_transactions="$(control_value 'max_prepared_xacts setting')"
        if [ ! -e "$copy/standby.signal" ] || [ -s "$copy/standby.signal" ]; then
            echo howdah | as_postgres tee "$copy/standby.signal" >/dev/null
            cleanup='/bin/rm -f standby.signal'
        fi
    fi

    writable=$({ printf '%s\n' "$copy" && data_parts "$copy"; } | sed 's/.*/"&"/' | tr '\n' ' ')
    systemd-run --quiet --collect --unit="$unit" --description="Howdah: read-only server on $copy" --property=User=postgres \
        --property=RuntimeMaxSec="$seconds" --property=KillSignal=SIGINT --property=KillMode=mixed --property=TimeoutStopSec=300 \
        --property=WorkingDirectory="$copy" --property=ExecStopPost="$cleanup" --property=RuntimeDirectory="$unit" --property=RuntimeDirectoryMode=0700 \
        --property=PrivateNetwork=yes --property=ProtectSystem=strict --property=ReadWritePaths="$writable" \
        -- /usr/bin/env "$bin/postgres" -D "$copy" -p "$port" "$@"
}

state=$(copy_state "$copy" "$unit")
[ "$state" != in-use ] || layout_error "howdah-error copy-in-use $copy"
[ "$state" != incomplete ] || layout_error "howdah-error copy-incomplete $copy"
version=$(head -n 1 "$copy/PG_VERSION" | tr -cd 0-9)
for bin in "$custom_bin" "/usr/lib/postgresql/$version/bin" "/usr/pgsql-$version/bin" /usr/bin; do
    if [ -n "$bin" ] && [ -x "$bin/postgres" ]; then break; fi
done
since=$(date +%s)
[ "$state" = open ] || start_server "$@"

# The command's time limit and the unit's bound the wait.
until as_postgres "$bin/pg_isready" -q -h "$socket" -p "$port"; do
    if ! systemctl -q is-active "$unit"; then
        journalctl -q --no-pager -o cat -u "$unit" --since "@$since" -n 40 >&2
        exit 1
    fi
    sleep 0.3
done
