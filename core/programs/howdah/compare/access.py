"""Computes what a login can do with an object: as itself or after SET ROLE, through views, and under row security."""

import collections
from typing import Dict, FrozenSet, Iterable, Iterator, List, NamedTuple, Optional, Set, Tuple

from howdah.compare.catalog import OBJECTS_SQL, PUBLIC, Acl, Objects, Roles, Securable
from howdah.server.connection import Database

PRIVILEGES = dict(
    zip(
        "cTCUXrawdDxto",
        "CONNECT TEMPORARY CREATE USAGE EXECUTE SELECT INSERT UPDATE DELETE TRUNCATE REFERENCES TRIGGER OWNER".split(),
    )
)
# What the predefined roles have on every object of a kind.
ON_ALL = {
    "pg_read_all_data": dict(SCHEMA="U", TABLE="r", SEQUENCE="r"),
    "pg_write_all_data": dict(SCHEMA="U", TABLE="awd", SEQUENCE="w"),
}
DEEPEST_VIEW = 50  # views can form a cycle


class Rows(NamedTuple):
    """Those of a table that one permissive policy admits, less those that the restrictive ones reject."""

    table: str  # "" = the object itself
    policy: str  # "*" = all rows; "" = none, but the statement is allowed
    restrictions: FrozenSet[str] = frozenset()


Right = Tuple[str, str, Rows]  # a privilege's letter, and a column or ""
Gains = Dict[str, Set[str]]  # the letters of privileges, by the name of their object
ALL_ROWS, NO_ROWS = Rows("", "*"), Rows("", "")


def covers(wide: Right, narrow: Right) -> bool:
    (letter, column, rows), (other_letter, other_column, other) = wide, narrow
    has_rows = rows.table == other.table and rows.policy in ("*", other.policy)
    return (
        letter == other_letter and column in ("", other_column) and has_rows and rows.restrictions <= other.restrictions
    )


class Access:
    """In one database."""

    def __init__(self, roles: Roles, objects: Objects) -> None:
        self.roles, self.objects = roles, objects
        self.held_by: Dict[str, Set[str]] = {}
        self.assumed_by: Dict[str, Set[str]] = {}
        self.through_views: Dict[Tuple[str, str, Securable], Optional[Set[Rows]]] = {}

    def held(self, role: str) -> Set[str]:
        """The grantees whose privileges the role has."""
        if role not in self.held_by:
            held = self.held_by[role] = self.roles.closure(role, "inherit") | {PUBLIC}
            if self.objects.by_name["DATABASE"].owner in held:
                held.add("pg_database_owner")
        return self.held_by[role]

    def is_granted(self, role: str, acl: Acl, letter: str) -> bool:
        return any(letter in letters and grantee in self.held(role) for grantee, letters in acl)

    def has(self, role: str, item: Securable, letter: str) -> bool:
        if self.roles.has(role, "superuser"):
            return True
        if letter == "D" and not all(self.has(role, self.objects.by_name[name], "D") for name in item.children):
            return False
        if letter == "o":
            return item.owner in self.held(role)
        if item.kind == "SEQUENCE" and letter == "U" and self.has(role, item, "w"):  # nextval() accepts both
            return True
        is_restricted = item.schema == "pg_catalog" and letter != "r"
        return self.is_granted(role, item.acl, letter) or any(
            letter in kinds.get(item.kind, "") and name in self.held(role) and not is_restricted
            for name, kinds in ON_ALL.items()
        )

    def columns(self, role: str, item: Securable, letter: str) -> List[str]:
        """[""] for the whole object."""
        if self.has(role, item, letter):
            return [""]
        return [name for name, acl in item.columns if self.is_granted(role, acl, letter)]

    def admitted(self, role: str, table: Securable, letter: str) -> Set[Rows]:
        is_exempt = self.roles.has(role, "superuser") or self.roles.has(role, "bypassrls")
        if table.policies is None or is_exempt or (self.has(role, table, "o") and not table.forces_policies):
            return {ALL_ROWS}
        policies = [one for one in table.policies if one.command in ("*", letter) and one.roles & self.held(role)]
        restrictions = frozenset(one.name for one in policies if not one.permissive) - {"*"}
        return {Rows("", one.name, restrictions) for one in policies if one.permissive}

    def rows(self, role: str, user: str, item: Securable, letter: str, depth: int = 0) -> Optional[Set[Rows]]:
        """`role` has a privilege on the item, in a statement of `user`. None if a view lacks one on what it reads."""
        if letter not in "rawd" or (item.bases and letter != "r" and not item.writes_base):
            return {ALL_ROWS}
        if not item.bases:
            return self.admitted(role, item, letter)
        key = (user, letter, item)
        if key not in self.through_views:
            self.through_views[key] = self.rows_of_view(user, item, letter, depth) if depth < DEEPEST_VIEW else None
        return self.through_views[key]

    def rows_of_view(self, user: str, view: Securable, letter: str, depth: int) -> Optional[Set[Rows]]:
        role, found = user if view.is_invoker else view.owner, set()
        for name, used in view.bases:
            base = self.objects.by_name[name]
            columns = self.columns(role, base, letter)
            is_allowed = columns == [""] or (columns and (letter != "r" or set(used) <= set(columns)))
            rows = self.rows(role, user, base, letter, depth + 1) if is_allowed else None
            if rows is None:
                return None
            found |= {one._replace(table=one.table or name) for one in rows}
        return found

    def connects(self, login: str) -> bool:
        return self.roles.has(login, "login") and self.has(login, self.objects.by_name["DATABASE"], "c")

    def identities(self, login: str) -> Set[str]:
        if login not in self.assumed_by:
            self.assumed_by[login] = self.roles.closure(login, "set") if self.connects(login) else set()
        return self.assumed_by[login]

    def rights_of_role(self, role: str, item: Securable) -> Iterator[Right]:
        if item.schema and not self.has(role, self.objects.by_name["SCHEMA " + item.schema], "U"):
            return
        for letter in item.letters:
            columns = self.columns(role, item, letter)
            rows = self.rows(role, role, item, letter) if columns else None
            if rows is not None:
                yield from ((letter, column, one) for column in columns for one in rows | {NO_ROWS})

    def rights(self, login: str, item: Securable) -> Set[Right]:
        return {right for role in self.identities(login) for right in self.rights_of_role(role, item)}


def read_access(database: Database, roles: Roles) -> Access:
    return Access(roles, Objects(database.server.rows(OBJECTS_SQL, database.name)))


def uncovered(rights: Set[Right], others: Set[Right]) -> Set[str]:
    return {right[0] for right in rights - others if not any(covers(other, right) for other in others)}


class AccessComparison:
    """Of the objects that both databases have. `names`: the earlier name of each that is compared; by default, all."""

    def __init__(self, before: Access, after: Access, names: Optional[Dict[str, str]] = None) -> None:
        self.before, self.after = before, after
        self.pairs: Dict[Tuple[Securable, Securable], List[str]] = collections.defaultdict(list)
        old, new = before.objects.by_name, after.objects.by_name
        for name, earlier in ({name: name for name in new} if names is None else names).items():
            # Another version of an extension can have other views and privileges.
            if name in new and earlier in old and not (new[name].of_extension and new[name].bases):
                self.pairs[old[earlier], new[name]].append(name)

    def changes(self, earlier: str, login: str) -> Tuple[Gains, Gains]:
        """What the login has gained and lost, compared with the login `earlier` before."""
        if self.before.connects(earlier) and not self.after.connects(login):
            return {}, {"DATABASE": {"c"}}
        gained: Gains = {}
        lost: Gains = {}
        for (old, new), names in self.pairs.items():
            had, has = self.before.rights(earlier, old), self.after.rights(login, new)
            for letters, found in [(uncovered(has, had), gained), (uncovered(had, has), lost)]:
                found.update(dict.fromkeys(names if letters else [], letters))
        return gained, lost


def privileges_text(letters: Iterable[str]) -> str:
    return ", ".join(name for letter, name in PRIVILEGES.items() if letter in letters)


def gains_text(gains: Gains) -> List[str]:
    """Tables come first, because a long list is shortened."""
    names = sorted(gains, key=lambda name: (not name.startswith("TABLE "), name))
    return ["%s ON %s" % (privileges_text(gains[name]), name) for name in names]
