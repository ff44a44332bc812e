"""Lets a load compute indexes, generated columns and materialized views as the application's sessions have done.

pg_restore and logical replication run with an empty search path, in which a function does not find what it names
without a schema. So such functions are *pinned* during a load: they get a search path, and a mark to remove it by.
"""

import concurrent.futures
import json
from typing import Callable, Dict, List, Optional, Tuple

from howdah.access.roles import list_of
from howdah.compare.data import of_extension, relations_of
from howdah.compare.settings import COMPUTING, Effective
from howdah.server.connection import Database
from howdah.server.sql import sql_name, sql_string

OUTPUT = ("lc_monetary", "bytea_output")

LACKS_PATH = """prokind = 'f' AND p.oid >= 16384 AND concat(proconfig) !~ 'search_path='
    AND prolang NOT IN (SELECT oid FROM pg_language WHERE lanname IN ('c', 'internal'))"""

# From a relation to its defaults, constraints, indexes and statistics, and from those to what they call.
CALLED_SQL = """WITH RECURSIVE edges AS (
    SELECT refclassid AS class, refobjid AS id, classid AS next_class, objid AS next_id FROM pg_depend
    WHERE objid >= 16384 AND deptype IN ('a', 'i') AND classid IN ('pg_attrdef'::regclass, 'pg_constraint'::regclass,
        'pg_class'::regclass, 'pg_statistic_ext'::regclass)
    UNION ALL SELECT classid, objid, refclassid, refobjid FROM pg_depend
    WHERE refobjid >= 16384 AND refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass, 'pg_type'::regclass)
), used(class, id) AS (
    SELECT 'pg_class'::regclass::oid, oid FROM pg_class WHERE relkind IN ('r', 'p', 'm') AND oid >= 16384 AND oid %s
    UNION SELECT next_class, next_id FROM used JOIN edges USING (class, id))
SELECT p.oid::regprocedure::text FROM used JOIN pg_proc p ON class = 'pg_proc'::regclass AND p.oid = id WHERE """


# A row's check constraints, domains and generated columns can call a function that reads another table.
CHECKED_SQL = """WITH calling AS (SELECT classid, objid FROM pg_depend WHERE refclassid = 'pg_proc'::regclass
    AND refobjid >= 16384 AND refobjid NOT IN (
        SELECT objid FROM pg_depend WHERE classid = 'pg_proc'::regclass AND deptype = 'e')),
checks AS (SELECT conrelid, contypid FROM pg_constraint
    WHERE contype = 'c' AND (tableoid, oid) IN (SELECT * FROM calling))
SELECT nspname AS schema, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind = 'r' AND relpersistence <> 't' AND c.oid IN (SELECT conrelid FROM checks
    UNION ALL SELECT attrelid FROM pg_attribute JOIN checks ON atttypid = contypid AND contypid <> 0
    UNION ALL SELECT adrelid FROM pg_attrdef d JOIN pg_attribute a ON (attrelid, attnum) = (adrelid, adnum)
        WHERE to_jsonb(a) ->> 'attgenerated' = 's' AND (d.tableoid, d.oid) IN (SELECT * FROM calling))
ORDER BY c.oid"""

# ALTER EXTENSION cannot change the owner, and a dump does not keep it.
EXTENSION_OWNERS_SQL = """WITH changed AS (UPDATE pg_extension e SET extowner = r.oid
    FROM json_each_text(%s) JOIN pg_roles r ON rolname = value
    WHERE extname = key AND extowner = 10 AND r.oid >= 16384 RETURNING e.tableoid AS class, e.oid AS id, extowner)
INSERT INTO pg_shdepend SELECT d.oid, class, id, 0, 'pg_authid'::regclass, extowner, 'o'
FROM changed, pg_database d WHERE datname = current_database();
"""


def checked_tables(database: Database) -> List[Tuple[str, str]]:
    """Their rows are loaded after those of all other tables."""
    return [(row["schema"], row["relname"]) for row in database.server.rows(CHECKED_SQL, database.name)]


def keep_extension_owners(source: Database, target: Database, renamed: Dict[str, str]) -> None:
    rows = source.server.rows(
        "SELECT extname, rolname FROM pg_extension JOIN pg_roles r ON r.oid = extowner WHERE NOT rolsuper", source.name
    )
    owners = {row["extname"]: renamed.get(row["rolname"], row["rolname"]) for row in rows}
    if owners:
        target.server.execute(EXTENSION_OWNERS_SQL % sql_string(json.dumps(owners)), target.name)


def called_functions(database: Database, relations: str = "IS NOT NULL") -> List[str]:
    """Those without a search path that a load of the relations can call. `relations` is a condition on their OID."""
    return sorted(database.server.column(CALLED_SQL % relations + LACKS_PATH, database.name))


def search_path_of(settings: Effective, user: str) -> str:
    schemas = list_of(settings.get("search_path") or "$user, public")
    return ", ".join(sql_name(user if schema == "$user" else schema) for schema in schemas if schema)


def pin_sql(functions: Optional[List[str]], path: str, mark: str = "load") -> str:
    """For those of the functions that exist; None stands for all. A function also finds its own schema."""
    chosen = "true"
    if functions is not None:
        chosen = "%s::jsonb ? p.oid::regprocedure::text" % sql_string(json.dumps(functions, ensure_ascii=False))
    return (
        "SELECT format('ALTER FUNCTION %%s SET search_path = %%s SET howdah.pinned = %s', p.oid::regprocedure, "
        "concat_ws(', ', nullif(%s, ''), pronamespace::regnamespace)) FROM pg_proc p WHERE %s AND %s \\gexec\n"
    ) % (mark, sql_string(path), LACKS_PATH, chosen)


def unpin_sql(mark: str = "load") -> str:
    return (
        "SELECT format('ALTER FUNCTION %%s RESET search_path RESET howdah.pinned', oid::regprocedure) "
        "FROM pg_proc WHERE 'howdah.pinned=%s' = ANY (proconfig) \\gexec\n" % mark
    )


def computing_settings(settings: Effective) -> Dict[str, str]:
    """None of them changes how a dump's values are read."""
    return {name: value for name, value in settings.items() if name in COMPUTING and value}


def set_sql(settings: Dict[str, str]) -> str:
    """A value that this server rejects, such as a missing locale, is skipped."""
    pairs = sql_string(json.dumps(settings, ensure_ascii=False))
    return "DO %s;\n" % sql_string(
        "DECLARE pair record; BEGIN FOR pair IN SELECT * FROM pg_catalog.json_each_text(%s) LOOP BEGIN "
        "PERFORM pg_catalog.set_config(pair.key, pair.value, false); "
        "EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP; END" % pairs
    )


def refresh_sql(name: str, owner: str, settings: Effective, pins: bool) -> str:
    session = dict(computing_settings(settings), row_security="on", search_path=search_path_of(settings, owner))
    session.update((key, settings[key] or "") for key in settings if settings[key] and ("." in key or key in OUTPUT))
    statement = set_sql(session) + "REFRESH MATERIALIZED VIEW %s;\nSET search_path = pg_catalog;\n" % name
    if not pins:
        return statement
    return "BEGIN;\n%s%s%sCOMMIT;\n" % (pin_sql(None, session["search_path"], "view"), statement, unpin_sql("view"))


def refresh_views(
    views: Dict[str, Tuple[str, Effective]], error_of: Callable[[str], str], jobs: int
) -> Tuple[List[str], Dict[str, str]]:
    """The views are empty, and have the owner and settings to refresh them with. One fails until those that it reads
    are filled. Returns the views that needed pinned functions, as from PostgreSQL 17, and the errors of the others."""
    errors, pinned = dict.fromkeys(views, ""), []
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        while errors:
            names = list(errors)
            results = pool.map(lambda name: error_of(refresh_sql(name, *views[name], False)), names)
            errors = {name: error for name, error in zip(names, results) if error}
            if len(errors) < len(names):
                continue
            waiting = (name for name, error in errors.items() if "has not been populated" not in error)
            rescued = [name for name in waiting if not error_of(refresh_sql(name, *views[name], True))]
            if not rescued:
                break
            pinned += rescued
            errors = {name: error for name, error in errors.items() if name not in rescued}
    return pinned, errors


def copy_sequences(source: Database, target: Database, only_extensions: bool = False) -> None:
    """A dump lacks most of those that belong to an extension. A newer version of it may have advanced one further."""
    chosen = [row for row in relations_of(source) if row["kind"] == "S" and (of_extension(row) or not only_extensions)]
    own = {row["name"] for row in relations_of(target)} if chosen else set()
    sequences = [row for row in chosen if row["readable"] and row["name"] in own]
    reading = "".join("SELECT last_value, is_called::text FROM %(name)s;\n" % row for row in sequences)
    setting = "SELECT setval({0}, {2}, {3}) FROM {1} WHERE {4} OR last_value <= {2};\n"
    statements = [
        setting.format(sql_string(row["name"]), row["name"], *value.split("|"), not of_extension(row))
        for row, value in zip(sequences, source.server.execute(reading, source.name).splitlines())
    ]
    target.server.execute("".join(statements), target.name)
