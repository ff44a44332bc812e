"""Reads the roles and databases of a server, and Howdah's record of them.

A role or database is described by items, which core/plan/recipes/users/access_state.h lists. The record is the comment of a schema in the database
postgres: only a superuser can write it, and it changes in the same transaction as the roles, so every restore and upgrade keeps both in step.
"""

import json
import sys
import time
from typing import Any, Dict

from howdah.process import values_of
from howdah.server.member import psql
from howdah.server.sql import sql_string, tool_error

Items = Dict[str, str]
State = Dict[str, Dict[str, Items]]  # "roles" and "databases", each by name

CATALOG_SQL = """SELECT jsonb_build_object(
    'record', obj_description(to_regnamespace('howdah_access'), 'pg_namespace'),
    'in_recovery', pg_is_in_recovery(),
    'roles', (SELECT jsonb_object_agg(rolname, jsonb_build_object('oid', role.oid::bigint, 'superuser', rolsuper, 'password', rolpassword,
        'items', jsonb_build_object('login', CASE WHEN rolcanlogin THEN 'on' ELSE 'off' END, 'limit', rolconnlimit::text)
            || coalesce((SELECT jsonb_object_agg('member:' || pg_get_userbyid(roleid), 'on') FROM pg_auth_members WHERE member = role.oid), '{}')
            || coalesce((SELECT jsonb_object_agg(CASE WHEN datname IS NULL THEN 'set:' || lower(split_part(entry, '=', 1)) ELSE 'role:' || datname END,
                    substr(entry, strpos(entry, '=') + 1))
                FROM pg_db_role_setting LEFT JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS entry
                WHERE setrole = role.oid AND (datname IS NULL OR entry LIKE 'role=%')), '{}'))) FROM pg_authid AS role),
    'databases', (SELECT jsonb_object_agg(datname, jsonb_build_object('oid', oid::bigint, 'public', has_database_privilege('public', oid, 'CONNECT')))
        FROM pg_database WHERE datallowconn AND datconnlimit <> -2))"""


def execute(socket: str, statements: str, database: str = "postgres") -> str:
    """The statements must be repeatable: a concurrent change of the same catalog row fails one of the two."""
    for _ in range(5):
        result = psql(socket, "SET lock_timeout = '20s'; SET synchronous_commit = local; SET client_min_messages = error;\n" + statements, database)
        if result.returncode == 0:
            return result.stdout
        if not any(cause in result.stderr for cause in ("tuple concurrently", "deadlock detected")):
            break
        time.sleep(0.5)
    sys.exit("database %s: %s" % (database, tool_error(result.stderr)))


def query_json(socket: str, query: str, database: str = "postgres") -> Any:
    return json.loads(values_of(execute(socket, query, database))[0])


class Catalog:
    def __init__(self, socket: str) -> None:
        found = query_json(socket, CATALOG_SQL)
        self.in_recovery: bool = found["in_recovery"]
        self.roles: Dict[str, Dict[str, Any]] = found["roles"]
        self.databases: Dict[str, Dict[str, Any]] = found["databases"]
        self.stored: Dict[str, Any] = json.loads(found["record"] or '{"format": 1, "roles": {}, "databases": {}, "groups": []}')
        if self.stored["format"] != 1:
            sys.exit("the record of users was written by a later release of Howdah")
        # What was dropped and created again is another object.
        self.record: Dict[str, Any] = json.loads(json.dumps(self.stored))
        for kind in ("roles", "databases"):
            self.record[kind] = {name: entry for name, entry in self.record[kind].items() if found[kind].get(name, {}).get("oid") == entry["oid"]}
        # A rotated owner keeps LOGIN, also after its database has left the project.
        rotated = {entry["items"].get("second-login") for entry in self.record["roles"].values()}
        for name, entry in self.record["roles"].items():
            if ("owner" in entry["items"] or name in rotated) and entry["items"].get("login") == "off" and not self.roles[name]["password"]:
                self.roles[name]["items"]["login"] = "off"
            entry["items"] = {key: value for key, value in entry["items"].items() if not key.startswith("role:") or key[5:] in self.record["databases"]}

    def save_sql(self) -> str:
        return "CREATE SCHEMA IF NOT EXISTS howdah_access;\nCOMMENT ON SCHEMA howdah_access IS %s;\n" % sql_string(json.dumps(self.record, sort_keys=True))
