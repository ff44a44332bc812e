"""What the probes of the member check have observed, and whether that justifies a fence. Everything here is pure.

Times are monotonic. A fault counts only for as long as it is observed: a probe that is late proves nothing.
"""

from typing import Dict, List, NamedTuple, Optional

REPORT_SECONDS = 15  # that a fault must last
PATIENT_FENCE_SECONDS = 300  # of a fault while clients commit, or none tries to
FRESH_SECONDS = 1  # the greatest age of an observation that causes a fence
SLOW_QUERY_SECONDS = 5  # after which a sample no longer shows that sessions are still waiting
FENCING_KINDS = ("disk", "server", "wal")


class Limits(NamedTuple):
    """In seconds."""

    fence: int  # of a fault that has kept clients from committing for `blocked`
    blocked: int
    candidate: int  # that a replica must have been healthy
    silent: int  # without a new record of that replica


ASYNCHRONOUS_LIMITS = Limits(fence=40, blocked=30, candidate=30, silent=25)
# A needless fence loses no commit, so a hang is tolerated only as long as a frozen host is with the shortest ttl.
SYNCHRONOUS_LIMITS = Limits(fence=15, blocked=10, candidate=12, silent=9)


class Activity(NamedTuple):
    """A sample of the server: see ACTIVITY_SQL in probes.py. NULL is the default value."""

    standby: bool = False
    flushed: str = ""
    replayed: int = 0
    wal_wait: str = ""  # of any process
    session_waits: bool = False  # a client's statement is waiting for the disk of the data or the WAL
    running_sessions: List[int] = []  # with a statement, and no wait event
    sync_wait: str = ""  # when the oldest statement that waits for a standby began
    confirmed: str = ""  # by the synchronous standbys
    synchronous: str = ""
    streams: bool = False
    startup_wait: str = ""
    checkpointer: int = 0
    physical: List[int] = []  # walsenders
    logical: Dict[str, str] = {}  # the slot of each walsender, by PID
    # Not from SQL:
    has_queued_clients: bool = False  # whose TCP connections the postmaster has not accepted
    awaits_promotion: bool = False


class Fault(NamedTuple):
    kind: str  # disk, server, wal, standby or promotion
    detail: str
    since: float
    seen: float  # when it was last known to be present
    error: str = ""  # of a disk that has failed
    prevents_commits: bool = False  # whether or not a client tries


class Attempts:
    """Of a probe whose operation can hang or fail."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.pending: Optional[Fault] = None
        self.failure: Optional[Fault] = None

    def begin(self, detail: str, now: float) -> None:
        self.pending = Fault(self.kind, detail, now, now)

    def succeed(self) -> None:
        self.failure = self.pending = None

    def fail(self, detail: str, error: str, prevents_commits: bool, now: float) -> None:
        first = self.failure or self.pending
        self.failure = Fault(self.kind, detail, first.since if first else now, now, error, prevents_commits)
        self.pending = None

    def fault(self, now: float) -> Optional[Fault]:
        """An earlier failure is not confirmed by an attempt that has only just begun."""
        pending, failure = self.pending, self.failure
        if not pending or failure and now - pending.since < REPORT_SECONDS:
            return failure
        return pending._replace(since=(failure or pending).since, seen=now)


def stalls(before: Optional[Activity], now: Activity) -> Dict[str, str]:
    """The detail of each kind of wait that has made no progress between two samples."""
    if now.standby:
        return {"promotion": now.startup_wait} if now.awaits_promotion else {}
    found = {}
    if before and before.wal_wait and now.wal_wait and before.flushed == now.flushed:
        found["wal"] = now.wal_wait
    if before and before.sync_wait and now.sync_wait:
        if before.sync_wait == now.sync_wait or before.confirmed == now.confirmed:
            found["standby"] = now.synchronous
    return found


class Evidence:
    """Each probe's thread writes only its own part."""

    def __init__(self, now: float) -> None:
        self.disk, self.server, self.query = Attempts("disk"), Attempts("server"), Attempts("")
        self.sample: Optional[Activity] = None  # None while the server cannot be queried
        self.stalls: List[Fault] = []
        self.blocked: Optional[Fault] = None  # clients have waited in every sample, and no WAL was flushed
        self.sampled = self.flushed = self.was_standby = now

    def add_sample(self, sample: Optional[Activity], now: float) -> None:
        """Ends the attempt `query`. The server was read at some time during it."""
        began = self.query.pending.since if self.query.pending else now
        self.query.succeed()
        before, self.sample = self.sample, sample
        if not sample:
            self.stalls, self.blocked = [], None
            return
        since = {fault.kind: fault.since for fault in self.stalls}
        first_seen = self.sampled if before else now
        self.stalls = [
            Fault(kind, detail, since.get(kind, first_seen), began) for kind, detail in stalls(before, sample).items()
        ]

        if before and before.flushed != sample.flushed:
            self.flushed, self.blocked = now, None
        server = self.server.fault(now)
        refuses_clients = sample.has_queued_clients and server and server.since < self.sampled
        is_blocked = not sample.standby and (sample.session_waits or refuses_clients)
        seen = now if now - began <= SLOW_QUERY_SECONDS else began
        self.blocked = Fault("", "", self.blocked.since if self.blocked else now, seen) if is_blocked else None
        self.sampled = now
        if sample.standby:
            self.was_standby = now

    def faults(self, now: float, seconds: float = REPORT_SECONDS) -> List[Fault]:
        """Those that have lasted so long. A disk that hangs causes the others, so it comes first."""
        found = [self.disk.fault(now), self.server.fault(now), *self.stalls]
        return [fault for fault in found if fault and now - fault.since >= seconds]

    def fencing_faults(self, now: float, seconds: float) -> List[Fault]:
        return [fault for fault in self.faults(now, seconds) if fault.kind in FENCING_KINDS]

    def fatal_fault(self, now: float, limits: Limits = ASYNCHRONOUS_LIMITS) -> Optional[Fault]:
        """The fault that justifies a fence. Its `seen` is that of the oldest observation that this depends on."""
        blocked, query, found = self.blocked, self.query.fault(now), []
        if query and now - query.since >= limits.blocked:  # it reads only shared memory, so no session gets on
            blocked = query
        for fault in self.fencing_faults(now, limits.fence):
            lasted = fault.seen - fault.since
            if lasted >= PATIENT_FENCE_SECONDS:
                found.append(fault)
            elif lasted >= limits.fence and fault.prevents_commits and fault.seen - self.flushed >= limits.blocked:
                found.append(fault)
            elif lasted >= limits.fence and blocked and blocked.seen - blocked.since >= limits.blocked:
                found.append(fault._replace(seen=min(fault.seen, blocked.seen)))
        fresh = [fault for fault in found if now - fault.seen <= FRESH_SECONDS]
        return next(iter(fresh + found), None)
