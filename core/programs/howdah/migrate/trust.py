"""A load runs as a superuser, so the DBA must accept the functions of other roles that it would call."""

from typing import Dict, List, Optional

from howdah.compare.differences import Differences, require_accepted, shortened
from howdah.migrate.order import MIGRATE, REQUEST
from howdah.migrate.record import RECORD
from howdah.migrate.servers import SOURCE
from howdah.server.connection import Database, Row
from howdah.server.invoked import invoked_functions

TRUSTED: Dict[str, List[str]] = {}  # by database, as of the last check that passed


def signatures_in(database: str) -> List[str]:
    return [row["signature"] for row in invoked_functions(Database(SOURCE, database))]


def invoked_items(signatures: Optional[Dict[str, List[str]]] = None) -> List[Row]:
    """An acceptance at the start of the copy also holds for the cutover."""
    found, accepted = Differences(), MIGRATE.accepted + RECORD.get("trusted", [])
    for name in REQUEST["databases"]:
        found.add("invoked", name, signatures[name] if signatures else signatures_in(name))
    return shortened([dict(item, accepted=item["id"] in accepted) for item in found.items()])


def require_trust() -> List[str]:
    """Returns the IDs that the DBA has accepted."""
    signatures = {name: signatures_in(name) for name in REQUEST["databases"]}
    items = invoked_items(signatures)
    require_accepted([item for item in items if not item["accepted"]], [])
    TRUSTED.update(signatures)
    return [item["id"] for item in items]


def require_continued_trust(database: str) -> None:
    """After its dump, which can start hours after the first check."""
    if signatures_in(database) != TRUSTED.get(database):
        require_trust()
