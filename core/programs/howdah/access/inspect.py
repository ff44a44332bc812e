"""Reports the sessions of a server and, on the leader, where its privileges differ from the record. It changes nothing."""

import collections
import contextlib
from typing import Any, Dict, List, Tuple

from howdah.access.catalog import Catalog, Items, query_json
from howdah.access.privileges import LEVELS, OBJECTS_SQL, lacks_privilege_sql
from howdah.access.roles import changed_by_hand
from howdah.access.twins import unequal_twins
from howdah.compare.access import gains_text, read_access
from howdah.compare.catalog import Roles
from howdah.compare.levels import Levels, attributes_of
from howdah.process import Stop
from howdah.server.connection import Database, Server
from howdah.server.sql import sql_string

Finding = Dict[str, Any]

LIMITS = "SET statement_timeout = '20s'; SET default_transaction_read_only = on;\n"

# A connection with a certificate and a password comes from a pooler, which reports its own clients.
SESSIONS_SQL = """SELECT coalesce(jsonb_agg(one), '[]') FROM (SELECT usename AS login, host(client_addr) AS address, application_name AS application, count(*)
    FROM pg_stat_activity LEFT JOIN pg_stat_ssl USING (pid)
    WHERE backend_type IN ('client backend', 'walsender') AND coalesce(client_dn, '') NOT LIKE '%CN=pooler@%' GROUP BY 1, 2, 3) AS one"""

LOGINS_SQL = """SELECT jsonb_object_agg(rolname, jsonb_build_object('login', rolcanlogin AND coalesce(rolvaliduntil > now(), true) AND rolconnlimit <> 0,
    'pooled', NOT rolsuper AND NOT rolreplication,
    'attributes', array(SELECT name FROM (VALUES ('SUPERUSER', rolsuper), ('CREATEROLE', rolcreaterole), ('CREATEDB', rolcreatedb),
        ('REPLICATION', rolreplication), ('BYPASSRLS', rolbypassrls)) AS attribute (name, is_set) WHERE is_set),
    'groups', (WITH RECURSIVE above AS (SELECT role.oid AS id UNION SELECT roleid FROM pg_auth_members JOIN above ON member = id)
        SELECT jsonb_agg(pg_get_userbyid(id)) FROM above),
    'databases', (SELECT coalesce(jsonb_agg(datname), '[]') FROM pg_database WHERE datallowconn AND %s::jsonb ? datname AND has_database_privilege(role.oid, oid, 'CONNECT'))))
    FROM pg_roles AS role WHERE rolname !~ '^pg_'"""

OWNERS_SQL = "SELECT coalesce(jsonb_object_agg(datname, pg_get_userbyid(datdba)), '{}') FROM pg_database WHERE datallowconn AND NOT datistemplate"
SIZES_SQL = "SELECT coalesce(jsonb_object_agg(datname, pg_database_size(oid)), '{}') FROM pg_database WHERE datallowconn AND NOT datistemplate"


def finding(kind: str, subject: str, names: List[str]) -> List[Finding]:
    return [{"kind": kind, "subject": subject, "count": len(names), "examples": names[:5]}] if names else []


def role_findings(catalog: Catalog) -> List[Finding]:
    found = []
    for name, entry in catalog.record["roles"].items():
        actual = catalog.roles[name]["items"]
        found += finding("role-changed", name, changed_by_hand(entry["items"], actual))
        found += finding("other-membership", name, [key[7:] for key in sorted(actual) if key.startswith("member:") and key not in entry["items"]])
    return found


def database_findings(socket: str, catalog: Catalog, name: str, items: Items) -> List[Finding]:
    found = finding("database-public", name, ["PUBLIC"] if "private" in items and catalog.databases[name]["public"] else [])
    used = {key for entry in catalog.record["roles"].values() for key in entry["items"]}
    levels = [level for level in LEVELS if level in items and "member:" + items["group:" + level] in used and items["group:" + level] in catalog.roles]
    queries = {"public-read": "SELECT name FROM objects WHERE CASE kind WHEN 'TABLE' THEN has_any_column_privilege('public', oid, 'SELECT') END"}
    queries.update(level_queries(items, levels) if levels else {})
    answer = query_json(socket, LIMITS + OBJECTS_SQL + "SELECT jsonb_build_object(%s)" % ", ".join("'%s', array(%s)" % pair for pair in queries.items()), name)
    return found + [one for kind in queries for one in finding(kind, name, sorted(answer[kind]))]


def level_queries(items: Items, levels: List[str]) -> Dict[str, str]:
    group, owner = items["group:" + levels[0]], items[levels[0]]
    return {
        "missing-privileges": "SELECT name FROM objects WHERE " + " OR ".join(lacks_privilege_sql(level, items["group:" + level]) for level in levels),
        "other-owner": "SELECT DISTINCT pg_get_userbyid(owner) FROM objects WHERE kind = 'TABLE' AND pg_get_userbyid(owner) <> " + sql_string(owner),
        "public-write": """SELECT name FROM objects WHERE CASE kind WHEN 'SCHEMA' THEN has_schema_privilege('public', oid, 'CREATE')
            WHEN 'TABLE' THEN has_table_privilege('public', oid, 'INSERT, UPDATE, DELETE, TRUNCATE') END""",
        "security-definer": """SELECT oid::regprocedure::text FROM pg_proc WHERE prosecdef AND prorettype <> 'trigger'::regtype AND pronamespace IN (SELECT oid FROM schemas)
            AND ('pg_proc'::regclass::oid, oid) NOT IN (SELECT * FROM of_extension) AND has_function_privilege(%s, oid, 'EXECUTE')""" % sql_string(group),
    }


def excess_findings(server: Server, catalog: Catalog) -> List[Finding]:
    """The effective access of each user's logins in every database, less its level there."""
    roles, recorded = Roles(server), catalog.record["roles"]
    users = {login: recorded.get(entry["items"].get("second-login"), entry)["items"] for login, entry in recorded.items()
             if roles.has(login, "login") and entry["items"].get("login") != "off"}
    found = [one for login, items in users.items() if "owner" not in items for one in finding("role-attributes", login, attributes_of(roles, login))]
    users = {login: items for login, items in users.items() if "SUPERUSER" not in attributes_of(roles, login)}
    excess: Dict[Tuple[str, str], List[str]] = collections.defaultdict(list)
    for name in sorted(catalog.databases) if users else []:
        try:
            levels = Levels(read_access(Database(server, name), roles))
        except Stop as stop:
            found += finding("unreadable", name, [stop.args[1]])
            continue
        for login, items in users.items():
            is_owner = "owner" in items and levels.access.has(login, levels.access.objects.by_name["DATABASE"], "o")
            level = "owner" if is_owner else items.get("access:" + name, "")
            excess["excess-access", login] += ["%s: %s" % (name, text) for text in gains_text(levels.excess(login, level))]
            excess["hidden-rows", login] += ["%s: %s" % (name, text) for text in (levels.bypasses(login) if level in LEVELS else [])]
    return found + [one for (kind, login), details in sorted(excess.items()) for one in finding(kind, login, details)]


def inspect_access(socket: str, databases: str) -> Dict[str, Any]:
    """`databases`: a JSON array of those for which the logins are reported."""
    report = {"sessions": query_json(socket, LIMITS + SESSIONS_SQL)}
    catalog = Catalog(socket)
    if catalog.in_recovery:
        return report
    findings = role_findings(catalog)
    for name, entry in catalog.record["databases"].items():
        try:
            findings += database_findings(socket, catalog, name, entry["items"])
        except SystemExit as failure:
            findings += finding("unreadable", name, [str(failure)])
    findings += excess_findings(Server("cluster", "").connect_locally(socket, statement_timeout="20s"), catalog)
    findings += [one for login, names in unequal_twins(socket, catalog).items() for one in finding("unequal-logins", login, names)]
    logins = query_json(socket, LIMITS + LOGINS_SQL % sql_string(databases))
    for name in set(logins).intersection(catalog.roles):
        logins[name]["login"] &= catalog.roles[name]["items"]["login"] == "on"
    with contextlib.suppress(SystemExit):  # millions of files take too long, and the rest of the report is still of use
        report["sizes"] = query_json(socket, LIMITS + "SET statement_timeout = '3s';\n" + SIZES_SQL)
    return dict(report, findings=findings, databases=query_json(socket, LIMITS + OWNERS_SQL), logins=logins)
