"""Finds what the release notes list as incompatible, as far as the catalogs show it and the other checks do not.

The queries call no function that locks a user table, such as pg_get_indexdef() or pg_get_viewdef()."""

import re
from typing import Dict, List, Set

from howdah.upgrade.common import add_finding, query_rows
from howdah.upgrade.function_bodies import FUNCTIONS_SQL, Function, outside_extensions, tokens_of, without_comments
from howdah.upgrade.order import UPGRADE
from howdah.upgrade.search_path import MAINTAINED_SQL, check_search_path

# Each entry has a version, a word that a function body must also contain, and the names that the version removes or renames.
REMOVED_NAMES = [
    (15, "", "pg_start_backup pg_stop_backup pg_backup_start_time pg_is_in_backup"),
    (15, "pg_database", "datlastsysoid"),
    (16, "", "pg_get_wal_records_info_till_end_of_wal pg_get_wal_stats_till_end_of_wal"),
    (17, "pg_stat_bgwriter", "checkpoints_timed checkpoints_req checkpoint_write_time checkpoint_sync_time buffers_checkpoint"),
    (17, "pg_stat_bgwriter", "buffers_backend buffers_backend_fsync"),
    (17, "pg_stat_statements", "blk_read_time blk_write_time"),
    (17, "pg_stat_progress_vacuum", "max_dead_tuples num_dead_tuples"),
    (17, "pg_collation", "colliculocale"),
    (17, "pg_database", "daticulocale"),
    (17, "element_types", "domain_default"),
    (18, "pg_backend_memory_contexts", "parent"),
    (18, "pg_stat_wal", "wal_write wal_sync wal_write_time wal_sync_time"),
    (18, "pg_stat_io", "op_bytes"),
    (18, "pg_attribute", "attcacheoff"),
    (19, "pg_stat_subscription_stats", "sync_error_count"),
]
# The same for names whose values change.
CHANGED_NAMES = [
    (17, "", "pg_walfile_name pg_walfile_name_offset pgrowlocks pg_stat_slru pg_stat_reset_slru attstattarget stxstattarget"),
    (18, "pg_backend_memory_contexts", "level"),
    (19, "select", "json_array"),
    (19, "pg_stat_activity", "bufferpin"),
]
REMOVED_PARAMETERS = [
    (15, "stats_temp_directory"),
    (16, "force_parallel_mode vacuum_defer_cleanup_age promote_trigger_file lc_collate lc_ctype"),
    (17, "old_snapshot_threshold db_user_namespace trace_recovery_messages"),
    (19, "io_workers escape_string_warning"),
]
BEFORE_PARAMETER = r"\b(?:(?:current_setting|set_config)\s*\(\s*'+|name\s*=\s*'+|name\s+in\s*\([^)]*'|(?:show|set|reset)\s+(?:local\s+|session\s+)?)"
RULE_PRIVILEGE = r"\b(?:grant|revoke)\s+(?:\w+\s*,\s*)*rule\s*(?:,|on\b)|\bhas_table_privilege\s*\([^;)]*,\s*'rule'\s*\)"

SUBSCRIBED_TABLES = """pg_subscription JOIN pg_authid AS owner ON owner.oid = subowner AND NOT rolsuper
    JOIN pg_subscription_rel ON srsubid = pg_subscription.oid JOIN pg_class ON pg_class.oid = srrelid"""

ESCAPES_BACKSLASHES = "EXISTS (SELECT FROM unnest(%s) AS entry WHERE entry ~* '^standard_conforming_strings=(of|f|n|0)')"

# Each entry has a version and a query, whose rows are a kind, an object and a detail.
CLUSTER_QUERIES = [
    (16, """SELECT 'createrole', rolname, '' FROM pg_authid AS creator WHERE rolcreaterole AND NOT rolsuper AND EXISTS (
                SELECT FROM pg_authid AS other WHERE other.oid >= 16384 AND other.oid <> creator.oid AND NOT other.rolsuper
                    AND NOT pg_has_role(creator.oid, other.oid, 'MEMBER WITH ADMIN OPTION')) ORDER BY 2"""),
    (18, "SELECT 'md5-password', min(rolname::text), count(*) FROM pg_authid WHERE rolpassword LIKE 'md5%' HAVING count(*) > 0"),
    (19, "SELECT 'md5-warning', min(rolname::text), count(*) FROM pg_authid WHERE rolpassword LIKE 'md5%' HAVING count(*) > 0"),
    (19, "SELECT 'radius', min(line_number), '' FROM pg_hba_file_rules WHERE auth_method = 'radius' HAVING count(*) > 0"),
    (19, """SELECT 'string-literals', concat_ws(' in ', 'role ' || nullif(setrole, 0)::regrole, 'database ' || datname), ''
            FROM pg_db_role_setting LEFT JOIN pg_database ON pg_database.oid = setdatabase WHERE %s""" % (ESCAPES_BACKSLASHES % "setconfig")),
    (19, "SELECT 'lock-capacity', setting, setting::int * 2 FROM pg_settings WHERE name = 'max_locks_per_transaction'"),
]
DATABASE_QUERIES = [
    (15, """SELECT 'subscription-privileges', subname, min(srrelid::regclass::text) FROM %s
            WHERE EXISTS (SELECT FROM unnest('{SELECT,INSERT,UPDATE,DELETE,TRUNCATE}'::text[]) AS needed
                          WHERE NOT has_table_privilege(subowner, srrelid, needed))
                OR relrowsecurity AND NOT rolbypassrls AND (relforcerowsecurity OR NOT pg_has_role(subowner, relowner, 'USAGE'))
            GROUP BY subname""" % SUBSCRIBED_TABLES),
    (16, """SELECT DISTINCT 'subscription-owner', subname, relowner::regrole FROM %s
            WHERE NOT pg_has_role(subowner, relowner, 'MEMBER')""" % SUBSCRIBED_TABLES),
    (16, """SELECT 'subscription-password', subname, '' FROM pg_subscription JOIN pg_authid AS owner ON owner.oid = subowner
            WHERE NOT rolsuper AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND subconninfo !~ 'password *=|://[^/@:]*:[^/@]+@'"""),
    (17, MAINTAINED_SQL),
    (18, """SELECT 'unlogged-partitioned', oid::regclass, '' FROM pg_class
            WHERE relkind = 'p' AND relpersistence = 'u' AND %s""" % outside_extensions("pg_class", "pg_class.oid")),
    (18, """SELECT 'text-search-index', min(indexrelid::regclass::text), count(*) FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid
            WHERE (SELECT to_jsonb(pg_database) ->> 'datlocprovider' FROM pg_database WHERE datname = current_database()) <> 'c'
                AND indclass::oid[] && ARRAY(SELECT oid FROM pg_opclass WHERE opcintype = 'tsvector'::regtype OR opcname IN ('gin_trgm_ops', 'gist_trgm_ops'))
                AND relkind = 'i' AND relpersistence <> 't' AND %s HAVING count(*) > 0""" % outside_extensions("pg_class", "indrelid")),
    # TimescaleDB already processes the chunks together with their hypertable.
    (18, """SELECT 'inheritance', min(inhparent::regclass::text), count(DISTINCT inhparent)
            FROM pg_inherits JOIN pg_class ON pg_class.oid = inhrelid JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE relkind = 'r' AND NOT relispartition AND relpersistence <> 't' AND NOT starts_with(nspname, '_timescaledb')
                AND %s HAVING count(*) > 0""" % outside_extensions("pg_class", "inhparent")),
    (18, "SELECT DISTINCT 'deferred-trigger', tgfoid, '' FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid WHERE tgdeferrable AND NOT prosecdef"),
    (18, """SELECT DISTINCT 'time-zone', abbrev, current_setting('TimeZone')
            FROM generate_series(now(), now() + interval '9 months', interval '3 months') AS moment JOIN pg_timezone_abbrevs ON abbrev = to_char(moment, 'TZ')
            WHERE extract(epoch FROM utc_offset) <> extract(timezone FROM moment)"""),
    (19, "SELECT 'string-literals', 'function ' || oid::regprocedure, '' FROM pg_proc WHERE " + ESCAPES_BACKSLASHES % "proconfig"),
    (19, """SELECT 'foreign-read-only', min(srvname::text), '' FROM pg_foreign_server JOIN pg_foreign_data_wrapper AS wrapper ON wrapper.oid = srvfdw
            WHERE fdwname = 'postgres_fdw' HAVING count(*) > 0"""),
]


def applies(version: int) -> bool:
    return UPGRADE.old_version < version <= UPGRADE.new_version


def check_names(function: Function, text: str, words: Set[str], database: str) -> None:
    """Also looks into string constants, which can be dynamic SQL."""
    if "pg_stat_database" in words:  # it keeps these columns
        words = words - {"blk_read_time", "blk_write_time"}
    removed, changed = ([name for version, context, names in table if applies(version) and words.issuperset(context.split())
                         for name in names.split() if name in words] for table in (REMOVED_NAMES, CHANGED_NAMES))
    removed += [name for version, names in REMOVED_PARAMETERS if applies(version)
                for name in names.split() if name in words and re.search(BEFORE_PARAMETER + name + r"\b", text)]
    if applies(18) and "rule" in words and re.search(RULE_PRIVILEGE, text):
        removed.append("RULE")
    if removed:
        add_finding("removed-name", function.signature, ", ".join(removed), database)
    if changed:
        add_finding("changed-name", function.signature, ", ".join(changed), database)


def check_function(function: Function, is_deferred_trigger: bool, database: str) -> None:
    text = (without_comments(function.body) if function.is_sql else function.body).lower()
    words = set(re.findall(r"\w+", text))
    if not words & {"server_version", "server_version_num"}:  # such a function probably has a branch for each version
        check_names(function, text, words, database)
    if applies(15) and function.is_sql and any(word[0].isdigit() and not word.isdigit() for word in words):
        for token in tokens_of(function.body):
            if re.match(r"\$?[0-9]", token) and not re.fullmatch(r"\$?[0-9.]+(e[-+]?[0-9]+)?", token):
                add_finding("numeric-literal", function.signature, token, database)
                break
    if applies(16) and function.returns_cursor:
        for cursor in re.findall(r"\b(\w+)\s+(?:no\s+)?(?:scroll\s+)?cursor\s*(?:\(|for\b|is\b)", text):
            if re.search(r"\bopen\s+%s\b" % cursor, text) and not re.search(r"\b{0}\s*:?=|\bclose\s+{0}\b".format(cursor), text):
                add_finding("cursor-name", function.signature, cursor, database)
    if is_deferred_trigger and words & {"current_user", "current_role"}:
        add_finding("deferred-trigger", function.signature, "", database)


def report(kind: str, subject: str, detail: str, database: str) -> None:
    """Each code is a literal, so that the test of the messages finds it."""
    if kind == "createrole":
        add_finding("createrole", subject)
    elif kind == "md5-password":
        add_finding("md5-password", subject, detail)
    elif kind == "time-zone":
        add_finding("time-zone", subject, detail)
    elif kind == "subscription-privileges":
        add_finding("subscription-privileges", subject, detail, database)
    elif kind == "subscription-owner":
        add_finding("subscription-owner", subject, detail, database)
    elif kind == "subscription-password":
        add_finding("subscription-password", subject, "", database)
    elif kind == "unlogged-partitioned":
        add_finding("unlogged-partitioned", subject, "", database)
    elif kind == "text-search-index":
        add_finding("text-search-index", subject, detail, database)
    elif kind == "inheritance":
        add_finding("inheritance", subject, detail, database)
    elif kind == "md5-warning":
        add_finding("md5-warning", subject, detail)
    elif kind == "radius":
        add_finding("radius", subject)
    elif kind == "string-literals":
        add_finding("string-literals", subject, "", database)
    elif kind == "lock-capacity":
        add_finding("lock-capacity", subject, detail)
    elif kind == "foreign-read-only":
        add_finding("foreign-read-only", subject, "", database)


def query_catalogs(queries: List[str], database: str) -> List[List[str]]:
    return query_rows(3, ";\n".join(["SET jit = off", *queries]), database)


def check_database(database: str) -> None:
    functions: Dict[str, Function] = {}
    maintained: Dict[str, str] = {}
    deferred_triggers = set()
    for kind, subject, detail in query_catalogs([FUNCTIONS_SQL, *(query for version, query in DATABASE_QUERIES if applies(version))], database):
        if kind.startswith("function "):
            oid, *properties = kind.split()[1:]
            functions[oid] = Function(subject, detail, "sql" in properties, "cursor" in properties, "path" in properties)
        elif kind == "maintained":
            maintained[subject] = detail
        elif kind == "deferred-trigger":
            deferred_triggers.add(subject)
        else:
            report(kind, subject, detail, database)
    for oid, function in functions.items():
        check_function(function, oid in deferred_triggers, database)
    if maintained and functions:
        check_search_path(maintained, functions, database)


def check_incompatibilities(databases: List[str]) -> None:
    if UPGRADE.old_version >= UPGRADE.new_version:
        return
    for kind, subject, detail in query_catalogs([query for version, query in CLUSTER_QUERIES if applies(version)], "postgres"):
        report(kind, subject, detail, "")
    for database in databases:
        check_database(database)
