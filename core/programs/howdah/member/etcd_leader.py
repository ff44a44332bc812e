"""Moves etcd's leadership off the primary's host.

A new etcd leader restarts every lease. So if both leaders are lost together, the leader lock lasts seconds longer.
"""

import time
from typing import Dict, List

from howdah.etcd import Etcd
from howdah.member.evidence import Evidence
from howdah.member.processes import is_in_operation, log
from howdah.member.settings import Settings
from howdah.patroni import read_cluster
from howdah.rest import Json

SETTLE_SECONDS = 15  # as the primary
RETRY_SECONDS = 120  # etcd can elect this host again, if the others are slow


def successor(own: str, statuses: Dict[str, Json], seconds: Dict[str, float]) -> str:
    """By member ID. The one that has responded fastest, if all follow this one without an alarm."""
    if any(
        status.get("leader") != own or status.get("errors") or status.get("isLearner") for status in statuses.values()
    ):
        return ""
    return min((each for each in statuses if each != own), key=lambda each: seconds[each], default="")


class EtcdLeaderWatch:
    def __init__(self, settings: Settings, evidence: Evidence) -> None:
        self.settings, self.evidence, self.etcd = settings, evidence, settings.etcd()
        self.attempted = float("-inf")

    def is_settled(self, now: float) -> bool:
        sample = self.evidence.sample
        is_primary = bool(sample and not sample.standby) and now - self.evidence.was_standby >= SETTLE_SECONDS
        return is_primary and not self.evidence.faults(now, 1) and not is_in_operation()

    def client(self, member: Json) -> Etcd:
        urls: List[str] = member.get("clientURLs", [])
        return Etcd(urls, self.settings.tls())

    def run(self) -> None:
        now = time.monotonic()
        if now - self.attempted < RETRY_SECONDS or not self.is_settled(now):
            return
        try:
            self.move_if_own()
        except ConnectionError:
            pass  # a member is down, and a move would restart the leases at the wrong time

    def move_if_own(self) -> None:
        leader = self.etcd.call("maintenance/status", {}).get("leader")
        members = {member["ID"]: member for member in self.etcd.call("cluster/member/list", {}).get("members", [])}
        if len(members) < 3 or members.get(leader, {}).get("name") != self.settings.member:
            return
        cluster = read_cluster(self.etcd, self.settings.cluster)
        if cluster.leader != self.settings.member or cluster.is_paused():
            return
        statuses, seconds = {}, {}
        for each, member in members.items():
            began = time.monotonic()
            statuses[each] = self.client(member).call("maintenance/status", {})
            seconds[each] = time.monotonic() - began
        target = successor(str(leader), statuses, seconds)
        if target:
            self.attempted = time.monotonic()
            self.client(members[leader]).call("maintenance/transfer-leadership", {"targetID": target})
            log("moved etcd's leadership to " + members[target]["name"])
