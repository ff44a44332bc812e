"""A load runs as a superuser, so the DBA must accept the functions of other roles that it would call."""

from typing import List

from howdah.compare.differences import Differences, require_accepted, shortened
from howdah.migrate.order import MIGRATE, REQUEST
from howdah.migrate.record import RECORD
from howdah.migrate.servers import SOURCE
from howdah.server.connection import Database, Row
from howdah.server.invoked import invoked_functions


def invoked_items() -> List[Row]:
    """An acceptance at the start of the copy also holds for the cutover."""
    found, accepted = Differences(), MIGRATE.accepted + RECORD.get("trusted", [])
    for name in REQUEST["databases"]:
        found.add("invoked", name, [row["signature"] for row in invoked_functions(Database(SOURCE, name))])
    return shortened([dict(item, accepted=item["id"] in accepted) for item in found.items()])


def require_trust() -> List[str]:
    """Returns the IDs that the DBA has accepted."""
    items = invoked_items()
    require_accepted([item for item in items if not item["accepted"]], [])
    return [item["id"] for item in items]
