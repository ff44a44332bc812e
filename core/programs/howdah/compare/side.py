"""One database, as its logins see it."""

import collections
from typing import List

from howdah.compare.access import read_access
from howdah.compare.catalog import Roles
from howdah.compare.settings import Effective, Settings, custom_settings
from howdah.server.connection import Database


class Side:
    def __init__(self, database: Database) -> None:
        self.database = database
        self.user: str = database.server.value("session_user")
        self.access = read_access(database, Roles(database.server))
        self.custom = custom_settings(database)
        self.settings = Settings(database.server, database.name, self.custom)

    def logins(self) -> List[str]:
        return [login for login in self.access.roles.logins() if self.access.connects(login)]

    def settings_of(self, owner: str) -> Effective:
        """With which this role's objects were probably filled. For a group, those that most of its logins have."""
        roles = self.access.roles
        logins = [login for login in self.logins() if login != self.user and not roles.has(login, "superuser")]
        members = [login for login in logins if owner in self.access.held(login)]
        candidates = [owner] if roles.has(owner, "login") else members or logins or [owner]
        found = (self.settings.effective(self.database.name, role) for role in candidates)
        return dict(collections.Counter(tuple(sorted(one.items())) for one in found).most_common(1)[0][0])
