# shellcheck shell=sh
# PSQL: on a primary, prints one JSON object for the server, one for each sequence that has used over half of its range, one for each
# table whose subscription has failed to copy it, and "complete".
# Prints nothing on a replica. health.sh sets the connection parameters.
. core/tools/scripts/psql_each.sh
psql=$1

# A rule for a group, a file or a regular expression may match any role.
server=$(run_psql -c "
SELECT jsonb_build_object('md5', (SELECT jsonb_agg(rolname ORDER BY rolname) FROM pg_authid
    WHERE rolcanlogin AND rolpassword LIKE 'md5%' AND NOT EXISTS (SELECT FROM pg_hba_file_rules, unnest(user_name) AS name
        WHERE auth_method IN ('md5', 'password') AND (name IN ('all', rolname::text) OR name ~ '^[+@/]'))
    AND EXISTS (SELECT FROM pg_hba_file_rules WHERE auth_method = 'scram-sha-256')))
WHERE NOT pg_is_in_recovery()") || exit 0
[ -n "$server" ] || exit 0
printf '%s\n' "$server"

# Reading a sequence locks it until the transaction ends, so batches keep the shared lock table from filling up.
# The limit is that of the sequence, or that of a narrower column that owns it or uses it as a default.
database_checks() {
    cat <<'SQL'
SELECT EXISTS (SELECT FROM pg_sequence) AS has_sequences, EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate = 'd') AS has_copies \gset
\if :has_copies
SELECT jsonb_build_object('database', current_database(), 'subscription', subname, 'table', srrelid::regclass::text)
FROM pg_subscription_rel JOIN pg_subscription ON oid = srsubid
WHERE subenabled AND srsubstate = 'd' AND NOT EXISTS (SELECT FROM pg_stat_subscription WHERE (subid, relid) = (srsubid, srrelid)) LIMIT 10;
\endif
\if :has_sequences
SELECT format($batch$
    SELECT jsonb_build_object('database', current_database(), 'name', seqrelid::regclass::text, 'used', round(used, 4),
        'descending', seqincrement < 0, 'table', attrelid::regclass::text, 'column', quote_ident(attname))
    FROM pg_sequence LEFT JOIN LATERAL (
        SELECT attrelid, attname, CASE atttypid WHEN 'int2'::regtype THEN 32767 ELSE 2147483647 END AS top
        FROM (SELECT refobjid, refobjsubid FROM pg_depend
                WHERE classid = 'pg_class'::regclass AND objid = seqrelid AND refclassid = 'pg_class'::regclass
            UNION SELECT adrelid, adnum FROM pg_depend JOIN pg_attrdef ON pg_attrdef.oid = objid
                WHERE classid = 'pg_attrdef'::regclass AND refclassid = 'pg_class'::regclass AND refobjid = seqrelid) AS users(relation, number)
        JOIN pg_attribute ON attrelid = relation AND attnum = number
        WHERE atttypid IN ('int2'::regtype, 'int4'::regtype) ORDER BY top, attinhcount LIMIT 1) AS narrow ON true,
    LATERAL (SELECT pg_sequence_last_value(seqrelid)::numeric, greatest(seqmin, -top - 1)::numeric, least(seqmax, top)::numeric) AS bounds(latest, low, high),
    LATERAL (SELECT CASE WHEN seqincrement > 0 THEN latest - low ELSE high - latest END / nullif(high - low, 0)) AS share(used)
    WHERE seqrelid = ANY (%L::oid[]) AND used > 0.5 ORDER BY used DESC LIMIT 10$batch$, array_agg(seqrelid))
FROM (SELECT seqrelid, row_number() OVER () / 500 AS batch FROM pg_sequence JOIN pg_class ON pg_class.oid = seqrelid
    WHERE NOT seqcycle AND relpersistence <> 't') AS numbered GROUP BY batch
\gexec
\endif
SQL
}

databases=$(run_psql -c "$database_names_sql") || exit 0
run_psql_in_each "$databases" "$(database_checks)"
