"""Compares what each login can do, and its settings, in a database of the source and in its copy."""

from typing import Dict, Iterator, List, Optional, Set

from howdah.compare.access import Access, AccessComparison, Gains, gains_text, read_access
from howdah.compare.catalog import PUBLIC, Roles, Securable
from howdah.compare.data import changed_columns
from howdah.compare.differences import Differences
from howdah.compare.left_out import left_out
from howdah.compare.levels import Levels
from howdah.compare.settings import Settings, setting_changes
from howdah.migrate.catalog import databases_of
from howdah.migrate.declared import DeclaredUsers
from howdah.migrate.order import MIGRATE
from howdah.migrate.origin import Origin
from howdah.migrate.roles import OF_SERVER, copied_logins, own_databases, roles_reaching_outside, target_roles
from howdah.migrate.servers import TARGET
from howdah.server.connection import Database


def with_owner(item: Securable, old: str, new: str) -> Securable:
    return item._replace(owner=new if item.owner == old else item.owner, acl=tuple((new if role == old else role, letters) for role, letters in item.acl))


class Behavior:
    """The copied logins count as enabled."""

    def __init__(self, differences: Differences) -> None:
        self.differences, self.users = differences, DeclaredUsers()
        self.roles, self.present, self.copied, self.outside = Roles(TARGET), target_roles(), copied_logins(), roles_reaching_outside()
        for login in self.copied:
            self.roles.roles[login]["login"] = True

    def access_in(self, origin: Origin, copy: str) -> Access:
        """A copy may not have its large objects yet. A dump keeps their privileges."""
        access = read_access(Database(TARGET, copy), self.roles)
        kept = {name: item for name, item in access.objects.by_name.items() if item.kind != "LARGE"}
        access.objects.by_name = dict(kept, **{name: with_owner(item, origin.like["owner"], origin.owner)
                                               for name, item in origin.access.objects.by_name.items() if item.kind == "LARGE"})
        return access

    def namesakes(self, origin: Origin) -> Dict[str, str]:
        """For each login of either side, the login of the source that it continues, or ""."""
        before = origin.access.roles
        logins = sorted(login for login in {*self.roles.logins(), *before.logins()} if not OF_SERVER.match(login))
        return {login: next((name for name in (login, self.users.user_of(login)) if before.has(name, "login")), "") for login in logins}

    def compare(self, origin: Origin, copy: str) -> None:
        access, settings = self.access_in(origin, copy), Settings(TARGET, "postgres", origin.custom)
        self.differences.add("columns", origin.name, changed_columns(origin.database, Database(TARGET, copy)))
        self.differences.add("not-copied", origin.name, left_out(origin.database, Database(TARGET, copy)))
        comparison, levels = AccessComparison(origin.access, access), Levels(access)
        for login, earlier in self.namesakes(origin).items():
            gained: Gains = {}
            if earlier:
                gained, lost = comparison.changes(earlier, login)
                self.differences.add("wider", origin.name, gains_text(gained), login)
                self.differences.add("narrower", origin.name, gains_text(lost), login)
            if earlier and origin.access.connects(earlier) and access.connects(login):
                self.compare_settings(origin, login, setting_changes(origin.settings.effective(origin.name, earlier), settings.effective(copy, login)))
            if login in self.copied:
                self.differences.add("outside", origin.name, gains_text(self.outlets(levels, login)), login)
            elif access.connects(login) and not self.roles.has(login, "superuser"):
                self.differences.add("gained", origin.name, self.undeclared(origin, levels, login, gained), login)
        if access.has(PUBLIC, access.objects.by_name["DATABASE"], "c"):
            self.differences.add("public", origin.name, sorted(
                name for name, item in access.objects.by_name.items() if item.is_definer and any(access.rights_of_role(PUBLIC, item))))

    def compare_settings(self, origin: Origin, login: str, changes: Dict[str, Optional[str]]) -> None:
        """A locale that the members lack blocks the check if a column needs it."""
        blocking = {name for name in changes if not name.startswith("lc_") and not self.users.sets(login, origin.new_name, name)}
        self.differences.add("not-compared", origin.name, [name for name, change in changes.items() if change is None])
        for kind, names in [("setting", blocking), ("other-setting", set(changes) - blocking)]:
            self.differences.add(kind, origin.name, [str(changes[name]) for name in sorted(names) if changes[name]], login)

    def undeclared(self, origin: Origin, levels: Levels, login: str, listed: Gains) -> List[str]:
        """What a login of the cluster gets beyond its level. Its namesake on the source may be somebody else."""
        if self.users.user_of(login) == origin.owner or login == origin.user or (self.present[login]["migrated"] and origin.access.roles.has(login, "login")):
            return []
        level = self.users.level(login, origin.new_name)
        excess = {name: letters - listed.get(name, set()) for name, letters in levels.excess(login, level).items()}
        is_new = level and not origin.access.roles.has(self.users.user_of(login), "login")
        return gains_text({name: letters for name, letters in excess.items() if letters}) + (list(levels.bypasses(login)) if is_new else [])

    def outlets(self, levels: Levels, login: str) -> Gains:
        """The cluster's password hashes, restricted functions, and functions that run as a role with access elsewhere."""
        found, held = levels.excess(login, "owner"), self.roles.closure(login, "any")
        for item, names in levels.names.items():
            if item.is_definer and item.owner in self.outside - held and any(letter == "X" for letter, _, _ in levels.access.rights(login, item)):
                found.update(dict.fromkeys(names, {"X"}))
        return found

    def compare_other_databases(self) -> None:
        """A copied login gets there what PUBLIC has."""
        for name, database in databases_of(TARGET).items():
            grantees: Set[str] = {grant["role"] or PUBLIC for grant in database["grants"] if grant["privilege"] == "CONNECT"}
            if database["usable"] and name not in own_databases() and grantees & {PUBLIC, *self.copied} and self.copied:
                levels = Levels(read_access(Database(TARGET, name), self.roles))
                for login in self.copied:
                    self.differences.add("outside", name, gains_text(levels.excess(login, "")) + sorted(self.definers(levels, login)), login)

    @staticmethod
    def definers(levels: Levels, login: str) -> Iterator[str]:
        """Unless the project lets every role into its databases."""
        for item, names in levels.names.items() if MIGRATE.private else []:
            if item.is_definer and levels.access.rights(login, item):
                yield from ("EXECUTE ON " + name for name in names)
