-- The indexes that this server has scanned in the current database, and since when it counts.
-- stats_reset of a database is NULL until a reset by hand. A crash resets all statistics, which only the shared ones record.
SELECT json_build_object(
    'counts', current_setting('track_counts')::bool,
    'since', extract(epoch FROM greatest(pg_stat_get_db_stat_reset_time((SELECT oid FROM pg_database WHERE datname = current_database())),
        least((SELECT stats_reset FROM pg_stat_bgwriter), (SELECT stats_reset FROM pg_stat_archiver))))::bigint,
    'scanned', (SELECT array_agg(indexrelid::bigint) FROM pg_index WHERE NOT indisunique AND pg_stat_get_numscans(indexrelid) > 0));
