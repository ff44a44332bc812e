"""Whether the cluster allows its leader to fence itself. Everything here is pure.

The leader watches the cluster from the start of a fault, and measures every duration with its own monotonic clock.
"""

from typing import Dict, List, NamedTuple, Optional, Tuple

from howdah.member.evidence import ASYNCHRONOUS_LIMITS, FRESH_SECONDS, SYNCHRONOUS_LIMITS, Evidence, Fault, Limits
from howdah.patroni import RUNNING, Cluster, Status

WATCH_SECONDS = 3  # of a fault, after which the leader watches the cluster
PUBLISH_SECONDS = 4  # between two records of a member
GAP_SECONDS = 20  # between two views, after which the earlier ones no longer count
VIEW_SECONDS = 3  # the greatest age of the view that allows a fence
UNHEALTHY_SECONDS = 5  # of a fault, after which a replica is no candidate
SERVED_SECONDS = 60  # that a leader must have been healthy before a second fence
WINDOW_SECONDS = 3600
SHORTEST_TTL = 20


class Record(NamedTuple):
    """What a member check publishes in etcd. Its times are seconds since the epoch."""

    time: int = 0
    healthy: bool = False
    fenced: bool = False
    fences: List[int] = []  # the last two


class View(NamedTuple):
    """The cluster, as the leader has read it."""

    cluster: Cluster
    records: Dict[str, Record]
    statuses: Dict[str, Status]  # of the other members
    is_in_operation: bool
    wall_time: float


def electable(view: View) -> List[str]:
    """The replicas that Patroni could promote. tests/cases/promotion compares this with promotion_rule.cpp."""
    cluster = view.cluster
    voters = {
        name: status
        for name, status in view.statuses.items()
        if name in cluster.members
        and (status.state, status.role) == (RUNNING, "replica")
        and status.may_be_promoted
        and (not cluster.is_synchronous() or name.lower() in cluster.sync_members)
    }
    if cluster.is_synchronous() and len(voters) <= cluster.quorum:
        return []
    return [
        name
        for name, status in voters.items()
        if status.timeline >= cluster.member(cluster.leader).timeline
        and max(status.received_lsn, status.replayed_lsn) >= cluster.lowest_eligible_lsn()
    ]


def limits_of(cluster: Cluster) -> Limits:
    """A longer ttl shows that the DBA prefers patience."""
    is_prompt = cluster.is_synchronous() and int(cluster.config.get("ttl", 30)) <= SHORTEST_TTL
    return SYNCHRONOUS_LIMITS if is_prompt else ASYNCHRONOUS_LIMITS


def obstacle_in(view: View, member: str, served: float) -> str:
    """Other than a missing candidate. The member had been the primary for `served` seconds when the fault began."""
    if view.cluster.leader != member:
        return "not-leader"
    if view.cluster.is_paused():
        return "paused"
    recent = [
        record for record in view.records.values() for at in record.fences if view.wall_time - at < WINDOW_SECONDS
    ]
    if len(recent) > 1 or recent and (recent[0].fenced or served < SERVED_SECONDS):
        return "recent-fence"
    return "operation" if view.is_in_operation else ""


class Clearance(NamedTuple):
    """The result of all views since a fault began."""

    obstacle: str = ""  # for people; empty also while a candidate has yet to prove healthy
    viewed: float = float("-inf")
    clear_since: Optional[float] = None
    candidates: Dict[str, float] = {}  # since when each has been healthy and electable
    published: Dict[str, Tuple[int, float]] = {}  # the time in each member's record, and when that was first read
    limits: Limits = ASYNCHRONOUS_LIMITS

    def without_view(self, obstacle: str) -> "Clearance":
        return self._replace(obstacle=obstacle, clear_since=None)

    def with_view(self, view: View, member: str, served: float, began: float, now: float) -> "Clearance":
        """The keys in etcd were read between `began` and `now`."""
        known = self if now - self.viewed <= GAP_SECONDS else Clearance()
        limits = limits_of(view.cluster)
        published = {name: (record.time, now) for name, record in view.records.items()}
        published.update({name: old for name, old in known.published.items() if published.get(name, ())[:1] == old[:1]})
        candidates = {
            name: known.candidates.get(name, now)
            for name in electable(view)
            if view.records.get(name, Record()).healthy and now - published[name][1] <= limits.silent
        }
        obstacle = obstacle_in(view, member, served) or ("" if candidates else "no-candidate")
        is_clear = not obstacle and began - min(candidates.values()) >= limits.candidate
        clear_since = None if not is_clear else now if known.clear_since is None else known.clear_since
        return Clearance(obstacle, began, clear_since, candidates, published, limits)


def fault_to_fence(evidence: Evidence, clearance: Clearance, now: float) -> Optional[Fault]:
    """It has just been observed, and after the last obstacle cleared."""
    fault = evidence.fatal_fault(now, clearance.limits)
    if not fault or clearance.clear_since is None or now - clearance.viewed > VIEW_SECONDS:
        return None
    return fault if fault.seen > clearance.clear_since and now - fault.seen <= FRESH_SECONDS else None
