# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the fact script and the metrics collector
# A worker that fails is started again every few seconds, and has no received_lsn until its publisher answers. A disabled subscription
# counts while its publisher keeps a slot for it.
subscriptions_sql="
SELECT subname::text AS name, datname::text AS database, subenabled AS enabled,
    NOT pg_is_in_recovery() AND CASE WHEN subenabled
        THEN NOT EXISTS (SELECT FROM pg_stat_subscription WHERE subid = s.oid AND relid IS NULL AND received_lsn IS NOT NULL)
        ELSE subslotname IS NOT NULL END AS failing,
    lower(subsynccommit) IN ('off', 'false', 'no', '0', 'local') AS asynchronous
FROM pg_subscription s JOIN pg_database d ON d.oid = subdbid"
