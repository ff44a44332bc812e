-- The databases of a server, and what keeps vacuum from removing dead rows in any of them.
WITH holder(kind, name, "user", database, seconds, age, is_inactive, is_local) AS (
    -- A snapshot only affects its own database. A transaction ID becomes part of every snapshot, in all databases.
    SELECT 'session', pid::text, usename, datname, extract(epoch FROM now() - xact_start)::bigint, greatest(age(backend_xmin), age(backend_xid)),
        false, backend_xid IS NULL
    FROM pg_stat_activity WHERE xact_start < now() - interval '5 s' AND backend_type NOT IN ('autovacuum worker', 'parallel worker', 'walsender')
        AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
    UNION ALL SELECT 'prepared', gid, owner, database, extract(epoch FROM now() - prepared)::bigint, age(transaction), false, false
    FROM pg_prepared_xacts
    -- The feedback of a standby is stored in its slot, if it has one.
    UNION ALL SELECT 'standby', application_name, NULL, NULL, NULL, greatest(age(backend_xmin), age(slot.xmin)), false, false
    FROM pg_stat_replication LEFT JOIN pg_replication_slots AS slot ON active_pid = pid WHERE slot_type IS DISTINCT FROM 'logical'
    UNION ALL SELECT 'slot', slot_name::text, NULL, NULL, NULL, age(xmin), NOT active, false
    FROM pg_replication_slots WHERE NOT (active AND slot_type = 'physical') AND wal_status IS DISTINCT FROM 'lost'
    UNION ALL SELECT 'catalog-slot', slot_name::text, NULL, database, NULL, age(catalog_xmin), NOT active, false
    FROM pg_replication_slots WHERE xmin IS NULL AND wal_status IS DISTINCT FROM 'lost'
)
SELECT json_build_object(
    'in_recovery', pg_is_in_recovery(),
    'autovacuum', current_setting('autovacuum')::bool,
    'freeze_max_age', current_setting('autovacuum_freeze_max_age')::bigint,
    'multixact_freeze_max_age', current_setting('autovacuum_multixact_freeze_max_age')::bigint,
    -- A connection limit of -2 marks a database whose removal was interrupted. Vacuum ignores it.
    'databases', (SELECT json_agg(json_build_object('name', datname, 'connectable', datallowconn, 'template', datistemplate,
            'xid_age', age(datfrozenxid), 'multixact_age', mxid_age(datminmxid)) ORDER BY datname)
        FROM pg_database WHERE datconnlimit <> -2),
    'holders', (SELECT json_agg(ranked ORDER BY age DESC, seconds DESC) FROM (
        SELECT *, row_number() OVER (PARTITION BY kind, CASE WHEN is_local THEN database END ORDER BY age DESC, seconds DESC) AS rank
        FROM holder WHERE age > 0) AS ranked WHERE rank <= 3));
