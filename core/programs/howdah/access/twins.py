"""Keeps a user's two logins equivalent. The second acts as the first, but PostgreSQL takes some properties from the role that logs in."""

from typing import Any, Dict, List, Tuple

from howdah.access.catalog import Catalog, State, query_json
from howdah.access.roles import setting_sql
from howdah.server.sql import sql_name, sql_string

Properties = Dict[Tuple[str, str], str]  # by database and name. The names of attributes are in capitals

PROPERTIES_SQL = """SELECT jsonb_object_agg(rolname, jsonb_build_array(jsonb_build_array('', 'CONNECTION LIMIT', rolconnlimit::text),
    jsonb_build_array('', 'VALID UNTIL', coalesce(to_jsonb(rolvaliduntil), '"infinity"')),
    jsonb_build_array('', 'REPLICATION', CASE WHEN rolreplication THEN '' ELSE 'NO' END)) || coalesce((
    SELECT jsonb_agg(jsonb_build_array(coalesce(datname, ''), lower(split_part(entry, '=', 1)), substr(entry, strpos(entry, '=') + 1)))
    FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) AS entry WHERE setrole = r.oid), '[]')) FROM pg_roles r"""


def twins_in(roles: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """The user of each second login."""
    return {name: items["second-login"] for name, items in roles.items() if "second-login" in items}


def recorded_items(catalog: Catalog) -> Dict[str, Dict[str, str]]:
    return {name: entry["items"] for name, entry in catalog.record["roles"].items()}


def properties_of(found: Dict[str, Any], login: str, user: str) -> Properties:
    """Unless the user assumes another role, both act as the user."""
    return {("", "role"): user, **{(database, name): value for database, name, value in found[login]}}


def differing(one: Properties, other: Properties) -> List[Tuple[str, str]]:
    return sorted(key for key in {*one, *other} if one.get(key) != other.get(key))


def property_sql(login: str, key: Tuple[str, str], properties: Properties) -> str:
    (database, name), value = key, properties.get(key)
    if name.islower():
        return setting_sql(login, database, name, None if (key, value) == (("", "role"), login) else value)
    text = {"REPLICATION": "%sREPLICATION" % value, "VALID UNTIL": "VALID UNTIL " + sql_string(value or "")}.get(name, "%s %s" % (name, value))
    return "ALTER ROLE %s %s" % (sql_name(login), text)


def key_of(item: str) -> Tuple[str, str]:
    kind, _, subject = item.partition(":")
    return {"set": ("", subject), "role": (subject, "role"), "limit": ("", "CONNECTION LIMIT")}.get(kind, ("", ""))


def inheritance_sql(socket: str, catalog: Catalog, wanted: State) -> List[str]:
    """Copies the settings and attributes of the current login to the one that a rotation enables. Run these statements after those of change_role()."""
    recorded, statements = recorded_items(catalog), []
    pairs = {**twins_in(recorded), **twins_in(wanted["roles"])}
    found = query_json(socket, PROPERTIES_SQL) if pairs else {}
    for second, user in pairs.items():
        for new, old in [(second, user), (user, second)]:
            items, before = wanted["roles"].get(new, {}), recorded.get(old, {})
            if items.get("login") == "on" and recorded.get(new, {}).get("login") == "off" and old in found and (old == user or "second-login" in before):
                changed = {key_of(item) for item in {*items, *before} if items.get(item) != before.get(item) and item != "set:role"}
                used = properties_of(found, old, user)
                keys = {*used, *properties_of(found, new, user), *(key_of(item) for item in items if item.startswith("set:"))} - changed
                statements += [property_sql(new, key, used) for key in sorted(keys)]
    return statements


def unequal_twins(socket: str, catalog: Catalog) -> Dict[str, List[str]]:
    """What has been set for only one of the logins since, by the second login."""
    pairs = {second: user for second, user in twins_in(recorded_items(catalog)).items() if user in catalog.roles}
    found = query_json(socket, PROPERTIES_SQL) if pairs else {}
    return {second: [" IN DATABASE ".join(filter(None, [name, database]))
                     for database, name in differing(properties_of(found, second, user), properties_of(found, user, user))] for second, user in pairs.items()}
