"""Computes the settings of a login that change the meaning of data or queries."""

import json
import re
from typing import Dict, List, Optional, Tuple

from howdah.server.connection import Database, Server
from howdah.server.sql import sql_string

Values = Dict[str, str]
Effective = Dict[str, Optional[str]]  # None stands for a default that could not be read

# How a function or a materialized view computes its values.
COMPUTING = (
    "timezone timezone_abbreviations datestyle intervalstyle default_text_search_config lc_numeric lc_time".split()
)
OF_SERVER = (
    COMPUTING
    + (
        "search_path lc_monetary standard_conforming_strings backslash_quote array_nulls transform_null_equals bytea_output "
        "xmloption xmlbinary row_security default_transaction_isolation lo_compat_privileges gin_fuzzy_search_limit"
    ).split()
)
# These count only where a role or a database sets them, as do all that have a dot.
OF_ROLES = ("role", "session_replication_role", "default_transaction_read_only", "extra_float_digits")

ENTRIES_SQL = """SELECT coalesce(datname, '') AS database, coalesce(rolname, '') AS role, setconfig AS entries
FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase LEFT JOIN pg_roles r ON r.oid = setrole"""

# pg_settings does not list the custom settings of postgresql.conf. 2077 and 3294 are current_setting().
CUSTOM_SQL = r"""SELECT DISTINCT lower(found[1]) FROM (
    SELECT prosrc FROM pg_proc p WHERE oid >= 16384 AND NOT EXISTS (
        SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e')
    UNION ALL SELECT concat(pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)) FROM pg_policy
    UNION ALL SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adbin::text ~ ':funcid (2077|3294) '
    UNION ALL SELECT pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class >= 16384
        AND ev_action::text ~ ':funcid (2077|3294) ' AND NOT EXISTS (
        SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = ev_class AND deptype = 'e')
) AS code(text), regexp_matches(text, 'current_setting\s*\(\s*''(\w+\.[\w.]+)''', 'gi') AS found"""


def entries_of(entries: List[str]) -> Values:
    return {entry.partition("=")[0].lower(): entry.partition("=")[2] for entry in entries}


def is_same(name: str, one: Optional[str], other: Optional[str]) -> bool:
    def plain(value: str) -> str:
        if name == "timezone":
            return re.sub(r"^(etc/)?(utc|uct|gmt|zulu|universal)0?$", "utc", value.lower())
        if name.startswith("lc_"):
            return re.sub(r"^(c|posix)(\.utf8)?$", "c", value.lower().replace("-", ""))
        if name == "search_path":
            return re.sub(r'[" ]', "", value)
        return value if "." in name else re.sub(r"^pg_catalog\.| ", "", value.lower())

    return one is other if one is None or other is None else plain(one) == plain(other)


class Settings:
    """Of one server. `probe` is the database in which its defaults are read."""

    def __init__(self, server: Server, probe: str, custom: List[str]) -> None:
        self.entries: Dict[Tuple[str, str], Values] = {
            (row["database"], row["role"]): entries_of(row["entries"] or []) for row in server.rows(ENTRIES_SQL)
        }
        self.defaults: Effective = dict.fromkeys(OF_SERVER + custom)
        for names in (OF_SERVER, custom):  # a custom one may belong to an extension that hides it
            values = "".join(", pg_catalog.current_setting(%s, true)" % sql_string(name) for name in names)
            query = "SELECT pg_catalog.to_json(ARRAY[session_user::pg_catalog.text%s])" % values
            result = server.with_defaults().attempt(query, probe)
            if result.returncode == 0:
                user, *found = json.loads(result.stdout)
                masked = self.configured(probe, user)
                self.defaults.update((name, value or "") for name, value in zip(names, found) if name not in masked)

    def configured(self, database: str, role: str) -> Values:
        keys = [("", ""), (database, ""), ("", role), (database, role)]
        return {name: value for key in keys for name, value in self.entries.get(key, {}).items()}

    def effective(self, database: str, role: str) -> Effective:
        configured = self.configured(database, role).items()
        counted = {name: value for name, value in configured if name in (*OF_SERVER, *OF_ROLES) or "." in name}
        counted.pop("timescaledb.restoring", None)
        return dict(self.defaults, **counted)


def custom_settings(database: Database) -> List[str]:
    """Those that its functions, policies, defaults and views read."""
    return sorted(database.server.column(CUSTOM_SQL, database.name))


def setting_changes(before: Effective, after: Effective) -> Dict[str, Optional[str]]:
    """A description of each difference, or None if a side is unknown. The value of a custom setting can be a secret."""
    changes: Dict[str, Optional[str]] = {}
    for name in sorted({*before, *after}):
        old, new = before.get(name, ""), after.get(name, "")
        if old is None or new is None:
            changes[name] = None
        elif not is_same(name, old, new):
            changes[name] = name if "." in name else "%s: %s -> %s" % (name, old or "DEFAULT", new or "DEFAULT")
    return changes
