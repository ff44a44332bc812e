"""Restores synchronous_node_count if the host that has raised it (add_synchronous_standbys.sh) could not."""

import time

from howdah.member.probes import ActivityProbe
from howdah.member.processes import log
from howdah.member.settings import Settings
from howdah.patroni import api_login

KEY = "howdah_temporary"  # in the dynamic configuration; has the former value, unless there was none


class TemporarySettingsWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe) -> None:
        self.settings, self.activity = settings, activity

    def run(self) -> None:
        former = self.settings.patroni().config().get(KEY) if self.activity.is_primary() else None
        if not former or time.time() < former["expires"]:
            return
        patch = {"synchronous_node_count": former.get("synchronous_node_count"), KEY: None}
        login = api_login(self.settings.patroni_file())
        if self.settings.patroni(login=login).send("PATCH", "/config", patch).status == 200:
            log("restored synchronous_node_count, which a switchover had raised")
