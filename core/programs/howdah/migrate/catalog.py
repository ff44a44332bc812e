"""What a server has. The queries run on PostgreSQL 11 and later, so newer columns are read through JSON."""

import json
from typing import Dict, Iterable, List

from howdah.compare.data import NOT_OF_EXTENSION, USER_SCHEMA, relations_of
from howdah.server.connection import Database, Row, Server
from howdah.server.sql import sql_string

DATABASES_SQL = """SELECT datname AS name, d.oid::bigint, pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding,
    datcollate AS collate, datctype AS ctype, datconnlimit AS limit, datallowconn AND NOT datistemplate AND datconnlimit <> -2 AS usable,
    coalesce(more ->> 'datlocprovider', 'c') AS provider, coalesce(more ->> 'datlocale', more ->> 'daticulocale') AS locale,
    more ->> 'daticurules' AS rules, shobj_description(d.oid, 'pg_database') AS comment,
    pg_has_role(datdba, 'USAGE') AS owned, has_database_privilege(d.oid, 'CREATE') AS can_create,
    (SELECT coalesce(json_agg(json_build_object('role', CASE WHEN grantee <> 0 THEN pg_get_userbyid(grantee) END, 'privilege', privilege_type,
        'grantable', is_grantable)), '[]') FROM aclexplode(coalesce(datacl, acldefault('d', datdba)))) AS grants,
    (SELECT coalesce(json_agg(json_build_object('role', CASE WHEN setrole <> 0 THEN pg_get_userbyid(setrole) END, 'entry', entry)), '[]')
        FROM pg_db_role_setting, unnest(setconfig) AS entry WHERE setdatabase = d.oid) AS settings
FROM pg_database d, to_jsonb(d) AS more"""

USER_OBJECTS_SQL = """SELECT c.oid::regclass::text FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'm', 'v', 'f', 'S') AND {0} AND {1}
UNION ALL SELECT p.oid::regproc::text FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace WHERE {0} AND {2}
UNION ALL SELECT t.oid::regtype::text FROM pg_type t JOIN pg_namespace n ON n.oid = typnamespace
    WHERE (typtype IN ('d', 'e', 'r') OR typrelid IN (SELECT oid FROM pg_class WHERE relkind = 'c')) AND {0} AND {3}
UNION ALL SELECT 'server ' || srvname FROM pg_foreign_server
UNION ALL SELECT 'large object ' || oid FROM pg_largeobject_metadata LIMIT 3""".format(
    USER_SCHEMA + " AND nspname <> 'howdah_pooler'", *(NOT_OF_EXTENSION % pair for pair in [("pg_class", "c.oid"), ("pg_proc", "p.oid"), ("pg_type", "t.oid")]))


def is_among(column: str, names: Iterable[str]) -> str:
    return "%s::jsonb ? %s::text" % (sql_string(json.dumps(list(names), ensure_ascii=False)), column)


def databases_of(server: Server) -> Dict[str, Row]:
    return {row["name"]: row for row in server.rows(DATABASES_SQL)}


def user_objects(server: Server, database: str) -> List[str]:
    """A few of them, or the tables of extensions that have rows of the user. TimescaleDB fills its own, but a hypertable is found anyway."""
    return server.column(USER_OBJECTS_SQL, database) or [
        row["shown"] for row in relations_of(Database(server, database)) if row["kind"] == "r" and row["dumped"] and row["readable"]
        and not row["schema"].startswith("_timescaledb") and server.value("EXISTS (SELECT FROM %s %s)" % (row["name"], row["condition"] or ""), database)]


def extensions_of(server: Server, database: str) -> Dict[str, Row]:
    return {row["name"]: row for row in server.rows(
        "SELECT extname AS name, extversion AS version, extnamespace::regnamespace::text AS schema FROM pg_extension", database)}


def size_of(server: Server, databases: Iterable[str]) -> int:
    return int(server.value("coalesce(sum(pg_database_size(oid)), 0) FROM pg_database WHERE " + is_among("datname", databases)))


def missing_tablespaces(source: Server, target: Server) -> List[str]:
    return sorted(set(source.column("SELECT spcname FROM pg_tablespace")) - set(target.column("SELECT spcname FROM pg_tablespace")))


def is_replicable(server: Server, database: str, table: Row) -> bool:
    """Publishing a table without a replica identity would make its UPDATE and DELETE fail on the source. Without a key, every column must
    have an equality operator."""
    return bool(table["logged"] and not table["forces_policies"] and (table["has_key"] or (
        table["full_identity"] and server.attempt("SELECT DISTINCT * FROM ONLY %s LIMIT 0" % table["name"], database).returncode == 0)))
