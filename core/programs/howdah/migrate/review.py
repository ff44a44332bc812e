"""Collects the differences between the source and the copies, and decides whether they stop the migration."""

import collections
from typing import Dict, List

from howdah.compare.access import read_access
from howdah.compare.catalog import Roles
from howdah.compare.differences import NEEDS_ACCEPTANCE, OF_ACCESS, Differences, require_accepted, shortened, unaccepted
from howdah.migrate.behavior import Behavior
from howdah.migrate.catalog import databases_of
from howdah.migrate.compare import Found
from howdah.migrate.copies import follow_source, trial_copy
from howdah.migrate.order import MIGRATE, REQUEST, copy_name
from howdah.migrate.origin import Origin
from howdah.migrate.properties import set_open
from howdah.migrate.record import RECORD, save_record
from howdah.migrate.roles import OF_SERVER, admit_logins, target_roles
from howdah.migrate.servers import TARGET
from howdah.server.connection import Database, Row


class Review:
    def __init__(self) -> None:
        self.differences = Differences()
        self.rejected: List[str] = []

    def compare_behavior(self, origins: List[Origin], tries_schema: bool = False) -> None:
        """An offline cutover copies again, so a new trial shows its result, and the rehearsal does not."""
        behavior = Behavior(self.differences)
        for origin in origins:
            if tries_schema:
                with trial_copy(origin) as trial:
                    behavior.compare(origin, trial)
            else:
                self.rejected += follow_source(origin)
                behavior.compare(origin, copy_name(origin.name))
        if not RECORD["locks"]:
            behavior.compare_other_databases()

    def add_data(self, found: Dict[str, Found]) -> None:
        """By database. An object that needs acceptance is an item of its own, which stays the same when others appear."""
        for database, kinds in found.items():
            for kind, names in kinds.items():
                for details in [[name] for name in names] if kind in NEEDS_ACCEPTANCE else [names]:
                    self.differences.add(kind, database, details)

    def add_known_data(self) -> None:
        self.add_data({database: entry.get("found", {}) for database, entry in RECORD["databases"].items()})

    def open_rehearsal(self, origins: List[Origin], was_compared: bool = True) -> None:
        """Only superusers can use an online copy. The comparison of a trial can close the rehearsal, but not open it."""
        is_safe = not any(item["kind"] in OF_ACCESS for item in unaccepted(self.differences.items(), MIGRATE.accepted))
        save_record(open=is_safe and (was_compared or RECORD.get("open", True)))
        present = databases_of(TARGET)
        for origin in origins:
            if origin.name in RECORD["databases"] and copy_name(origin.name) in present:
                set_open(copy_name(origin.name), origin.like, RECORD["open"] and not REQUEST["online"])
        admit_logins(RECORD["open"])

    def report(self) -> List[Row]:
        return shortened([dict(item, accepted=item["id"] in MIGRATE.accepted) for item in self.differences.items()])

    def require_acceptance(self) -> None:
        require_accepted(self.differences.items(), MIGRATE.accepted)


def suggested_login(origin: Origin) -> Row:
    """For the connection string: the owner, or else the login that can read the most tables. The cluster rejects superusers."""
    access, present = read_access(Database(TARGET, copy_name(origin.name)), Roles(TARGET)), target_roles()
    tables = collections.Counter(item for item in access.objects.by_name.values() if item.kind == "TABLE" and not item.of_extension)
    logins = [login for login in access.roles.logins()
              if access.connects(login) and login != origin.user and not OF_SERVER.match(login) and not present[login]["rolsuper"]]
    ranks = {login: (login == origin.owner, sum(count for item, count in tables.items() if access.rights(login, item)), origin.owner in access.held(login))
             for login in logins}
    best = max((login for login in logins if any(ranks[login])), key=ranks.__getitem__, default="")
    return {"owner": origin.owner, "login": best, "has_password": bool(best and present[best]["has_password"])}
