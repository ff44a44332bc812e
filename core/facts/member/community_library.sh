# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# The library that a database needs if it has compressed chunks or continuous aggregates. Without it, TimescaleDB's Apache 2 Edition
# returns incomplete results.
community_library_sql="SELECT '\$libdir/timescaledb-tsl-' || extversion FROM pg_extension WHERE extname = 'timescaledb'
    AND (EXISTS (SELECT FROM pg_class WHERE relname ~ '^_materialized_hypertable_') OR EXISTS (SELECT FROM pg_attribute WHERE attname = '_ts_meta_count'))"
