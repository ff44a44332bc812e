# shellcheck shell=sh
# What is asked of a PostgreSQL that was there before: when it is read, and once more right before it is taken over. Run as root, which runs no program
# that postgres could have named.
. core/tools/scripts/psql.sh
cd / || exit
as_postgres() { runuser -u postgres -- "$@"; }

# DATA: sets pid, port and programs of the server that runs there; fails where none does.
meet() {
    pid=$(sed -n '1s/[^0-9]//g;1p' "$1/postmaster.pid" 2>/dev/null) && [ "$(readlink "/proc/$pid/cwd")" = "$1" ] || return 1
    port=$(sed -n '4s/[^0-9]//g;4p' "$1/postmaster.pid")
    programs=$(dirname "$(readlink "/proc/$pid/exe")")
}

# QUERY [DATABASE]: without conversion, because database names and configuration files are bytes, whatever the encoding of the database.
sql() (
    psql=$programs/psql psql_wrapper=as_postgres
    psql_session /var/run/postgresql "$port" statement_timeout=0
    export PGDATABASE="${2:-postgres}" PGCLIENTENCODING=SQL_ASCII PGCONNECT_TIMEOUT=10 PGAPPNAME=howdah
    run_psql -c "$1" </dev/null
)
in_each_database() {
    databases=$(sql 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1') || return
    printf '%s\n' "$databases" | while IFS= read -r database; do sql "$1" "$database" || exit; done
}

# WHAT WAY-OUT
obstacle() { printf 'howdah-error adoption-blocked %s => %s\n' "$1" "$2"; }

# DATA: fails where the server cannot even be asked.
can_be_asked() {
    if [ "$(stat -c %U "$1" "/proc/$pid" | sort -u)" != postgres ]; then
        obstacle "$1 belongs to $(stat -c %U "$1"), and its server to $(stat -c %U "/proc/$pid")" 'stop the server, give its files to postgres, and start it as that user'
        return 1
    fi
    refusal=$(sql 'SELECT FROM pg_authid LIMIT 0' 2>&1) && return
    obstacle "the user postgres does not get in as superuser over /var/run/postgresql ($(echo "$refusal" | head -n 1))" \
        'begin pg_hba.conf with "local all postgres peer", and have that folder among unix_socket_directories'
    return 1
}

# DATA: a line for each thing that speaks against it. After meet_patroni, of old_patroni.sh.
obstacles() {
    grep -hsxE 'repmgrd|pg_autoctl|pacemakerd|stolon-keeper' /proc/[0-9]*/comm | sort -u | while read -r rival; do
        obstacle "$rival runs, and would promote a server against Patroni" 'stop and disable it on all hosts'
    done
    patroni_obstacles
    ! mountpoint -q "$1" || obstacle "$1 is a mount point, which cannot be renamed" 'move the data into a folder below it, which takes a restart and no copy'
    [ "$(df --output=avail -m "$1" | tail -n 1)" -ge 1280 ] ||
        obstacle "less than 1280 MiB are free on the disk of $1" 'make room: a member keeps 1 GiB of WAL for the others'
    for link in "$1/pg_wal" "$1"/pg_tblspc/*; do
        case $(readlink "$link") in
            "$1"/* | [!/]*) obstacle "$link leads nowhere once $1 has another name" 'move what it leads to out of the data directory, and link it by its whole path' ;;
        esac
    done
    found=$(sql "SELECT string_agg(name, ', ') FROM pg_settings WHERE name NOT IN ('config_file', 'hba_file', 'ident_file', 'external_pid_file')
        AND (position(current_setting('data_directory') || '/' IN setting) > 0
            OR position(convert_from(decode('$(printf %s/ "$1" | od -An -v -tx1 | tr -d ' \n')', 'hex'), 'SQL_ASCII') IN setting) > 0)")
    [ -z "$found" ] || obstacle "the path of the data directory stands in $found" 'write it relative to the data directory'
    found=$(sql "SELECT string_agg(concat(sourcefile, ':', sourceline), ', ') FROM pg_file_settings WHERE error IS NOT NULL")
    [ -z "$found" ] || obstacle "settings are wrong, or wait for a restart: $found" 'correct them, or restart once: what is taken over is what has been seen to run'
    found=$(sql "SELECT string_agg(line_number::text, ', ') FROM pg_hba_file_rules WHERE error IS NOT NULL")
    [ -z "$found" ] || obstacle "pg_hba.conf has errors in the lines $found" 'correct them: pg_hba_file_rules says what they are'
    [ "$(sql 'SHOW wal_level')" != minimal ] || obstacle 'wal_level is minimal' 'set it to replica, and restart'
    [ "$(sql 'SHOW recovery_min_apply_delay')" = 0 ] || obstacle 'this standby is delayed, and a member would catch up' 'leave its host out, or reset recovery_min_apply_delay'
    # Under Patroni, those that nobody reads are its copies of the leader's.
    found=$(sql "SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE pg_is_in_recovery() AND NOT temporary
        ${manager:+AND active_pid IN (SELECT pid FROM pg_stat_replication)}")
    [ -z "$found" ] || obstacle "this standby has replication slots of its own: $found" 'let their readers follow the primary, and drop them'
    # Patroni starts every server as a standby first.
    found=$(in_each_database "SELECT current_database() || '.' || oid::regclass FROM pg_class
        WHERE relpersistence = 'u' AND relkind = 'r' AND NOT pg_is_in_recovery() AND pg_relation_size(oid) > 0")
    [ -z "$found" ] || obstacle "unlogged tables would lose their rows, now and at each failover: $(echo "$found" | head -n 5 | paste -sd ' ')" \
        'ALTER TABLE ... SET LOGGED, or TRUNCATE what may go'
    # A sequence that belongs to an unlogged table is reset together with that table.
    found=$(in_each_database "SELECT current_database() || '.' || oid::regclass FROM pg_class AS sequence
        WHERE CASE WHEN relpersistence = 'u' AND relkind = 'S' AND NOT pg_is_in_recovery() THEN pg_sequence_last_value(oid) IS NOT NULL END
        AND NOT EXISTS (SELECT FROM pg_depend JOIN pg_class AS owner ON owner.oid = refobjid
            WHERE classid = 'pg_class'::regclass AND refclassid = classid AND objid = sequence.oid AND owner.relpersistence = 'u')")
    [ -z "$found" ] || obstacle "unlogged sequences would be reset, now and at each failover: $(echo "$found" | head -n 5 | paste -sd ' ')" \
        'ALTER SEQUENCE ... SET LOGGED'
}
