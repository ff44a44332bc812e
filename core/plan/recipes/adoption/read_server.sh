# shellcheck shell=sh
# PORT: tells of the server that has it, a line each of a word and what follows; nothing where none runs. Changes nothing.
. core/plan/recipes/adoption/old_patroni.sh
wanted=$1 data=
grep -lsxE 'postgres|postmaster' /proc/[0-9]*/comm | sed 's/comm$/cwd/' | xargs -r readlink | sort -u | {
    while IFS= read -r folder; do
        meet "$folder" || continue
        if [ "$port" = "$wanted" ]; then data=$folder; else echo "other $port"; fi
    done
    [ -n "$data" ] || exit 0
    meet "$data"
    echo "data $data"
    can_be_asked "$data" || exit 0
    home=$(getent passwd postgres | cut -d : -f 6)
    echo "programs $programs"
    echo "above $(stat -c %U "${data%/*}/")"
    [ "$(stat -c %m "$data")" != "$(stat -c %m "$home/")" ] || echo "home $home"
    if meet_patroni "$data"; then
        printf 'patroni-%s %s\n' unit "$manager" file "$manager_file" member "$(patroni_says name)" members "$(old_patronictl list -f json | tr -d '\n')"
        sql "SELECT 'patroni-config ' || (pg_read_file('patroni.dynamic.json', 0, 1048576, true)::jsonb - 'postgresql' - 'standby_cluster')::text"
        role_specific_keys "$data" | sed 's/^/patroni-role-key /'
    fi
    obstacles "$data"
    grep -rlsE '^[[:space:]]*(pg|db)[0-9]*-path' /etc/pgbackrest.conf /etc/pgbackrest | sed 's/^/pgbackrest /'
    [ ! -L "$data/pg_wal" ] || echo "wal $(readlink "$data/pg_wal")"
    # Names only, and not those that systemd, a login or PostgreSQL's own tools set.
    sed -nzE 's/^([A-Za-z][A-Za-z0-9_]*)=.*/\1/p' "/proc/$pid/environ" | tr '\0' '\n' | sort -u |
        grep -vxE 'PATH|LANG(UAGE)?|HOME|LOGNAME|USER|SHELL|(OLD)?PWD|SHLVL|TERM|MAIL|HOSTNAME|HIST.*|LESS.*|LS_COLORS|INVOCATION_ID|JOURNAL_STREAM|NOTIFY_SOCKET' |
        grep -vxE '(LC|SYSTEMD|MEMORY_PRESSURE|SUDO|XDG|SSH|DBUS|PATRONI|PG_OOM|PG_GRANDPARENT)_.*|PG(DATA|PORT|SYSCONFDIR|LOCALEDIR|PASSFILE)' | sed 's/^/environment /'
    # Where they stand, and not what they say: that may be a password.
    grep -rlsE '^[^#]*(postgres|pg_|psql|pgbackrest|barman|wal-g)' /etc/crontab /etc/cron.* /var/spool/cron | sed 's/^/cron /'
    in_each_database "SELECT 'database ' || jsonb_build_object('name', datname, 'owner', pg_get_userbyid(datdba), 'locales', ARRAY[datcollate, datctype],
        'extensions', ARRAY(SELECT extname FROM pg_extension WHERE extname <> 'plpgsql' ORDER BY 1))::text FROM pg_database WHERE datname = current_database()"
    # What this session, its role or its database set for themselves is not the server's. Commands and an application's own settings may hold secrets.
    sql "WITH line AS (SELECT DISTINCT ON (lower(name)) lower(name) AS known, setting AS written FROM pg_file_settings ORDER BY lower(name), seqno DESC),
        seen AS (SELECT lower(name) AS known, written IS NOT NULL OR source = 'command line' AS own,
            CASE WHEN source IN ('client', 'user', 'database', 'database user') THEN coalesce(written, boot_val) ELSE current_setting(name) END AS value
            FROM pg_settings LEFT JOIN line ON known = lower(name) WHERE vartype <> 'string' OR name !~* 'command|conninfo|pass|secret|token|salt|key$')
    SELECT 'server ' || jsonb_build_object(
        'identifier', (SELECT system_identifier::text FROM pg_control_system()),
        'standby', pg_is_in_recovery(),
        'streams', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
        'settings', (SELECT jsonb_object_agg(known, value) FROM seen),
        'own', ARRAY(SELECT known FROM seen WHERE own),
        'hidden', ARRAY(SELECT known FROM line WHERE written <> '' EXCEPT SELECT known FROM seen ORDER BY 1),
        'hba', encode(pg_read_binary_file(current_setting('hba_file')), 'escape'),
        'md5', ARRAY(SELECT rolname FROM pg_authid WHERE rolpassword LIKE 'md5%' ORDER BY 1),
        'tablespaces', ARRAY(SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname !~ '^pg_' ORDER BY 1),
        'subscriptions', ARRAY(SELECT subname FROM pg_subscription ORDER BY 1),
        'slots', (SELECT jsonb_agg(jsonb_build_object('name', slot_name, 'database', database, 'plugin', plugin, 'from', client_addr) ORDER BY slot_name)
            FROM pg_replication_slots LEFT JOIN pg_stat_replication ON pid = active_pid WHERE NOT temporary),
        'followers', ARRAY(SELECT DISTINCT coalesce(host(client_addr), 'localhost') FROM pg_stat_activity WHERE backend_type = 'walsender' AND datname IS NULL),
        'clients', (SELECT jsonb_agg(client) FROM (SELECT DISTINCT usename AS role, datname AS database, coalesce(host(client_addr), 'localhost') AS address
            FROM pg_stat_activity WHERE client_port IS NOT NULL AND datname IS NOT NULL AND pid <> pg_backend_pid() AND application_name !~ '^Patroni'
            ORDER BY 1, 2, 3 LIMIT 50) AS client))::text"
}
