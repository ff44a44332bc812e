"""Applies the difference between the record and the wanted state. What is in both is left alone, even if a DBA has changed it since."""

import json
import os
import sys
from typing import Any, Dict, List, Optional, Tuple

from howdah.access.catalog import Catalog, Items, State, execute
from howdah.access.privileges import LEVELS, levels_sql, private_sql
from howdah.access.roles import change_role, changed_by_hand, item_sql
from howdah.access.twins import inheritance_sql
from howdah.server.member import patroni_file
from howdah.server.sql import sql_name, sql_string


def deployed_state(path: str = "") -> Optional[State]:
    """The file that each deployment writes on every member. None if the cluster has never had users."""
    path = path or "/etc/howdah/%s/access.json" % patroni_file()["scope"]
    if not os.path.exists(path):
        return None
    with open(path, encoding="utf-8") as file:
        return dict(json.load(file))


def create_roles(socket: str, wanted: State) -> None:
    """Without privileges or a login. They are recorded at once, so that a later run knows whose they are."""
    catalog = Catalog(socket)
    groups = {value for items in wanted["databases"].values() for key, value in items.items() if key.startswith("group:")} - set(catalog.record["groups"])
    for group in groups & set(catalog.roles):
        members = {name for name, role in catalog.roles.items() if "member:" + group in role["items"]}
        if catalog.roles[group]["items"]["login"] == "on" or members - set(wanted["roles"]):
            sys.exit("role %s exists, and can log in or has other members; rename it" % group)
    users = [name for name, items in wanted["roles"].items() if name not in catalog.roles and "adopt" not in items]
    missing = sorted(set(catalog.record["groups"]).union(groups, users) - set(catalog.roles))
    if not missing and not groups:
        return
    catalog.record["groups"] = sorted(groups.union(catalog.record["groups"]))
    execute(socket, "BEGIN;\n" + "".join("CREATE ROLE %s;\n" % sql_name(name) for name in missing) + """CREATE SCHEMA IF NOT EXISTS howdah_access;
        SELECT format('COMMENT ON SCHEMA howdah_access IS %%L', jsonb_set(record, '{roles}', (record -> 'roles') || coalesce((
            SELECT jsonb_object_agg(rolname, jsonb_build_object('oid', oid::bigint, 'items', '{"login": "off"}'::jsonb, 'previous', '{}'::jsonb))
            FROM pg_roles WHERE %s::jsonb ? rolname), '{}'))) FROM (VALUES (%s::jsonb)) AS stored(record) \\gexec
        COMMIT;""" % (sql_string(json.dumps(users)), sql_string(json.dumps(catalog.record))))


def change_database(socket: str, name: str, applied: Items, wanted: Items) -> None:
    statements = levels_sql(name, applied, wanted)
    if "private" in wanted and applied.get("private") != wanted["private"]:
        statements += private_sql(name, wanted["private"])
    if statements:
        execute(socket, statements, name)


def recording_sql(socket: str, databases: Dict[str, Tuple[Dict[str, Any], Items]]) -> str:
    """Records databases that are about to get these names, each with its row and the items that it has already."""
    catalog = Catalog(socket)
    for name, (row, items) in databases.items():
        previous = catalog.record["databases"].pop(name, {})
        catalog.record["databases"][name] = {"oid": row["oid"], "items": items, **({"was_public": previous.get("was_public", False)} if "private" in items else {})}
        for entry in catalog.record["roles"].values():
            entry["items"].pop("role:" + name, None)
    return catalog.save_sql() if any(items for _, items in databases.values()) else ""


def change_databases(socket: str, catalog: Catalog, wanted: State) -> List[str]:
    statements = []
    for name, items in wanted["databases"].items():
        # A restore may reach a time before the database or its owner was created.
        if name not in catalog.databases or any(items[key] not in catalog.roles for key in ("private", *LEVELS) if key in items):
            continue
        entry = catalog.record["databases"].setdefault(name, {"oid": catalog.databases[name]["oid"], "items": {}})
        change_database(socket, name, entry["items"], items)
        if "private" in items and "private" not in entry["items"]:
            entry["was_public"] = entry.get("was_public", False) or catalog.databases[name]["public"]
        if "private" not in items and entry["items"].pop("private", None) and entry.pop("was_public"):
            statements.append("GRANT CONNECT, TEMPORARY ON DATABASE %s TO PUBLIC" % sql_name(name))
        entry["items"].update(items)
    return statements


def can_apply(catalog: Catalog, key: str, value: str) -> bool:
    """No user becomes a member of a superuser."""
    kind, _, subject = key.partition(":")
    role = subject if kind == "member" else value if kind == "role" or key == "set:role" else None
    return (role is None or not catalog.roles.get(role, {"superuser": True})["superuser"]) and (kind != "role" or subject in catalog.record["databases"])


def takes_password(stored: Optional[str], verifier: str) -> bool:
    """A password with another salt was set by its user."""
    return not stored or stored.split("$")[1:2] == verifier.split("$")[1:2]


def apply_access(socket: str, wanted: State, passwords: Dict[str, str]) -> None:
    """All changes to roles are one transaction, after the groups have their privileges."""
    create_roles(socket, wanted)
    catalog = Catalog(socket)
    statements = change_databases(socket, catalog, wanted)
    inheritance = inheritance_sql(socket, catalog, wanted)
    recorded = catalog.record["roles"]
    for name in sorted((set(wanted["roles"]) | set(recorded)) & set(catalog.roles)):
        role = catalog.roles[name]
        entry = recorded.setdefault(name, {"oid": role["oid"], "items": {}, "previous": {}})
        was_enabled = entry["items"].get("login") == "on"
        items = {key: value for key, value in wanted["roles"].get(name, {}).items() if can_apply(catalog, key, value)}
        statements += change_role(name, entry, role["items"], items)
        if name in passwords and (not was_enabled or takes_password(role["password"], passwords[name])):
            statements.append("ALTER ROLE %s PASSWORD %s" % (sql_name(name), sql_string(passwords[name])))
        if not entry["items"]:
            del recorded[name]
    statements += inheritance
    if statements or (catalog.record != catalog.stored and (recorded or any(entry["items"] for entry in catalog.record["databases"].values()) or catalog.stored["roles"])):
        execute(socket, "BEGIN;\n%s%sCOMMIT;\n" % ("".join(statement + ";\n" for statement in statements), catalog.save_sql()))


def apply_deployed_users(socket: str, skipped_databases: List[str]) -> List[str]:
    """Older data may predate the addition or removal of a user. Returns the logins that Howdah has enabled."""
    state = deployed_state()
    if state is None:
        return []
    state["databases"] = {name: items for name, items in state["databases"].items() if name not in skipped_databases}
    apply_access(socket, state, {})
    return [name for name, items in state["roles"].items() if items.get("login") == "on"]


def repair_access(socket: str, name: str) -> None:
    """Sets everything that the record has for the role or the database with this name."""
    catalog = Catalog(socket)
    if name in catalog.record["databases"]:
        change_database(socket, name, {}, catalog.record["databases"][name]["items"])
    if name in catalog.record["roles"]:
        items = catalog.record["roles"][name]["items"]
        keys = changed_by_hand(items, catalog.roles[name]["items"])
        execute(socket, "BEGIN;\n%sCOMMIT;\n" % "".join(item_sql(name, key, items[key], "owner" in items) + ";\n" for key in keys if can_apply(catalog, key, items[key])))
