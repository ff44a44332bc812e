"""What the project declares, as it was last deployed."""

from howdah.access.apply import deployed_state
from howdah.access.catalog import Items
from howdah.migrate.order import MIGRATE


def database_items(name: str) -> Items:
    return (deployed_state(MIGRATE.access_file) or {}).get("databases", {}).get(name, {})


class DeclaredUsers:
    def __init__(self) -> None:
        self.roles = (deployed_state(MIGRATE.access_file) or {}).get("roles", {})

    def user_of(self, login: str) -> str:
        return self.roles.get(login, {}).get("second-login", login)

    def level(self, login: str, database: str) -> str:
        return self.roles.get(self.user_of(login), {}).get("access:" + database, "")

    def sets(self, login: str, database: str, setting: str) -> bool:
        items = self.roles.get(login, {})
        return "set:" + setting in items or (setting == "role" and "role:" + database in items)
