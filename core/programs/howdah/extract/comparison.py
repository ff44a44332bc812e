"""Compares what was recovered with the restored data. A difference is reported, and does not undo the recovery."""

import contextlib
import json
from typing import Dict, Iterator, List, Optional

from howdah.compare.access import Access, AccessComparison, gains_text
from howdah.compare.catalog import OBJECTS_SQL, Objects, Roles
from howdah.compare.data import DataComparison, Digests, data_changes, relations_of
from howdah.compare.differences import Differences, shortened
from howdah.compare.settings import Effective, Settings, setting_changes
from howdah.compare.side import Side
from howdah.extract.order import EXTRACT
from howdah.process import Stop
from howdah.server.connection import Database, Row, Server, rows_sql
from howdah.server.invoked import confine_sql, invoked_functions
from howdah.server.loading import called_functions, pin_sql, search_path_of
from howdah.server.member import MEMBER

DATA = DataComparison(jobs=2)


class Comparison:
    """It reads the privileges of the restored data at once, before anything is renamed there."""

    def __init__(self, socket: str) -> None:
        self.restored = Database(Server("restored data", "extract-failed").connect_locally(socket), EXTRACT.database)
        self.live = Server("cluster", "extract-failed").connect_locally(MEMBER.live_socket)
        self.differences = Differences()
        self.original: Optional[Side] = None
        self.relations: List[Row] = []
        self.queries: Dict[str, str] = {}
        self.digests: Digests = {}
        with self.optional():
            original = Side(self.restored)
            # A private server does not have the cluster's configuration.
            original.settings.defaults = Settings(self.live, "postgres", original.custom).defaults
            self.original = original

    @contextlib.contextmanager
    def optional(self) -> Iterator[None]:
        try:
            yield
        except Stop as stop:
            self.add("not-compared", [stop.args[1]])

    def add(self, kind: str, details: List[str], login: str = "") -> None:
        self.differences.add(kind, EXTRACT.database, details, login)

    def settings_of(self, owner: str) -> Effective:
        return self.original.settings_of(owner) if self.original else {}

    def pin_sql(self, owner: str, relations: str = "IS NOT NULL") -> str:
        return pin_sql(called_functions(self.restored, relations), search_path_of(self.settings_of(owner), owner))

    def confine_sql(self, table: str = "") -> str:
        """`table` is a condition on the OIDs of a recovered table, which gets the functions and domains of the running cluster."""
        live = Database(self.live, EXTRACT.database) if table else None
        found = invoked_functions(self.restored, table or "IS NOT NULL", live)
        unsafe = sorted({row["signature"] for row in found if row["acts_on_server"]})
        if unsafe:
            raise Stop("extract-privileged", ", ".join(unsafe))
        return confine_sql([row["signature"] for row in found])

    def read_data(self, oids: Optional[List[int]] = None, large_objects: str = "true") -> None:
        """Of these relations, or of all."""
        with self.optional():
            relations = [row for row in relations_of(self.restored) if oids is None or row["oid"] in oids]
            queries = DATA.queries(relations, large_objects)
            self.digests, self.relations, self.queries = DATA.digests(self.restored, queries), relations, queries

    def compare_data(self, digests: Digests, relations: List[Row], unrefreshed: List[str]) -> None:
        found: Dict[str, List[str]] = {"unrefreshed": unrefreshed}
        for kind, shown in data_changes(relations + self.relations, self.digests, digests) if self.digests else []:
            found.setdefault(kind, []).extend([shown] * (shown not in unrefreshed))
        for kind, names in found.items():
            self.add(kind, names)

    def compare_access(self, database: str, names: Optional[Dict[str, str]] = None, trial: str = "") -> None:
        """Of the logins that existed then and do now. The statements of `trial` run first, and are rolled back."""
        if not self.original:
            return
        statements = "BEGIN; SET LOCAL lock_timeout = '3s';\n\\unset ON_ERROR_STOP\n\\set ON_ERROR_ROLLBACK on\n%s\n"
        rows = self.live.execute(statements % trial + "\\set ON_ERROR_STOP on\nSET LOCAL search_path = pg_catalog; %s; ROLLBACK" % rows_sql(OBJECTS_SQL), database)
        access = Access(Roles(self.live), Objects(json.loads(rows)))
        known = self.original.access.objects.by_name
        self.add("not-compared", [name for name, old in (names or {}).items() if old in known and name not in access.objects.by_name])
        comparison = AccessComparison(self.original.access, access, names)
        for login in set(self.original.access.roles.logins()).intersection(access.roles.logins()):
            gained, lost = comparison.changes(login, login)
            self.add("wider", gains_text(gained), login)
            self.add("narrower", gains_text(lost), login)

    def compare_settings(self, database: str) -> None:
        if not self.original:
            return
        settings = Settings(self.live, "postgres", self.original.custom)
        for login in set(self.original.logins()).intersection(Roles(self.live).logins()):
            before, after = self.original.settings.effective(EXTRACT.database, login), settings.effective(database, login)
            self.add("setting", [change for change in setting_changes(before, after).values() if change], login)

    def report(self) -> List[Row]:
        return shortened([dict(item, id="") for item in self.differences.items()])
