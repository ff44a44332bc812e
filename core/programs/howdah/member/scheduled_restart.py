"""Cancels a restart that Patroni has scheduled, if PostgreSQL is not expected to start again.

Howdah is not connected at that time, so nothing would take a setting back, or stop the restart of the next member.
"""

import time
from typing import Callable, Dict, List

from howdah.member.processes import log
from howdah.member.settings import Settings
from howdah.patroni import FAILED_STARTS, RUNNING, api_login, parse_timestamp
from howdah.rest import Json

LEAD_SECONDS = 30  # until then, the DBA may still repair the configuration


def reason_to_cancel(own: Json, members: List[Json], failures: List[Dict[str, str]]) -> str:
    """`own` is the answer of /patroni, and `members` that of /cluster. Empty if the restart can run."""
    for failure in failures:
        if failure["program"] == "PostgreSQL":
            return failure["message"]
    failed = [member["name"] for member in members if member.get("state") in FAILED_STARTS]
    if failed and own.get("pending_restart"):
        return "%s does not start, and the settings that are pending here may be the cause" % failed[0]
    return ""


class ScheduledRestartWatch:
    def __init__(self, settings: Settings, failures: Callable[[], List[Dict[str, str]]]) -> None:
        self.settings, self.failures = settings, failures

    def run(self) -> None:
        patroni = self.settings.patroni()
        own = patroni.send("GET", "/patroni").json()
        due = parse_timestamp(own.get("scheduled_restart", {}).get("schedule", "").replace("T", " "))
        if not due or due - time.time() > LEAD_SECONDS or own.get("state") != RUNNING:
            return
        reason = reason_to_cancel(own, patroni.send("GET", "/cluster").json().get("members", []), self.failures())
        if reason:
            login = api_login(self.settings.patroni_file())
            if self.settings.patroni(login=login).send("DELETE", "/restart").status == 200:
                log("canceled the scheduled restart: " + reason)
