"""Fences a leader that cannot serve, so that its lock expires and Patroni elects another member.

The fence suspends Patroni and kills PostgreSQL. A process that waits for a disk does not exit, but with SIGKILL pending it runs no more of its own
code, so it cannot acknowledge a commit when the disk returns. Patroni is not killed, because systemd would restart it in time to renew the lock.
"""

import glob
import os
import signal
import time
from typing import Any, Callable, Dict, List, Optional

from member_api import Etcd, Settings, request
from member_probes import Fault, postmaster_pid
from member_processes import Process, log, processes, read

FENCE_SECONDS = 40  # of a fault, if no WAL has been flushed for NO_FLUSH_SECONDS
NO_FLUSH_SECONDS = 30
PARTIAL_FENCE_SECONDS = 300  # of a fault while some sessions still commit
RELEASE_SECONDS = 30  # without a fault
SERVED_SECONDS = 60  # that a leader must have been healthy before a second fence
WINDOW_SECONDS = 3600
LEASES = "/run/howdah.lease*"  # see take_run_lock.sh
LEASE_SECONDS = 900
PUBLISH_SECONDS = 60


def fatal_fault(faults: List[Fault], flushed: float, now: float) -> Optional[Fault]:
    limit = FENCE_SECONDS if now - flushed >= NO_FLUSH_SECONDS else PARTIAL_FENCE_SECONDS
    return next((fault for fault in faults if fault.kind in ("disk", "server", "wal") and now - fault.since >= limit), None)


def is_leased(path: str) -> bool:
    """The file names the process that holds the host lock of a Howdah run."""
    try:
        if abs(time.time() - os.path.getmtime(path)) > LEASE_SECONDS:
            return False
        os.kill(int(read(path)), 0)
    except PermissionError:
        return True
    except (OSError, ValueError):
        return False
    return True


def is_in_operation() -> bool:
    return any(map(is_leased, glob.glob(LEASES)))


def lowest_eligible_lsn(keys: Dict[str, Any]) -> int:
    return int(keys.get("status", {}).get("optime", 0)) - int(keys.get("config", {}).get("maximum_lag_on_failover", 1048576))


def is_synchronous(config: Dict[str, Any]) -> bool:
    return str(config.get("synchronous_mode")).lower() in ("true", "on", "yes", "1", "quorum")


def has_candidate(leader: str, keys: Dict[str, Any], checks: Dict[str, Any], status_of: Callable[[str], Any]) -> bool:
    """Would Patroni elect a replica whose own check is healthy? `keys` are Patroni's in etcd."""
    config, sync = keys["config"], keys.get("sync", {})
    voters, found = 0, False
    for name in (key[len("members/"):] for key in keys if key.startswith("members/")):
        if name == leader or is_synchronous(config) and name.lower() not in (sync.get("sync_standby") or "").lower().split(","):
            continue
        status, check = status_of(keys["members/" + name]["api_url"]), checks.get(name, {})
        if status.get("state") != "running" or status.get("role") != "replica":
            continue
        voters += 1
        tags, wal = status.get("tags", {}), status.get("xlog", {})
        found = found or bool(
            check.get("healthy") and abs(time.time() - check["time"]) < 2.5 * PUBLISH_SECONDS
            and not (tags.get("nofailover") or tags.get("failover_priority") == 0 or status.get("watchdog_failed"))
            and (status.get("timeline") or 0) >= keys.get("members/" + leader, {}).get("timeline", 0)
            and max(wal.get("received_location") or 0, wal.get("replayed_location") or 0) >= lowest_eligible_lsn(keys))
    return found and voters > ((sync.get("quorum") or 0) if is_synchronous(config) else 0)


def obstacle(member: str, served: float, keys: Dict[str, Any], checks: Dict[str, Any], status_of: Callable[[str], Any]) -> str:
    """Why the member must not be fenced; empty if it must. It had been the primary for `served` seconds when the fault began."""
    if keys.get("leader") != member:
        return "not-leader"
    if keys["config"].get("pause"):
        return "paused"
    recent = [check for check in checks.values() for at in check["fences"] if time.time() - at < WINDOW_SECONDS]
    if len(recent) > 1 or recent and (recent[0]["fenced"] or served < SERVED_SECONDS):
        return "recent-fence"
    return "" if has_candidate(member, keys, checks, status_of) else "no-candidate"


class Fence:
    def __init__(self, settings: Settings, last: Dict[str, Any]) -> None:
        self.settings, self.etcd, self.last = settings, Etcd(settings), last
        self.directory = "/howdah/%s/member-check" % settings.cluster
        self.obstacle = ""
        self.published: Dict[str, Any] = {}

    def is_active(self) -> bool:
        return bool(self.last.get("active"))

    def publish(self, healthy: bool) -> None:
        """Tells the other members whether this one could take over, and when it was fenced. That record outlasts a reboot."""
        state = {"healthy": healthy and not self.is_active(), "fenced": self.is_active()}
        if all(self.published.get(key) == state[key] for key in state) and abs(time.time() - self.published["time"]) < PUBLISH_SECONDS:
            return
        known = self.published or self.etcd.below(self.directory).get(self.settings.member, {})
        self.last = self.last or known.get("last", {})
        fences = set(known.get("fences", [])) | ({self.last["at"]} if self.last else set())
        record = {"time": int(time.time()), "fences": sorted(fences)[-2:], "last": {key: self.last[key] for key in ("at", "kind", "detail") if self.last}, **state}
        self.etcd.put("%s/%s" % (self.directory, self.settings.member), record)
        self.published = record

    def find_obstacle(self, served: float) -> str:
        if not self.settings.self_fencing:
            return "disabled"
        try:
            found = obstacle(self.settings.member, served, self.etcd.below("/service/" + self.settings.cluster), self.etcd.below(self.directory),
                             lambda url: request(self.settings, url)[1])
        except ConnectionError:
            return "no-etcd"
        return found or ("operation" if is_in_operation() else "")

    def of_patroni_unit(self) -> List[Process]:
        return [process for process in processes() if "/%s\n" % self.settings.patroni_unit in process.file("cgroup")]

    def fence(self, fault: Fault) -> None:
        # Both are suspended first, so that they start no new process. After an adoption, the server runs outside Patroni's unit.
        patroni = [process for process in self.of_patroni_unit() if process.parent == 1 and process.name.startswith(("patroni", "python"))]
        postmaster = [process for process in [Process(postmaster_pid(self.settings))] if process.name in ("postgres", "postmaster")]
        for process in patroni + postmaster:
            process.signal(signal.SIGSTOP)
        server = [process for process in processes() if postmaster and process.parent == postmaster[0].pid] + postmaster
        spared = [process.identity for process in patroni]
        for process in server + self.of_patroni_unit():
            if process.identity not in spared:
                process.signal(signal.SIGKILL)
        self.last = {"at": int(time.time()), "kind": fault.kind, "detail": fault.detail, "active": True, "patroni": spared,
                     "killed": [process.identity for process in server]}
        log("fenced this member: the %s check has failed for %d s %s" % (fault.kind, time.monotonic() - fault.since, fault.detail))

    def release_if_recovered(self, healthy_seconds: float) -> None:
        alive = {process.identity: process for process in processes()}
        patroni = [alive[identity] for identity in self.last["patroni"] if identity in alive]
        if patroni:  # otherwise somebody has stopped or restarted it
            if healthy_seconds < RELEASE_SECONDS or any(identity in alive for identity in self.last["killed"]):
                return
            if self.etcd.below("/service/" + self.settings.cluster).get("leader") == self.settings.member:
                return
        for process in patroni:
            process.signal(signal.SIGKILL)  # systemd restarts it
        self.last = dict(self.last, active=False)
        log("this member is no longer fenced")
