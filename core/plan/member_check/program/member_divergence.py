"""Stops a replica that has replayed past the fork of the leader's timeline, so that Patroni rewinds it.

Patroni tests for that only when the leader changes and before it starts PostgreSQL. A replica that was behind then can pass the fork later,
and never streams again. In strict synchronous mode, commits may be waiting for it.
"""

import json
import signal
import time
from typing import Any, Dict

from member_api import Etcd, Settings
from member_fence import is_synchronous
from member_probes import ActivityProbe, postmaster_pid
from member_processes import Process, log

CONFIRM_SECONDS = 15  # the keys in etcd are older than the replay position


def missed_timeline(member: str, replayed: int, keys: Dict[str, Any]) -> int:
    """The leader's timeline if `member` is to be rewound to it, or 0. `keys` are Patroni's in etcd.

    With asynchronous replication, nothing waits for the member, and it may have the only copy of acknowledged commits.
    """
    config, leader = keys.get("config", {}), keys.get("members/" + keys.get("leader", ""), {})
    if config.get("pause") or not is_synchronous(config) or leader.get("role") not in ("primary", "master"):
        return 0
    own, target = keys.get("members/" + member, {}).get("timeline"), int(leader.get("timeline", 0))
    forks = {timeline: lsn for timeline, lsn, *_ in json.loads(keys.get("history") or "[]")}
    return target if own in forks and own < target and replayed > forks[own] else 0


class DivergenceWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe, etcd: Etcd) -> None:
        self.settings, self.activity, self.etcd = settings, activity, etcd
        self.missed, self.since, self.stopped_for = 0, 0.0, 0

    def run(self) -> None:
        missed = 0
        if self.activity.connection and self.activity.sample and not self.activity.is_in_cluster():
            replayed = int(self.activity.sample["replayed"] or 0)
            missed = missed_timeline(self.settings.member, replayed, self.etcd.below("/service/" + self.settings.cluster))
        if missed != self.missed:
            self.missed, self.since = missed, time.monotonic()
        if missed not in (0, self.stopped_for) and time.monotonic() - self.since >= CONFIRM_SECONDS:
            log("this replica has diverged from timeline %d; stopping PostgreSQL so that Patroni rewinds it" % missed)
            Process(postmaster_pid(self.settings)).signal(signal.SIGINT)
            self.stopped_for = missed
