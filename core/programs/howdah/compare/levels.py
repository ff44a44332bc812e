"""Finds the access of a login that exceeds the level which the project declares for it."""

import collections
from typing import Dict, Iterator, List, Set

from howdah.access.privileges import LEVELS
from howdah.compare.access import ALL_ROWS, PRIVILEGES, Access, Gains
from howdah.compare.catalog import PUBLIC, Roles, Securable

ATTRIBUTES = ("superuser", "bypassrls", "createrole", "createdb", "replication")


def attributes_of(roles: Roles, login: str) -> List[str]:
    """Including those of the roles that it can assume."""
    assumed = roles.closure(login, "set")
    return [name.upper() for name in ATTRIBUTES if any(roles.has(role, name) for role in assumed)]


def related(start: str, edges: Dict[str, List[str]]) -> Set[str]:
    found = [start]
    for name in found:
        found += set(edges.get(name, [])).difference(found)
    return set(found[1:])


class Levels:
    """In one database."""

    def __init__(self, access: Access) -> None:
        self.access = access
        self.names: Dict[Securable, List[str]] = collections.defaultdict(list)
        for name, item in access.objects.by_name.items():
            self.names[item].append(name)

    def allowed(self, item: Securable, level: str) -> Set[str]:
        """Any login may have what PUBLIC has, except on the user's tables and sequences."""
        if item.schema == "pg_catalog":
            return set()
        if level == "owner" or (item.kind == "FUNCTION" and not item.is_definer):
            return set(item.letters)
        declared = LEVELS.get(level, {}).get(item.kind, [])
        is_open = item.of_extension or item.kind not in ("TABLE", "SEQUENCE", "LARGE")
        return {
            letter
            for letter in item.letters
            if PRIVILEGES[letter] in declared or (is_open and self.access.has(PUBLIC, item, letter))
        }

    def excess(self, login: str, level: str) -> Gains:
        """The level "" is that of a database which the project does not give to the login."""
        found: Gains = {}
        for item, names in self.names.items() if self.access.connects(login) else []:
            allowed, rights = self.allowed(item, level), self.access.rights(login, item)
            letters = {
                letter
                for letter, _, rows in rights
                if letter not in allowed or (rows.table.startswith("TABLE pg_catalog.") and not item.of_extension)
            }
            found.update(dict.fromkeys(names if letters else [], letters))
        return found

    def bypasses(self, login: str) -> Iterator[str]:
        """Relations that show the login rows which a policy, or a privilege on their parent, hides from it."""
        objects = self.access.objects
        rows = {
            item: {one for letter, _, one in self.access.rights(login, item) if letter == "r"} for item in self.names
        }
        hidden = {name for name, item in objects.by_name.items() if ALL_ROWS not in rows[item]}
        for name, item in sorted(objects.by_name.items()):
            shown = {one.table for one in rows[item] if one.table and one._replace(table="") == ALL_ROWS}
            parents: Set[str] = set()
            if name not in hidden:
                shown, parents = related(name, objects.contents), related(name, objects.parents)
            protected = {other for other in shown if objects.by_name[other].policies is not None}
            for other in sorted((parents | protected) & hidden)[:1]:
                yield "%s (%s)" % (name.split(" ", 1)[1], other.split(" ", 1)[1])
