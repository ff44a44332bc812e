"""Runs the fences of three members through a schedule, with a fake clock, disks, server, etcd and Patroni.

A request that takes time runs the other tasks meanwhile, as their threads would.
"""

import heapq
import itertools
import json
import math
import random
from types import SimpleNamespace

from howdah.member import fence
from howdah.member.evidence import Activity, Evidence
from howdah.member.probes import probe_period
from howdah.patroni import Status
from schedules import REPLICAS, span_at

REPLICA_STATUS = Status(state="running", role="replica", may_be_promoted=True, timeline=1)
KEYS = {"leader": "pg1", **{"members/" + name: {"timeline": 1} for name in ("pg1", *REPLICAS)}}
SYNC = {"leader": "pg1", "sync_standby": "pg2,pg3"}


class Fenced(Exception):
    pass


class Simulation:
    def __init__(self, schedule, seed):
        self.schedule, self.chance = schedule, random.Random(seed)
        self.now, self.events, self.order, self.records = 0.0, [], itertools.count(), {}

    def monotonic(self):
        return self.now

    def time(self):
        return 1.8e9 + self.now

    def has_obstacle(self, kind):
        return span_at((span for span in self.schedule.obstacles if span.kind == kind), self.now)

    def start(self, task):
        """A task is a generator of the seconds for which it sleeps."""
        heapq.heappush(self.events, (self.now + self.chance.uniform(0, 2), next(self.order), task))

    def run_until(self, end):
        while self.events and self.events[0][0] <= end:
            due, _, task = heapq.heappop(self.events)
            self.now = max(self.now, due)
            seconds = next(task, None)
            if seconds is not None:
                heapq.heappush(self.events, (self.now + seconds, next(self.order), task))
        self.now = max(self.now, end)

    def repeat(self, seconds, action, dead=()):
        while self.now < self.schedule.end:
            try:
                if not span_at(dead, self.now):
                    action()
            except ConnectionError:
                pass
            yield seconds

    def below(self, directory):
        if self.has_obstacle("etcd"):
            self.run_until(self.now + self.chance.uniform(0, 9))
            raise ConnectionError
        if directory.startswith("/service/"):
            config = {"synchronous_mode": self.schedule.is_synchronous, "ttl": 20}
            return dict(KEYS, config=dict(config, pause=bool(self.has_obstacle("pause"))), sync=SYNC)
        return dict(self.records)

    def put(self, key, text):
        """A write that has timed out can still be committed when etcd returns."""

        def commit(delay):
            yield delay
            self.records[key.rpartition("/")[2]] = json.loads(text)

        outage = self.has_obstacle("etcd")
        if not outage:
            self.records[key.rpartition("/")[2]] = json.loads(text)
            return
        if self.chance.random() < 0.2:
            heapq.heappush(self.events, (self.now, next(self.order), commit(outage.end - self.now)))
        raise ConnectionError

    def attempts(self, attempts, spans, period):
        while self.now < self.schedule.end:
            attempts.begin("", self.now)
            span = span_at(spans, self.now)
            if span and span.kind == "wal-error":
                attempts.fail("", "EIO", True, self.now)
            else:
                while span:
                    yield span.end - self.now + 0.01
                    span = span_at(spans, self.now)
                attempts.succeed()
            yield period()

    def activity(self):
        """On a healthy server, a sample often finds a commit in its flush. Background processes also write WAL."""
        fault, writes = span_at(self.schedule.faults, self.now), span_at(self.schedule.writes, self.now)
        kind = fault.kind if fault else ""
        if kind == "wal-error":
            return None
        is_stuck = kind in ("wal-hang", "postmaster-hang")
        commits = bool(writes) and not is_stuck and self.chance.random() < 0.5
        return Activity(
            flushed=str(fault.start if is_stuck else self.now if writes else math.floor(self.now / 1000)),
            wal_wait="WALWrite" if kind == "wal-hang" or commits else "",
            session_waits=kind == "wal-hang" and bool(writes) or commits,
            has_queued_clients=kind == "postmaster-hang" and bool(writes),
        )

    def samples(self, evidence, period):
        while self.now < self.schedule.end:
            evidence.query.begin("", self.now)
            fault = span_at(self.schedule.faults, self.now)
            if fault and fault.kind == "server-hang":
                yield fault.end - self.now
            seconds = 6 if span_at(self.schedule.slow_queries, self.now) else 0.02
            yield self.chance.uniform(0, seconds)
            sample = self.activity()
            yield self.chance.uniform(0, seconds)
            evidence.add_sample(sample, self.now)
            yield period()

    def stop(self, _):
        raise Fenced

    def add_member(self, name):
        api = SimpleNamespace(status=lambda: REPLICA_STATUS)
        settings = SimpleNamespace(
            cluster="demo", member=name, self_fencing=True, etcd=lambda: self, patroni=lambda _: api
        )
        evidence = Evidence(-1000)
        member = fence.Fence(settings, evidence, {})
        member.fence = self.stop
        self.start(self.repeat(fence.WATCH_PERIOD, member.publish, self.schedule.dead_checks.get(name, ())))
        if name in REPLICAS:
            evidence.add_sample(Activity(standby=True), 0)
            self.start(self.attempts(evidence.disk, self.schedule.stalls[name], lambda: 5))
            return

        def period():
            return probe_period(evidence, self.now)

        hangs = [span for span in self.schedule.faults if span.kind in ("postmaster-hang", "server-hang")]
        self.start(self.attempts(evidence.server, hangs, period))
        self.start(self.attempts(evidence.disk, [span for span in self.schedule.faults if span not in hangs], period))
        self.start(self.samples(evidence, period))
        self.start(self.repeat(fence.WATCH_PERIOD, member.watch))

    def patch(self, monkeypatch):
        monkeypatch.setattr(fence, "time", self)
        monkeypatch.setattr(fence, "log", lambda _: None)
        monkeypatch.setattr(fence, "is_in_operation", lambda: bool(self.has_obstacle("operation")))

    def fence_time(self, monkeypatch):
        """None if the leader is not fenced."""
        self.patch(monkeypatch)
        for name in ("pg1", *REPLICAS):
            self.add_member(name)
        try:
            self.run_until(self.schedule.end)
        except Fenced:
            return self.now
        return None
