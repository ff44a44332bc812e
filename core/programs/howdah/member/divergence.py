"""Stops a replica that has replayed past the fork of the leader's timeline, so that Patroni rewinds it.

Before 4.0.8 and 4.1.1, Patroni tests for that only when the leader changes and before it starts PostgreSQL. A replica
that was behind then can pass the fork later, and never streams again. In strict synchronous mode, commits may be
waiting for it.
"""

import signal
import time

from howdah.etcd import Etcd
from howdah.member.probes import ActivityProbe, postmaster_pid
from howdah.member.processes import Process, log
from howdah.member.settings import Settings
from howdah.patroni import Cluster, read_cluster

CONFIRM_SECONDS = 15  # the keys in etcd are older than the replay position


def missed_timeline(member: str, replayed: int, cluster: Cluster) -> int:
    """The leader's timeline if `member` is to be rewound to it, or 0.

    With asynchronous replication, nothing waits for the member, and it may have the only copy of acknowledged commits.
    """
    own, leader = cluster.member(member).timeline, cluster.member(cluster.leader)
    version = cluster.member(member).version
    if version >= [4, 0, 8] and version != [4, 1, 0]:
        return 0
    if cluster.is_paused() or not cluster.is_synchronous() or leader.role not in ("primary", "master"):
        return 0
    return leader.timeline if own in cluster.forks and own < leader.timeline and replayed > cluster.forks[own] else 0


class DivergenceWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe, etcd: Etcd) -> None:
        self.settings, self.activity, self.etcd = settings, activity, etcd
        self.missed, self.since, self.stopped_for = 0, 0.0, 0

    def run(self) -> None:
        missed, sample = 0, self.activity.current()
        if sample and not self.activity.is_in_cluster():
            missed = missed_timeline(
                self.settings.member, sample.replayed, read_cluster(self.etcd, self.settings.cluster)
            )
        if missed != self.missed:
            self.missed, self.since = missed, time.monotonic()
        if missed not in (0, self.stopped_for) and time.monotonic() - self.since >= CONFIRM_SECONDS:
            log("this replica has diverged from timeline %d; stopping PostgreSQL so that Patroni rewinds it" % missed)
            Process(postmaster_pid(self.settings)).signal(signal.SIGINT)
            self.stopped_for = missed
