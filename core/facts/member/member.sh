# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head and from the other parts
# shellcheck disable=SC2317,SC2329 # job calls functions by name
#
# The part of the fact script that collects what members are compared by (member_facts.h). Replicas have the leader's catalogs, so each member lists the
# requirements itself and checks them on its own host; with many databases, see takeLeadersRequirements(). The output is lines of tab-separated fields, which requirements.cpp parses.
. core/facts/postgres/base_settings.sh
. core/facts/member/community_library.sh

# Follows a WITH clause that defines needed(kind, name, setting, object).
needed_sql="
SELECT DISTINCT concat_ws(chr(9), 'check', kind, name, setting, regexp_replace(object, '[[:cntrl:]]', '?', 'g')) FROM needed
WHERE name <> '' AND name !~ '[[:cntrl:]]' AND NOT (kind IN ('locale', 'collation') AND name ~* '^(c|posix)$' OR kind = 'locale' AND name ~* '^c[.]utf-?8$')"

# Relative paths are in the data directory, which is replicated. Of a shell command only the absolute paths are used; the rest may be a secret.
cluster_needs_sql="
WITH used(name, value) AS (
    SELECT name, setting FROM pg_settings WHERE vartype = 'string' AND source <> 'default'
        AND (name !~ '^ssl_' OR current_setting('ssl')::bool) AND (name <> 'log_directory' OR current_setting('logging_collector')::bool)
    UNION SELECT split_part(entry, '=', 1), substring(entry FROM '=(.*)') FROM pg_db_role_setting, unnest(setconfig) AS entry
        WHERE entry ~ '^(lc_[a-z]*|session_preload_libraries)='),
command AS (SELECT * FROM used WHERE name IN ('archive_command', 'ssl_passphrase_command') AND value !~ '^/usr/local/lib/howdah/pgbackrest-wal |^pgbackrest --stanza=|^/bin/true$'),
path(kind, name, setting) AS (
    SELECT CASE name WHEN 'log_directory' THEN 'log-directory' ELSE 'file' END, substring(value FROM '^(?:FILE:)?(/.*?)/?$'), name FROM used
        WHERE name !~ '_(command|libraries|library|path)$|^(data|stats_temp|unix_socket)_director|^(config|hba|ident|external_pid|promote_trigger)_file$'
    UNION SELECT 'directory', part[1], name FROM command,
        regexp_matches(value, '(?:^|[[:space:]''\"=>])(/[[:alnum:]_./+@-]*)/[[:alnum:]_.-]*%f', 'g') AS part
    UNION SELECT 'file', part[1], name FROM command,
        regexp_matches(regexp_replace(value, '>+[[:space:]]*[^[:space:]]*', '', 'g'), '(?:^|[[:space:]''\"=])(/[[:alnum:]_./+@-]*)(?=$|[[:space:]''\";)])', 'g') AS part),
needed(kind, name, setting, object) AS (
    SELECT *, '' FROM path WHERE NOT starts_with(name || '/', current_setting('data_directory') || '/')
    UNION SELECT 'library', btrim(part, ' \"'), name, '' FROM used, unnest(string_to_array(value, ',')) AS part
        WHERE name IN ('shared_preload_libraries', 'session_preload_libraries', 'archive_library')
    UNION SELECT 'locale', value, name, '' FROM used WHERE name IN ('lc_messages', 'lc_monetary', 'lc_numeric', 'lc_time')
    UNION SELECT 'library', plugin, '', 'slot ' || slot_name FROM pg_replication_slots WHERE NOT temporary
    UNION SELECT 'tablespace', pg_tablespace_location(oid), '', 'tablespace ' || spcname FROM pg_tablespace WHERE pg_tablespace_location(oid) LIKE '/%'
    UNION SELECT kind, name, '', 'database ' || datname FROM pg_database, coalesce(to_jsonb(pg_database) ->> 'datlocprovider', 'c') AS provider,
        LATERAL (VALUES (CASE provider WHEN 'c' THEN 'collation' ELSE 'locale' END, datcollate::text), ('locale', datctype::text),
            ('icu', CASE provider WHEN 'i' THEN 'ICU' END)) AS of_database(kind, name) WHERE datallowconn)
$needed_sql"

# One statement, so that the output is complete or absent. The line feed makes an empty pg_ident.conf distinguishable from one that was not read.
configuration_sql="
SELECT concat_ws(chr(9), 'ident', encode(pg_read_binary_file(current_setting('ident_file'), 0, 1048576, true), 'hex') || '0a')
UNION ALL SELECT 'database' || chr(9) || datname FROM pg_database WHERE datname !~ '[[:cntrl:]]'
UNION ALL SELECT DISTINCT concat_ws(chr(9), 'map', substr(entry, 5)) FROM pg_hba_file_rules, unnest(options) AS entry WHERE entry LIKE 'map=%'
UNION ALL (SELECT DISTINCT ON (lower(name)) concat_ws(chr(9), 'custom', lower(name), encode(sha256(textsend(setting)), 'hex')) FROM pg_file_settings
    WHERE name LIKE '%.%' ORDER BY lower(name), seqno DESC)
UNION ALL SELECT concat_ws(chr(9), 'base', encode(textsend(string_agg(line || chr(10), '')), 'hex')) FROM ($base_settings_sql) AS base(line) HAVING $live = 0"

# pg_stat_file, unlike pg_relation_size, does not wait for a lock on the table. The first query spares a plain database the time to plan the second.
# pg_depend has no rows for the built-in collations, of which only "unicode" (OID 963) uses ICU.
sorts_by_unicode='(EXISTS (SELECT FROM pg_index WHERE 963 = ANY (indcollation)) OR EXISTS (SELECT FROM pg_partitioned_table WHERE 963 = ANY (partcollation)))'
database_needs_sql="
SELECT $sorts_by_unicode
    OR EXISTS (SELECT FROM pg_proc WHERE oid >= 16384 AND probin IS NOT NULL) OR EXISTS (SELECT FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)
    OR EXISTS (SELECT FROM pg_ts_dict WHERE oid >= 16384) OR EXISTS (SELECT FROM pg_class WHERE relpersistence = 'u')
    OR EXISTS (SELECT FROM pg_publication) AS has_needs \\gset
\\if :has_needs
WITH collation_used AS (SELECT * FROM pg_collation WHERE EXISTS (SELECT FROM pg_depend WHERE refclassid = 'pg_collation'::regclass AND refobjid = pg_collation.oid)
    OR oid = 963 AND $sorts_by_unicode),
object(kind, name) AS (
    SELECT 'library', probin FROM pg_proc WHERE oid >= 16384 AND probin IS NOT NULL
    UNION SELECT 'library', * FROM ($community_library_sql) AS community
    UNION SELECT 'edition', extversion FROM pg_extension WHERE extname = 'timescaledb'
    UNION SELECT 'collation', collcollate::text FROM collation_used WHERE collprovider = 'c'
    UNION SELECT 'locale', collctype::text FROM collation_used WHERE collprovider = 'c'
    UNION SELECT 'icu', 'ICU' FROM collation_used WHERE collprovider = 'i'
    UNION SELECT 'dictionary', part[2] || CASE lower(part[1]) WHEN 'afffile' THEN '.affix' WHEN 'stopwords' THEN '.stop' WHEN 'synonyms' THEN '.syn'
            WHEN 'rules' THEN '.rules' ELSE CASE tmplname WHEN 'thesaurus' THEN '.ths' ELSE '.dict' END END
        FROM pg_ts_dict JOIN pg_ts_template ON pg_ts_template.oid = dicttemplate,
            regexp_matches(dictinitoption, '(?:^|, )(dictfile|afffile|stopwords|synonyms|rules) = ''([a-z0-9_]+)''', 'gi') AS part
        WHERE pg_ts_dict.oid >= 16384),
needed AS (SELECT *, '' AS setting, 'database ' || current_database() AS object FROM object)
$needed_sql
UNION ALL SELECT 'publication' || chr(9) || regexp_replace(current_database() || '.' || pubname, '[[:cntrl:]]', '?', 'g') FROM pg_publication
    WHERE EXISTS (SELECT FROM pg_get_replication_slots() WHERE datoid = (SELECT oid FROM pg_database WHERE datname = current_database()))
UNION ALL SELECT concat_ws(chr(9), 'collation', current_database(), oid::regcollation, collversion, pg_collation_actual_version(oid)) FROM collation_used
    WHERE CASE WHEN NOT pg_is_in_recovery() THEN collversion <> pg_collation_actual_version(oid) END
UNION ALL SELECT CASE WHEN pg_is_in_recovery() THEN 'unlogged-on-replica' ELSE 'unlogged' END || chr(9)
    || regexp_replace(current_database() || '.' || oid::regclass, '[[:cntrl:]]', '?', 'g') FROM pg_class
WHERE CASE WHEN relpersistence <> 'u' THEN false
    WHEN relkind = 'r' AND pg_is_in_recovery() THEN true
    WHEN relkind = 'r' THEN (pg_stat_file(pg_relation_filepath(oid), true)).size > 0
    ELSE relkind = 'S' AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype IN ('a', 'i')) END;
\\endif"

# SOCKET-DIRECTORY. Each requirement is checked once, however many databases use it.
member_facts() {
    echo begin
    if [ "$live" = 1 ]; then limit=$check_seconds; else limit=60; fi
    as_postgres timeout -k 1 "$limit" sh -c "$(cat core/facts/member/list_requirements.sh)" \
        ask "$psql" "$1" "$postgres_port" "$patience" "$cluster_needs_sql" "$configuration_sql" "$database_needs_sql" "$wanted_databases" |
        awk -F '\t' '!seen[$1, $2, $3, $4]++' |
        as_postgres timeout -k 1 "$((limit + 3))" sh -c "$(cat core/facts/member/check_requirements.sh)"
}
