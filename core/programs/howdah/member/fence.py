"""Fences a leader that cannot serve, so that its lock expires and Patroni elects another member.

The fence suspends Patroni and kills PostgreSQL. A process that waits for a disk does not exit, but with SIGKILL pending
it runs no more of its own code, so it cannot acknowledge a commit when the disk returns. Patroni is not killed, because
systemd would restart it in time to renew the lock.
"""

import json
import signal
import time
from typing import Any, Callable, Dict, List, Optional

from howdah.member.probes import Fault, postmaster_pid
from howdah.member.processes import Process, is_in_operation, log, processes
from howdah.member.settings import Settings
from howdah.patroni import Cluster, Status, read_cluster

FENCE_SECONDS = 40  # of a fault, if no WAL has been flushed for NO_FLUSH_SECONDS
NO_FLUSH_SECONDS = 30
PARTIAL_FENCE_SECONDS = 300  # of a fault while some sessions still commit
RELEASE_SECONDS = 30  # without a fault
SERVED_SECONDS = 60  # that a leader must have been healthy before a second fence
WINDOW_SECONDS = 3600
PUBLISH_SECONDS = 60


def fatal_fault(faults: List[Fault], flushed: float, now: float) -> Optional[Fault]:
    limit = FENCE_SECONDS if now - flushed >= NO_FLUSH_SECONDS else PARTIAL_FENCE_SECONDS
    return next(
        (fault for fault in faults if fault.kind in ("disk", "server", "wal") and now - fault.since >= limit), None
    )


def has_candidate(cluster: Cluster, checks: Dict[str, Any], status_of: Callable[[str], Status]) -> bool:
    """Would Patroni elect a replica whose own check is healthy?"""
    voters, found = 0, False
    for name, member in cluster.members.items():
        if name == cluster.leader or cluster.is_synchronous() and name.lower() not in cluster.synchronous_standbys:
            continue
        status, check = status_of(member.url), checks.get(name, {})
        if status.state != "running" or status.role != "replica":
            continue
        voters += 1
        found = found or bool(
            check.get("healthy")
            and abs(time.time() - check["time"]) < 2.5 * PUBLISH_SECONDS
            and status.may_be_promoted
            and status.timeline >= cluster.member(cluster.leader).timeline
            and max(status.received_lsn, status.replayed_lsn) >= cluster.lowest_eligible_lsn()
        )
    return found and voters > (cluster.quorum if cluster.is_synchronous() else 0)


def obstacle(
    member: str, served: float, cluster: Cluster, checks: Dict[str, Any], status_of: Callable[[str], Status]
) -> str:
    """Why the member must not be fenced; empty if it must. It had been the primary for `served` seconds when the fault
    began.
    """
    if cluster.leader != member:
        return "not-leader"
    if cluster.is_paused():
        return "paused"
    recent = [check for check in checks.values() for at in check["fences"] if time.time() - at < WINDOW_SECONDS]
    if len(recent) > 1 or recent and (recent[0]["fenced"] or served < SERVED_SECONDS):
        return "recent-fence"
    return "" if has_candidate(cluster, checks, status_of) else "no-candidate"


class Fence:
    def __init__(self, settings: Settings, last: Dict[str, Any]) -> None:
        self.settings, self.etcd, self.last = settings, settings.etcd(), last
        self.directory = "/howdah/%s/member-check" % settings.cluster
        self.obstacle = ""
        self.published: Dict[str, Any] = {}

    def is_active(self) -> bool:
        return bool(self.last.get("active"))

    def publish(self, healthy: bool) -> None:
        """Tells the other members whether this one could take over, and when it was fenced. That record outlasts a
        reboot.
        """
        state = {"healthy": healthy and not self.is_active(), "fenced": self.is_active()}
        if (
            all(self.published.get(key) == state[key] for key in state)
            and abs(time.time() - self.published["time"]) < PUBLISH_SECONDS
        ):
            return
        known = self.published or self.etcd.below(self.directory).get(self.settings.member, {})
        self.last = self.last or known.get("last", {})
        fences = set(known.get("fences", [])) | ({self.last["at"]} if self.last else set())
        record = {
            "time": int(time.time()),
            "fences": sorted(fences)[-2:],
            "last": {key: self.last[key] for key in ("at", "kind", "detail") if self.last},
            **state,
        }
        self.etcd.put("%s/%s" % (self.directory, self.settings.member), json.dumps(record))
        self.published = record

    def find_obstacle(self, served: float) -> str:
        if not self.settings.self_fencing:
            return "disabled"
        try:
            found = obstacle(
                self.settings.member,
                served,
                read_cluster(self.etcd, self.settings.cluster),
                self.etcd.below(self.directory),
                lambda url: self.settings.patroni(url).status(),
            )
        except ConnectionError:
            return "no-etcd"
        return found or ("operation" if is_in_operation() else "")

    def of_patroni_unit(self) -> List[Process]:
        return [process for process in processes() if "/%s\n" % self.settings.patroni_unit in process.file("cgroup")]

    def fence(self, fault: Fault) -> None:
        # Both are suspended first, so that they start no new process. After an adoption, the server runs outside
        # Patroni's unit.
        patroni = [
            process
            for process in self.of_patroni_unit()
            if process.parent == 1 and process.name.startswith(("patroni", "python"))
        ]
        postmaster = [
            process
            for process in [Process(postmaster_pid(self.settings))]
            if process.name in ("postgres", "postmaster")
        ]
        for process in patroni + postmaster:
            process.signal(signal.SIGSTOP)
        server = [process for process in processes() if postmaster and process.parent == postmaster[0].pid] + postmaster
        spared = [process.identity for process in patroni]
        for process in server + self.of_patroni_unit():
            if process.identity not in spared:
                process.signal(signal.SIGKILL)
        self.last = {
            "at": int(time.time()),
            "kind": fault.kind,
            "detail": fault.detail,
            "active": True,
            "patroni": spared,
            "killed": [process.identity for process in server],
        }
        log(
            "fenced this member: the %s check has failed for %d s %s"
            % (fault.kind, time.monotonic() - fault.since, fault.detail)
        )

    def release_if_recovered(self, healthy_seconds: float) -> None:
        alive = {process.identity: process for process in processes()}
        patroni = [alive[identity] for identity in self.last["patroni"] if identity in alive]
        if patroni:  # otherwise somebody has stopped or restarted it
            if healthy_seconds < RELEASE_SECONDS or any(identity in alive for identity in self.last["killed"]):
                return
            if read_cluster(self.etcd, self.settings.cluster).leader == self.settings.member:
                return
        for process in patroni:
            process.signal(signal.SIGKILL)  # systemd restarts it
        self.last = dict(self.last, active=False)
        log("this member is no longer fenced")
