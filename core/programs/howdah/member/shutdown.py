"""Ends the logical walsenders that hold up a shutdown, whoever has requested it.

PostgreSQL writes its shutdown checkpoint only after each logical consumer has confirmed everything, and waits for that
indefinitely. It accepts no connections by then, so the walsenders are signaled. Their slots stay.
"""

import re
import signal
import time
from typing import Any, Dict

from howdah.member.evidence import Activity
from howdah.member.probes import ActivityProbe, postmaster_pid
from howdah.member.processes import log, processes, server_is
from howdah.member.settings import Settings

GRACE_SECONDS = 5


class ShutdownWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe, last: Dict[str, Any]) -> None:
        self.settings, self.activity, self.last = settings, activity, last
        self.running = time.monotonic()
        self.ended: Dict[int, str] = {}

    def run(self) -> None:
        postmaster = postmaster_pid(self.settings)
        if not postmaster or not server_is("stopping", self.settings.data):
            self.running, self.ended = time.monotonic(), {}
        if time.monotonic() - self.running < GRACE_SECONDS:
            return
        children = {process: process.file("cmdline") for process in processes() if process.parent == postmaster}
        if any(re.search(r": (background writer|walwriter)\b", title) for title in children.values()):
            self.running = time.monotonic()  # a smart shutdown, which still serves its sessions
            return
        sample = self.activity.sample or Activity()
        for process, title in children.items():
            sender = re.search(r": walsender (\S+) (\S+)", title)
            slot = sample.logical.get(str(process.pid))
            # One that has connected since the last sample is spared only if it may be a member.
            if not sender or not slot and (process.pid in sample.physical or sender.group(1) == "replicator"):
                continue
            process.signal(signal.SIGTERM)  # repeatedly: it can block again while it sends the error
            if process.pid not in self.ended:
                self.ended[process.pid] = slot or "%s@%s" % sender.groups()
                self.last = {"at": int(time.time()), "slots": sorted(self.ended.values())}
                log(
                    "terminated walsender %d (%s), which was holding up the shutdown"
                    % (process.pid, self.ended[process.pid])
                )
