"""Random schedules of faults, and what must hold for each. Nothing here uses the code under test."""

import random
from dataclasses import dataclass, field

REPLICAS = ("pg2", "pg3")


@dataclass
class Span:
    start: float
    end: float
    kind: str = ""


def span_at(spans, time):
    for span in spans:
        if span.start <= time < span.end:
            return span
    return None


def overlaps(spans, start, end):
    return any(span.start < end and start < span.end for span in spans)


@dataclass
class Schedule:
    # Of the leader. The kinds: wal-hang, wal-error, tablespace-hang, postmaster-hang, server-hang (of all its
    # processes), and slow-probe, which is no fault.
    faults: list = field(default_factory=list)
    writes: list = field(default_factory=list)  # clients try to commit; during a postmaster-hang, over new connections
    stalls: dict = field(default_factory=lambda: {name: [] for name in REPLICAS})
    dead_checks: dict = field(default_factory=lambda: {name: [] for name in REPLICAS})
    obstacles: list = field(default_factory=list)  # pause, operation or etcd
    slow_queries: list = field(default_factory=list)
    end: float = 0
    is_synchronous: bool = False  # with ttl 20

    def blocks_clients(self, time):
        fault = span_at(self.faults, time)
        kind = fault.kind if fault else ""
        return kind == "server-hang" or kind in ("wal-hang", "postmaster-hang") and bool(span_at(self.writes, time))


def random_schedule(seed):
    chance = random.Random(seed)
    schedule, start = Schedule(is_synchronous=seed % 2 == 1), chance.uniform(6, 12)
    lengths = (5, 60) if schedule.is_synchronous else (20, 100)
    for _ in range(chance.choice((1, 1, 1, 2))):
        length = chance.uniform(305, 330) if chance.random() < 0.04 else chance.uniform(*lengths)
        kind = chance.choice(
            ["wal-hang"] * 6 + ["wal-error", "tablespace-hang", "postmaster-hang", "server-hang", "slow-probe"]
        )
        fault = Span(start, start + (min(length, 250) if kind == "slow-probe" else length), kind)
        schedule.faults.append(fault)

        def around():
            """Its end is often close to that of the fault, where a stale sample matters."""
            begin = chance.uniform(fault.start - 5, fault.end)
            return begin, chance.choice((fault.end + chance.uniform(-3, 3), begin + chance.uniform(1, 60)))

        if kind == "wal-hang" and chance.random() < 0.4:  # shared storage
            for name in REPLICAS:
                schedule.stalls[name].append(Span(start + chance.uniform(-3, 3), fault.end - chance.uniform(-3, 15)))
            if chance.random() < 0.4:
                schedule.obstacles.append(
                    Span(start + chance.uniform(0, 10), fault.end - chance.uniform(0, 15), "etcd")
                )
        for name in REPLICAS:
            for spans in (schedule.stalls[name], schedule.dead_checks[name]):
                if chance.random() < 0.15:
                    spans.append(Span(*around()))
        if chance.random() < 0.3:
            schedule.obstacles.append(Span(*around(), chance.choice(("pause", "operation", "etcd"))))
        if chance.random() < 0.2:
            schedule.slow_queries.append(Span(*around()))
        start = fault.end + chance.uniform(2, 20)
    schedule.end = schedule.faults[-1].end + 8
    first_write = chance.choice((0, 0, 0, 0, chance.uniform(0, schedule.end), schedule.end))
    schedule.writes.append(Span(first_write, schedule.end))
    return schedule


def needless(schedule, time):
    """Why a fence at that time is wrong; empty if it is not. The allowances are the times that detection needs."""
    fault = span_at(schedule.faults, time) or span_at(schedule.faults, time - 1)
    if not fault or fault.kind == "slow-probe":
        return "the leader is healthy"
    fence, blocked, healthy, silent = (15, 10, 12, 19) if schedule.is_synchronous else (40, 30, 30, 35)
    was_blocked = all(schedule.blocks_clients(time - age) for age in range(1, blocked))
    if time - fault.start < (fence if was_blocked or fault.kind == "wal-error" else 300):
        return "too early"
    if any(span.start < time - 0.1 and min(time, fault.end) < span.end for span in schedule.obstacles):
        return "the fault has not outlasted an obstacle"

    def is_candidate(name):
        was_stalled = any(
            max(span.start + 15, time - healthy) < min(span.end, time - 5) for span in schedule.stalls[name]
        )
        return not was_stalled and not any(span.start + silent < time < span.end for span in schedule.dead_checks[name])

    return "" if any(map(is_candidate, REPLICAS)) else "no replica has been healthy for long enough"


def deadline(schedule):
    """When the leader must have been fenced; None if it need not be."""
    for fault in schedule.faults:
        troubles = schedule.obstacles + schedule.slow_queries
        for begin in sorted(
            [fault.start] + [span.end for span in troubles + schedule.writes if span.end > fault.start]
        ):
            is_urgent = schedule.blocks_clients(begin) or fault.kind == "wal-error"
            end = begin + ((27 if schedule.is_synchronous else 52) if is_urgent else 312)
            replicas = [schedule.stalls[name] + schedule.dead_checks[name] for name in REPLICAS]
            has_candidate = any(not overlaps(spans, begin - 15, end) for spans in replicas)
            if fault.kind != "slow-probe" and end < fault.end and has_candidate and not overlaps(troubles, begin, end):
                return end
    return None
