"""Fences a leader that cannot serve, and releases its lock, so that Patroni elects another member.

The fence suspends Patroni and kills PostgreSQL. A process that waits for a disk does not exit, but with SIGKILL pending
it runs no more of its own code, so it cannot acknowledge a commit when the disk returns. Patroni is not killed, because
systemd would restart it in time to renew the lock.
"""

import json
import signal
import time
from typing import List, NamedTuple, Optional

from howdah.member.clearance import (
    PUBLISH_SECONDS,
    UNHEALTHY_SECONDS,
    WATCH_SECONDS,
    Clearance,
    Record,
    View,
    fault_to_fence,
)
from howdah.member.evidence import Evidence, Fault
from howdah.member.probes import postmaster_pid
from howdah.member.processes import Process, is_in_operation, log, processes
from howdah.member.settings import Settings
from howdah.patroni import Cluster, keys_directory, read_cluster
from howdah.rest import Json

WATCH_PERIOD = 2
RELEASE_SECONDS = 30  # without a fault


class FenceEvent(NamedTuple):
    at: int
    kind: str
    detail: str
    active: bool = False
    patroni: List[str] = []  # the identities of the suspended processes
    killed: List[str] = []


def parse_record(values: Json) -> Record:
    return Record(**{name: values[name] for name in Record._fields if name in values})


class Fence:
    """watch() and publish() each run in their own thread."""

    def __init__(self, settings: Settings, evidence: Evidence, last: Json) -> None:
        self.settings, self.evidence, self.etcd = settings, evidence, settings.etcd()
        self.directory = "/howdah/%s/member-check" % settings.cluster
        self.leader_key = keys_directory(settings.cluster) + "/leader"
        self.last = FenceEvent(**last) if last else None
        self.clearance = Clearance()
        self.published: Optional[Record] = None
        self.was_faulty = time.monotonic()
        self.logged_obstacle = ""

    def is_active(self) -> bool:
        return bool(self.last and self.last.active)

    def cluster(self) -> Cluster:
        return read_cluster(self.etcd, self.settings.cluster)

    def due_fault(self) -> Optional[Fault]:
        return self.evidence.fatal_fault(time.monotonic(), self.clearance.limits)

    def decide(self) -> None:
        now = time.monotonic()
        fault = fault_to_fence(self.evidence, self.clearance, now)
        if fault:
            self.fence(fault)
            log(
                "fenced this member: the %s check has failed for %d s %s"
                % (fault.kind, now - fault.since, fault.detail)
            )

    def watch(self) -> None:
        now = time.monotonic()
        faults = self.evidence.fencing_faults(now, WATCH_SECONDS)
        if self.evidence.faults(now):
            self.was_faulty = now
        if self.last and self.last.active:
            self.clearance = Clearance()
            self.release_if_recovered(self.last)
        elif not faults:
            self.clearance = Clearance()
        elif not self.settings.self_fencing:
            self.clearance = Clearance("disabled")
        else:
            self.update_clearance(min(fault.since for fault in faults) - self.evidence.was_standby)
            self.decide()
        if self.last and self.last.active:
            self.release_lock(self.last)

        fault = self.due_fault()
        obstacle = self.clearance.obstacle if fault else ""
        if fault and obstacle not in ("", self.logged_obstacle):
            log("the %s check is failing, but this member is not fenced: %s" % (fault.kind, obstacle))
        self.logged_obstacle = obstacle

    def update_clearance(self, served: float) -> None:
        """The keys are read again after the members, which can take seconds to respond. Their positions are compared
        with the earlier one of the leader.
        """
        member = self.settings.member
        try:
            cluster = self.cluster()
            if cluster.leader != member:
                self.clearance = Clearance("not-leader")
                return
            statuses = {
                name: self.settings.patroni(each.url).status()
                for name, each in cluster.members.items()
                if name != member
            }
            began = time.monotonic()
            records = {name: parse_record(values) for name, values in self.etcd.below(self.directory).items()}
            view = View(
                self.cluster()._replace(leader_lsn=cluster.leader_lsn),
                records,
                statuses,
                is_in_operation(),
                time.time(),
            )
        except ConnectionError:
            self.clearance = self.clearance.without_view("no-etcd")
            return
        self.clearance = self.clearance.with_view(view, member, served, began, time.monotonic())

    def publish(self) -> None:
        """Tells the other members whether this one could be promoted, and when it was fenced. That outlasts a reboot."""
        is_fenced = self.is_active()
        if not (is_fenced or self.settings.self_fencing and (self.evidence.sample or self.published)):
            return
        known = self.published
        if not known:
            stored = self.etcd.below(self.directory).get(self.settings.member, {})
            known = parse_record(stored)._replace(time=0)
            if not self.last and stored.get("last"):
                self.last = FenceEvent(**stored["last"])
        last = self.last
        record = Record(
            time=int(time.time()),
            healthy=not is_fenced and not self.evidence.faults(time.monotonic(), UNHEALTHY_SECONDS),
            fenced=is_fenced,
            fences=sorted(set(known.fences + ([last.at] if last else [])))[-2:],
        )
        if record != known._replace(time=record.time) or abs(record.time - known.time) >= PUBLISH_SECONDS:
            cause = {"at": last.at, "kind": last.kind, "detail": last.detail} if last else {}
            self.etcd.put(
                "%s/%s" % (self.directory, self.settings.member), json.dumps(dict(record._asdict(), last=cause))
            )
            self.published = record

    def of_patroni_unit(self) -> List[Process]:
        return [process for process in processes() if "/%s\n" % self.settings.patroni_unit in process.file("cgroup")]

    def fence(self, fault: Fault) -> None:
        """Both are suspended first, so that they start no new process. After an adoption, the server runs outside
        Patroni's unit.
        """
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
        killed = [process.identity for process in server]
        self.last = FenceEvent(int(time.time()), fault.kind, fault.detail, True, spared, killed)

    def release_lock(self, last: FenceEvent) -> None:
        """Only this member's own, and only while the fence is intact: nobody has resumed Patroni or started a server.
        Otherwise the lock expires.
        """
        states = {process.identity: process.state for process in processes()}
        postmaster = Process(postmaster_pid(self.settings))
        is_suspended = last.patroni and all(states.get(identity) in ("T", "D") for identity in last.patroni)
        is_killed = last.killed and (not postmaster.is_alive() or postmaster.identity in last.killed)
        if is_suspended and is_killed and self.etcd.get(self.leader_key) == self.settings.member:
            if self.etcd.delete_if(self.leader_key, self.settings.member):
                log("released the leader lock")

    def release_if_recovered(self, last: FenceEvent) -> None:
        alive = {process.identity: process for process in processes()}
        patroni = [alive[identity] for identity in last.patroni if identity in alive]
        if patroni:  # otherwise somebody has stopped or restarted it
            if time.monotonic() - self.was_faulty < RELEASE_SECONDS or any(
                identity in alive for identity in last.killed
            ):
                return
            if self.cluster().leader == self.settings.member:
                return
        for process in patroni:
            process.signal(signal.SIGKILL)  # systemd restarts it
        self.last = last._replace(active=False)
        log("this member is no longer fenced")
