"""A database of the source, as its logins see it."""

from typing import Dict, List

from howdah.compare.settings import Effective, entries_of
from howdah.compare.side import Side
from howdah.migrate.order import REQUEST
from howdah.migrate.servers import SOURCE
from howdah.server.connection import Database, Row

DATABASE_LETTERS = dict(CONNECT="c", CREATE="C", TEMPORARY="T")


def owner_of(database: str, like: Row) -> str:
    """In the cluster: the role that the DBA has chosen, or else the project's owner, or else the source's."""
    return str(REQUEST.get("owner") or REQUEST.get("owners", {}).get(REQUEST["databases"][database]) or like["owner"])


class Origin(Side):
    """`like` is the database's row from before the lockout, which changes its privileges and settings."""

    def __init__(self, name: str, like: Row) -> None:
        super().__init__(Database(SOURCE, name))
        self.name, self.like = name, like
        self.owner, self.new_name = owner_of(name, like), str(REQUEST["databases"][name])
        objects = self.access.objects.by_name
        objects["DATABASE"] = objects["DATABASE"]._replace(acl=tuple((grant["role"] or "", DATABASE_LETTERS[grant["privilege"]]) for grant in like["grants"]))
        self.settings.entries[name, ""] = entries_of([setting["entry"] for setting in like["settings"] if not setting["role"]])

    def writing_settings(self) -> Effective:
        return self.settings_of(self.like["owner"])


def origins_of(databases: Dict[str, Row]) -> List[Origin]:
    return [Origin(name, databases[name]) for name in REQUEST["databases"]]
