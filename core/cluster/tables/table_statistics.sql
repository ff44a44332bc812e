-- From PostgreSQL 15 on, the session would keep a copy of every table's statistics.
SELECT count(set_config(name, 'none', false)) AS uncached FROM pg_settings WHERE name = 'stats_fetch_consistency' \gset

-- The tables and indexes of the current database; :aged is the age of the wraparound warning.
-- It locks none of them: pg_relation_size() and pg_partition_tree() would wait for DDL, so the sizes are those of the files.
-- The statistics functions are called directly, because their views are slow with many tables.
WITH relation AS MATERIALIZED (
    SELECT oid, relname, relnamespace, relkind, relpersistence, reltablespace, reltoastrelid, reltuples, reloptions, relhassubclass, relfrozenxid,
        relminmxid, coalesce(nullif(relfilenode, 0), pg_relation_filenode(oid))::text AS node,
        CASE WHEN relispartition THEN pg_partition_root(oid)::oid END AS root
    FROM pg_class WHERE relkind IN ('r', 'm', 't', 'p', 'i', 'I')
), directory AS MATERIALIZED (
    SELECT reltablespace, regexp_replace(pg_relation_filepath(min(oid)), '/[^/]*$', '') AS path
    FROM relation WHERE node IS NOT NULL GROUP BY reltablespace
), file AS MATERIALIZED (
    -- A name is [tBACKEND_]NODE[_FORK][.SEGMENT].
    SELECT reltablespace, split_part(split_part(name, '.', 1), '_', CASE WHEN name LIKE 't%' THEN 2 ELSE 1 END) AS node,
        sum((pg_stat_file(path || '/' || name, true)).size)::bigint AS bytes
    FROM directory, pg_ls_dir(path, true, false) AS name GROUP BY 1, 2
), sized AS MATERIALIZED (
    SELECT relation.*, coalesce(bytes, 0) AS bytes FROM relation LEFT JOIN file USING (reltablespace, node)
), index_size AS (
    SELECT indrelid AS oid, sum(bytes)::bigint AS bytes FROM pg_index JOIN sized ON oid = indexrelid GROUP BY indrelid
), heap AS MATERIALIZED (
    -- Autovacuum processes a TOAST table by itself, with the storage parameters of its table unless it has its own.
    SELECT own.oid, coalesce(main.oid, own.oid) AS owner, own.root, own.relkind, own.relpersistence, own.reltuples,
        own.bytes + coalesce(index_size.bytes, 0) AS bytes, coalesce(own.reloptions, main.reloptions) AS options,
        pg_stat_get_live_tuples(own.oid) AS live, pg_stat_get_dead_tuples(own.oid) AS dead,
        greatest(pg_stat_get_last_vacuum_time(own.oid), pg_stat_get_last_autovacuum_time(own.oid)) AS vacuumed,
        greatest(pg_stat_get_last_analyze_time(own.oid), pg_stat_get_last_autoanalyze_time(own.oid)) AS analyzed,
        -- A relation without storage has the ID 0, whose age is the largest integer.
        CASE WHEN own.relfrozenxid <> '0' THEN age(own.relfrozenxid) ELSE 0 END AS xid_age,
        CASE WHEN own.relminmxid <> '0' THEN mxid_age(own.relminmxid) ELSE 0 END AS multixact_age
    FROM sized AS own LEFT JOIN relation AS main ON main.reltoastrelid = own.oid LEFT JOIN index_size ON index_size.oid = own.oid
    WHERE own.relkind IN ('r', 'm', 't', 'p')
), option AS (
    SELECT oid, jsonb_object_agg(option_name, option_value) AS value FROM heap, pg_options_to_table(options) WHERE options IS NOT NULL GROUP BY oid
), tuned AS (
    SELECT heap.*, coalesce((value ->> 'autovacuum_enabled')::bool, true) AS is_enabled,
        least(coalesce(value ->> 'autovacuum_vacuum_threshold', current_setting('autovacuum_vacuum_threshold'))::float8
                + coalesce(value ->> 'autovacuum_vacuum_scale_factor', current_setting('autovacuum_vacuum_scale_factor'))::float8 * greatest(reltuples, 0),
            nullif(coalesce(value ->> 'autovacuum_vacuum_max_threshold', current_setting('autovacuum_vacuum_max_threshold', true))::float8, -1)
        )::bigint AS threshold,
        -- After a reset of the statistics, the counters omit the rows that the table already had.
        -- A table that was never analyzed has no row count, but is then far larger than its counted rows can explain.
        vacuumed IS NULL AND analyzed IS NULL AND CASE WHEN reltuples > 0 THEN reltuples > pg_stat_get_tuples_inserted(oid)
            ELSE bytes > 1048576 + 65536 * (pg_stat_get_tuples_inserted(oid) + pg_stat_get_tuples_updated(oid)) END AS is_uncounted
    FROM heap LEFT JOIN option USING (oid)
), judged AS MATERIALIZED (
    -- A busy table is often above its threshold until autovacuum's next turn.
    SELECT *, relpersistence <> 't' AND dead > CASE WHEN is_enabled AND current_setting('autovacuum')::bool THEN greatest(2 * threshold, 10000)
            ELSE threshold END AS is_behind,
        xid_age > least(2 * current_setting('autovacuum_freeze_max_age')::bigint, :aged)
            OR multixact_age > least(2 * current_setting('autovacuum_multixact_freeze_max_age')::bigint, :aged) AS is_aged
    FROM tuned
), plain AS MATERIALIZED (
    SELECT owner AS oid, min(root) AS root, bool_or(relkind = 'p') AS is_partitioned, bool_or(relpersistence = 't') AS is_temporary, sum(bytes)::bigint AS bytes,
        min(CASE WHEN is_uncounted THEN nullif(greatest(reltuples, 0), 0)::bigint ELSE live END) FILTER (WHERE relkind IN ('r', 'm')
            AND (reltuples >= 0 OR live > 0 OR bytes = 0 OR pg_stat_get_tuples_inserted(oid) > 0)) AS rows,
        min(dead) FILTER (WHERE oid = owner) AS dead, min(dead) FILTER (WHERE oid <> owner) AS toast_dead,
        min(threshold) FILTER (WHERE oid = owner AND relkind <> 'p') AS threshold,
        min(vacuumed) FILTER (WHERE oid = owner) AS vacuumed, min(analyzed) FILTER (WHERE oid = owner) AS analyzed,
        max(xid_age) AS xid_age, max(multixact_age) AS multixact_age, bool_or(is_behind) AS is_behind, bool_or(is_aged) AS is_aged,
        NOT bool_and(is_enabled) AS is_disabled,
        bool_or(is_uncounted AND (reltuples >= 1000 OR reltuples <= 0) AND relkind IN ('r', 'm') AND oid >= 16384) AS is_uncounted,
        bool_or(oid IN (SELECT relid FROM pg_stat_progress_vacuum WHERE datname = current_database())) AS is_vacuuming
    FROM judged GROUP BY owner
), partitions AS (
    SELECT root AS oid, count(*) AS partitions, sum(bytes)::bigint AS bytes, sum(rows)::bigint AS rows, sum(dead)::bigint AS dead,
        max(xid_age) AS xid_age, max(multixact_age) AS multixact_age
    FROM plain WHERE root IS NOT NULL AND NOT is_partitioned GROUP BY root
), whole AS MATERIALIZED (
    -- The root of a partitioned table has the totals of its partitions. The levels between them have nothing to show.
    SELECT oid, CASE WHEN is_partitioned THEN coalesce(partitions, 0) END AS partitions, coalesce(part.bytes, plain.bytes) AS bytes,
        coalesce(part.rows, plain.rows) AS rows, coalesce(part.dead, plain.dead) AS dead, toast_dead, threshold,
        extract(epoch FROM vacuumed)::bigint AS vacuumed, extract(epoch FROM analyzed)::bigint AS analyzed,
        coalesce(part.xid_age, plain.xid_age) AS xid_age, coalesce(part.multixact_age, plain.multixact_age) AS multixact_age,
        is_behind, is_aged, is_disabled, is_uncounted, is_vacuuming, is_temporary
    FROM plain LEFT JOIN partitions AS part USING (oid) WHERE (NOT is_partitioned OR root IS NULL OR root = oid) AND (NOT is_temporary OR is_aged)
), listed AS MATERIALIZED (
    SELECT * FROM whole WHERE oid >= 16384 OR bytes >= 16 * 1024 * 1024 OR is_behind OR is_aged
), chosen AS (
    (SELECT * FROM listed ORDER BY bytes DESC, oid LIMIT 1000)
    UNION (SELECT * FROM listed WHERE dead > 0 OR is_behind ORDER BY is_behind DESC, dead DESC, oid LIMIT 200)
    UNION (SELECT * FROM listed ORDER BY is_aged DESC, greatest(xid_age, multixact_age) DESC, oid LIMIT 50)
    UNION (SELECT * FROM listed WHERE is_disabled ORDER BY bytes DESC, oid LIMIT 50)
    UNION (SELECT * FROM listed WHERE is_uncounted ORDER BY bytes DESC, oid LIMIT 50)
), unscanned AS (
    -- The index of a partition can only be dropped with the partitioned index, so they count as one.
    -- The indexes of an inheritance parent, such as a hypertable, are the pattern for those of its children.
    SELECT coalesce(index.root, index.oid) AS oid, sum(index.bytes)::bigint AS bytes, array_agg(index.oid::bigint) AS parts
    FROM pg_index JOIN sized AS index ON index.oid = indexrelid JOIN relation AS indexed ON indexed.oid = indrelid
        LEFT JOIN (SELECT DISTINCT conrelid, unnest(conkey) AS number FROM pg_constraint WHERE contype = 'f') AS foreign_key
            ON (conrelid, number) = (indrelid, indkey[0])
    WHERE index.oid >= 16384 AND index.relpersistence <> 't' AND NOT (indisunique OR indisexclusion OR indisreplident)
    GROUP BY 1 HAVING bool_and(indisvalid AND conrelid IS NULL AND pg_stat_get_numscans(indexrelid) = 0
        AND NOT (indexed.relkind = 'r' AND indexed.relhassubclass))
), build AS MATERIALIZED (
    SELECT index_relid, command FROM pg_stat_progress_create_index WHERE datname = current_database()
), finding AS (
    (SELECT oid, 'unused' AS state, bytes, parts FROM unscanned ORDER BY bytes DESC, oid LIMIT 1000)
    UNION ALL (SELECT oid, CASE WHEN relkind = 'I' THEN 'incomplete'
            WHEN EXISTS (SELECT FROM build WHERE index_relid = oid OR command = 'REINDEX CONCURRENTLY' AND relname ~ '_cc(new|old)[0-9]*$') THEN 'building'
            ELSE 'invalid' END, bytes, NULL
        FROM pg_index JOIN sized ON oid = indexrelid WHERE NOT indisvalid ORDER BY bytes DESC, oid LIMIT 1000)
), name AS NOT MATERIALIZED (
    SELECT pg_class.oid, format('%I.%I', nspname, relname) AS name FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
)
SELECT json_build_object(
    'now', extract(epoch FROM now())::bigint,
    'identity', (SELECT system_identifier FROM pg_control_system()) || '-' || (SELECT oid FROM pg_database WHERE datname = current_database()),
    'counts', (SELECT json_build_object('tables', count(*), 'behind', count(*) FILTER (WHERE is_behind),
        'aged', count(*) FILTER (WHERE is_aged), 'disabled', count(*) FILTER (WHERE is_disabled), 'uncounted', count(*) FILTER (WHERE is_uncounted),
        'unscanned', (SELECT count(*) FROM unscanned)) FROM listed),
    'sizes', (SELECT array_agg(ARRAY[oid::bigint, bytes]) FROM whole),
    'tables', (SELECT json_agg(one ORDER BY bytes DESC, name) FROM (SELECT oid::bigint AS id, * FROM chosen JOIN name USING (oid)) AS one),
    'indexes', (SELECT json_agg(json_build_object('name', index.name, 'table', indexed.name, 'state', state, 'bytes', bytes, 'parts', parts)
            ORDER BY state = 'unused', bytes DESC, index.name)
        FROM finding JOIN name AS index USING (oid) JOIN pg_index ON indexrelid = finding.oid JOIN name AS indexed ON indexed.oid = indrelid));
