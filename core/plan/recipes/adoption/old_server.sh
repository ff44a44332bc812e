# shellcheck shell=sh
# What is asked of a PostgreSQL that was there before: when it is read, and once more right before it is taken over. Run as root, which runs no program
# that postgres could have named.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/psql.sh
cd / || exit

# DATA: sets pid, port and programs of the server that runs there; fails where none does.
meet() {
    pid=$(sed -n '1s/[^0-9]//g;1p' "$1/postmaster.pid" 2>/dev/null) && [ "$(readlink "/proc/$pid/cwd")" = "$1" ] || return 1
    port=$(sed -n '4s/[^0-9]//g;4p' "$1/postmaster.pid")
    programs=$(dirname "$(readlink "/proc/$pid/exe")")
}

# QUERY [DATABASE]: without conversion, because database names and configuration files are bytes, whatever the encoding of the database.
sql() (
    psql=$programs/psql psql_wrapper=as_postgres
    psql_session /var/run/postgresql "$port"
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
        obstacle "$1 is owned by $(stat -c %U "$1") and its server runs as $(stat -c %U "/proc/$pid")" 'stop the server, make postgres the owner of its files, and start it as postgres'
        return 1
    fi
    refusal=$(sql 'SELECT FROM pg_authid LIMIT 0' 2>&1) && return
    obstacle "the user postgres cannot connect as a superuser through /var/run/postgresql ($(echo "$refusal" | head -n 1))" \
        'put "local all postgres peer" first in pg_hba.conf, and add /var/run/postgresql to unix_socket_directories'
    return 1
}

# DATA: a line for each thing that speaks against it. After meet_patroni, of old_patroni.sh.
obstacles() {
    grep -hsxE 'repmgrd|pg_autoctl|pacemakerd|stolon-keeper' /proc/[0-9]*/comm | sort -u | while read -r rival; do
        obstacle "$rival is running and could promote a server independently of Patroni" 'stop and disable it on all hosts'
    done
    patroni_obstacles
    ! mountpoint -q "$1" || obstacle "$1 is a mount point, which cannot be renamed" 'move the data into a subdirectory of the mount point; this requires a restart but no copying'
    [ "$(df --output=avail -m "$1" | tail -n 1)" -ge 1280 ] ||
        obstacle "the filesystem of $1 has less than 1280 MiB free" 'free some disk space: each member retains 1 GiB of WAL for the other members'
    for link in "$1/pg_wal" "$1"/pg_tblspc/*; do
        case $(readlink "$link") in
            "$1"/* | [!/]*) obstacle "the symbolic link $link would break when $1 is renamed" 'move the link target out of the data directory, and link to it by its absolute path' ;;
        esac
    done
    found=$(sql "SELECT string_agg(name, ', ') FROM pg_settings WHERE name NOT IN ('config_file', 'hba_file', 'ident_file', 'external_pid_file')
        AND (position(current_setting('data_directory') || '/' IN setting) > 0
            OR position(convert_from(decode('$(printf %s/ "$1" | od -An -v -tx1 | tr -d ' \n')', 'hex'), 'SQL_ASCII') IN setting) > 0)")
    [ -z "$found" ] || obstacle "the absolute path of the data directory appears in $found" 'use a path relative to the data directory'
    found=$(sql "SELECT string_agg(concat(sourcefile, ':', sourceline), ', ') FROM pg_file_settings WHERE error IS NOT NULL")
    [ -z "$found" ] || obstacle "some settings are invalid or pending a restart: $found" 'correct them or restart the server: only settings that are in effect can be adopted'
    found=$(sql "SELECT string_agg(line_number::text, ', ') FROM pg_hba_file_rules WHERE error IS NOT NULL")
    [ -z "$found" ] || obstacle "pg_hba.conf has errors on these lines: $found" 'correct them; the view pg_hba_file_rules shows the errors'
    [ "$(sql 'SHOW wal_level')" != minimal ] || obstacle 'wal_level is minimal' 'set it to replica, and restart'
    [ "$(sql 'SHOW recovery_min_apply_delay')" = 0 ] || obstacle 'this is a delayed standby, and adoption would remove the delay' 'remove its host from the project, or reset recovery_min_apply_delay'
    # Under Patroni, those that nobody reads are its copies of the leader's.
    found=$(sql "SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE pg_is_in_recovery() AND NOT temporary
        ${manager:+AND active_pid IN (SELECT pid FROM pg_stat_replication)}")
    [ -z "$found" ] || obstacle "this standby has its own replication slots: $found" 'connect their consumers to the primary, then drop the slots'
    # Patroni starts every server as a standby first.
    found=$(in_each_database "SELECT current_database() || '.' || oid::regclass FROM pg_class
        WHERE relpersistence = 'u' AND relkind = 'r' AND NOT pg_is_in_recovery() AND pg_relation_size(oid) > 0")
    [ -z "$found" ] || obstacle "unlogged tables would lose their rows during the adoption and at every failover: $(echo "$found" | head -n 5 | paste -sd ' ')" \
        'run ALTER TABLE ... SET LOGGED, or TRUNCATE the tables whose rows are not needed'
    # A sequence that belongs to an unlogged table is reset together with that table.
    found=$(in_each_database "SELECT current_database() || '.' || oid::regclass FROM pg_class AS sequence
        WHERE CASE WHEN relpersistence = 'u' AND relkind = 'S' AND NOT pg_is_in_recovery() THEN pg_sequence_last_value(oid) IS NOT NULL END
        AND NOT EXISTS (SELECT FROM pg_depend JOIN pg_class AS owner ON owner.oid = refobjid
            WHERE classid = 'pg_class'::regclass AND refclassid = classid AND objid = sequence.oid AND owner.relpersistence = 'u')")
    [ -z "$found" ] || obstacle "unlogged sequences would be reset during the adoption and at every failover: $(echo "$found" | head -n 5 | paste -sd ' ')" \
        'run ALTER SEQUENCE ... SET LOGGED'
}
