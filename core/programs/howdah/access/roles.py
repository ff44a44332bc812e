"""The statements that change one role from what the record has to what is wanted."""

from typing import Any, Dict, List, Optional

from howdah.access.catalog import Items
from howdah.server.sql import sql_name, sql_string

# PostgreSQL would read one literal as a single name.
LIST_SETTINGS = ("search_path", "temp_tablespaces", "session_preload_libraries", "local_preload_libraries")


def is_in_catalog(key: str) -> bool:
    """The other items only describe the user, for Howdah's review."""
    return key.split(":")[0] in ("login", "limit", "member", "set", "role")


def list_of(value: str) -> List[str]:
    return [part.strip().strip('"') for part in value.split(",")]


def is_same(key: str, one: Optional[str], other: Optional[str]) -> bool:
    return one == other or (key[4:] in LIST_SETTINGS and one is not None and other is not None and list_of(one) == list_of(other))


def item_sql(role: str, key: str, value: Optional[str], is_owner: bool = False) -> str:
    """None removes the item. An owner loses only its password, because the jobs of TimescaleDB and pg_cron require LOGIN."""
    kind, _, subject = key.partition(":")
    alter = "ALTER ROLE " + sql_name(role)
    if kind == "login":
        return alter + (" LOGIN" if value == "on" else " PASSWORD NULL" if is_owner else " NOLOGIN PASSWORD NULL")
    if kind == "limit":
        return "%s CONNECTION LIMIT %d" % (alter, int(value or -1))
    if kind == "member":
        return ("GRANT %s TO %s" if value else "REVOKE %s FROM %s") % (sql_name(subject), sql_name(role))
    return setting_sql(role, subject, "role", value) if kind == "role" else setting_sql(role, "", subject, value)


def setting_sql(role: str, database: str, name: str, value: Optional[str]) -> str:
    """For a role, a database or both. None resets it."""
    subject = "ROLE " + sql_name(role) + (" IN DATABASE " + sql_name(database) if database else "") if role else "DATABASE " + sql_name(database)
    if value is None:
        return "ALTER %s RESET %s" % (subject, sql_name(*name.split(".")))
    return "ALTER %s SET %s = %s" % (subject, sql_name(*name.split(".")), ", ".join(map(sql_string, list_of(value) if name in LIST_SETTINGS else [value])))


def items_after(applied: Items, wanted: Items) -> Items:
    """A login that Howdah has managed stays in the record. A database's owner is only a user for the sake of its second login."""
    if "owner" in applied and not wanted:
        return {"login": "on", "owner": "on"}
    return dict({"login": "off"}, **wanted) if "login" in applied else wanted


def change_role(role: str, entry: Dict[str, Any], actual: Items, wanted: Items) -> List[str]:
    """Updates the entry of the record. An item that is no longer wanted returns to its previous value, unless somebody has changed it since."""
    applied, previous = entry["items"], entry["previous"]
    wanted = items_after(applied, wanted)
    statements = []
    for key in sorted(set(applied) | set(wanted)):
        if applied.get(key) == wanted.get(key) or not is_in_catalog(key):
            continue
        if key in wanted:
            if key not in applied and key in actual and key != "login":
                previous[key] = actual[key]
            statements.append(item_sql(role, key, wanted[key], "owner" in wanted))
            continue
        before = previous.pop(key, None)
        if is_same(key, actual.get(key), applied[key]):
            statements.append(item_sql(role, key, before))
    entry["items"] = wanted
    return statements


def changed_by_hand(applied: Items, actual: Items) -> List[str]:
    return sorted(key for key, value in applied.items() if is_in_catalog(key) and not is_same(key, actual.get(key), value))
