"""The privileges in one database. They belong to a group for each access level, of which the users are members."""

from typing import Dict, List

from howdah.access.catalog import Items
from howdah.server.sql import sql_name, sql_string

LEVELS: Dict[str, Dict[str, List[str]]] = {
    "read-only": {"DATABASE": ["CONNECT"], "SCHEMA": ["USAGE"], "TABLE": ["SELECT"], "SEQUENCE": ["SELECT"]},
    "read-write": {"DATABASE": ["CONNECT", "TEMPORARY"], "SCHEMA": ["USAGE"], "TABLE": ["SELECT", "INSERT", "UPDATE", "DELETE"], "SEQUENCE": ["SELECT", "USAGE"]},
}

# What belongs to an extension keeps the privileges that the extension has given it.
OBJECTS_SQL = """WITH of_extension AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
schemas AS (SELECT oid, nspname, nspowner FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema'
    AND ('pg_namespace'::regclass::oid, oid) NOT IN (SELECT * FROM of_extension)),
objects AS MATERIALIZED (SELECT 'SCHEMA' AS kind, oid, quote_ident(nspname) AS name, nspowner AS owner FROM schemas
    UNION ALL SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, oid, oid::regclass::text, relowner FROM pg_class
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relnamespace IN (SELECT oid FROM schemas)
        AND ('pg_class'::regclass::oid, oid) NOT IN (SELECT * FROM of_extension))
"""


def future_objects_sql(level: str, group: str, owner: str) -> str:
    """Without a schema, default privileges also cover future schemas."""
    return "".join("ALTER DEFAULT PRIVILEGES FOR ROLE %s GRANT %s ON %sS TO %s;\n" % (sql_name(owner), ", ".join(LEVELS[level][kind]), kind, sql_name(group))
                   for kind in ("SCHEMA", "TABLE", "SEQUENCE"))


def existing_objects_sql(database: str, level: str, group: str) -> str:
    """In small transactions, so that the application's own DDL does not wait for long."""
    statements = "GRANT %s ON DATABASE %s TO %s;\n" % (", ".join(LEVELS[level]["DATABASE"]), sql_name(database), sql_name(group))
    for kind in ("SCHEMA", "TABLE", "SEQUENCE"):
        statements += OBJECTS_SQL + """SELECT 'GRANT %s ON %s ' || string_agg(name, ', ') || ' TO ' || %s
            FROM (SELECT name, row_number() OVER () / 200 AS batch FROM objects WHERE kind = '%s') AS numbered GROUP BY batch \\gexec
            """ % (", ".join(LEVELS[level][kind]), kind, sql_string(sql_name(group)), kind)
    return statements


def levels_sql(database: str, applied: Items, wanted: Items) -> str:
    """Grants to a group stay when its last user leaves, so they are made once."""
    statements = ""
    for level in LEVELS:
        if level in wanted and applied.get(level) != wanted[level]:
            statements += future_objects_sql(level, wanted["group:" + level], wanted[level])
        if level in wanted and level not in applied:
            statements += existing_objects_sql(database, level, wanted["group:" + level])
    return statements


def private_sql(database: str, owner: str) -> str:
    """Before PostgreSQL 15, and after an upgrade from there, every role may create objects in the schema public."""
    return """BEGIN;
        GRANT CONNECT, TEMPORARY ON DATABASE {database} TO {owner};
        REVOKE CONNECT, TEMPORARY ON DATABASE {database} FROM PUBLIC;
        SELECT 'GRANT CREATE ON SCHEMA public TO ' || {owner_text}, 'REVOKE CREATE ON SCHEMA public FROM PUBLIC' FROM pg_namespace
            WHERE nspname = 'public' AND has_schema_privilege('public', oid, 'CREATE') \\gexec
        COMMIT;""".format(database=sql_name(database), owner=sql_name(owner), owner_text=sql_string(sql_name(owner)))


def lacks_privilege_sql(level: str, group: str) -> str:
    """A condition on a row of `objects`."""
    return "NOT CASE kind %s END" % " ".join(
        "WHEN '%s' THEN %s" % (kind, " AND ".join("has_%s_privilege(%s, oid, '%s')" % (kind.lower(), sql_string(group), privilege) for privilege in LEVELS[level][kind]))
        for kind in ("SCHEMA", "TABLE", "SEQUENCE"))
