"""Decides whether a member is ready, has failed, needs a repair, or needs more time. Nothing here has side effects."""

from typing import NamedTuple, Optional

from howdah.patroni import CREATING_REPLICA, FAILED, HEALTHY, INITIALIZING, RUNNING as SERVER_RUNNING, STARTING
from howdah.wait.observe import Observation, Replay
from howdah.wait.order import BOOTSTRAP, CAUGHT_UP, OTHERS_RUNNING, PRIMARY, RECOVERED, RUNNING, STANDBY_LEADER
from howdah.wait.order import WaitOrder

READY, WAIT, FAIL = "ready", "wait", "fail"
RESTART, REINITIALIZE, WRITE_ON_LEADER = "restart", "reinitialize", "write-on-leader"

CAUGHT_UP_BYTES = 16 << 20
AWAITED = {"": "answer", CREATING_REPLICA: "copy", INITIALIZING: "initdb", STARTING: "start", SERVER_RUNNING: "role"}


class Decision(NamedTuple):
    action: str
    text: str = ""  # what is awaited, the error, or the reason for the repair


class History(NamedTuple):
    """What earlier observations add to the latest one. Times are seconds since the wait began."""

    leader_seen: float = 0
    up_since: Optional[float] = None
    failed_polls: int = 0  # in a row
    failed_starts: int = 0  # Patroni tries again in every cycle, and reports other states in between
    starting_polls: int = 0
    repairs: int = 0
    was_restarted: bool = False
    advanced: float = 0  # when the replay last did
    least_lag: int = 1 << 62
    replayed: str = ""


def remember(history: History, seen: Observation) -> History:
    has_failed, lag, replayed = seen.status.state in FAILED, seen.replay.lag, seen.replay.lsn or history.replayed
    has_advanced = replayed != history.replayed if lag is None else lag < history.least_lag
    return history._replace(
        leader_seen=seen.time if seen.journal.follows_leader() else history.leader_seen,
        up_since=seen.time if seen.is_up and history.up_since is None else history.up_since,
        failed_polls=history.failed_polls + 1 if has_failed else 0 if seen.status.state else history.failed_polls,
        failed_starts=history.failed_starts + (has_failed and not history.failed_polls),
        starting_polls=history.starting_polls + (seen.status.state == STARTING),
        advanced=seen.time if has_advanced else history.advanced,
        least_lag=history.least_lag if lag is None else min(lag, history.least_lag),
        replayed=replayed,
    )


def after_repair(history: History, action: str) -> History:
    if action == REINITIALIZE:
        return history._replace(repairs=history.repairs + 1, failed_starts=0, failed_polls=0)
    return history._replace(was_restarted=history.was_restarted or action == RESTART)


def decide(order: WaitOrder, history: History, seen: Observation) -> Decision:
    if order.goal == CAUGHT_UP:
        return decide_replay(order.member, seen.replay, seen.time - history.advanced)
    if order.goal == OTHERS_RUNNING:
        running = [member.name for member in seen.cluster.members if member.state in HEALTHY]
        absent = " ".join(name for name in order.others if name not in running)
        text = "%s cannot be stopped while these members are not running: %s" % (order.member, absent)
        return bounded(text, seen.time, 120) if absent else Decision(READY)
    if history.up_since is not None:
        return decide_election(order, history, seen, seen.time - history.up_since)
    if seen.unit_fails:
        return Decision(FAIL, order.unit + " keeps failing")
    return decide_by_journal(order, history, seen) or decide_by_state(order, history, seen)


def bounded(text: str, seconds: float, limit: float) -> Decision:
    return Decision(WAIT, text) if seconds < limit else Decision(FAIL, "howdah-error update-blocked " + text)


def decide_replay(member: str, replay: Replay, idle_seconds: float) -> Decision:
    """A member that replays WAL from the archive has time for as long as it advances."""
    if replay.is_primary or replay.lag is not None and (replay.is_delayed or replay.lag < CAUGHT_UP_BYTES):
        return Decision(READY)
    if replay.lag is None:
        return bounded(member + " is not streaming from the leader", idle_seconds, 120)
    return bounded(member + " is not catching up with the leader", idle_seconds, 3000)


def decide_election(order: WaitOrder, history: History, seen: Observation, seconds: float) -> Decision:
    """A member holds the leader lock before its promotion is complete, and during crash recovery."""
    leads = seen.status.is_leader() and seen.status.role != "replica"
    follows = order.needs_leader and seen.cluster.leader() not in ("", order.member)
    if leads or follows or not (order.needs_leader or order.goal == PRIMARY):
        # Patroni creates no roles after such a restart. A run that may replace a bootstrap creates them itself.
        lacks_roles = history.was_restarted and (not order.replaces or history.repairs > 0)
        return Decision(FAIL, "howdah-error bootstrap-lost-etcd") if lacks_roles else Decision(READY)
    if seconds >= 45 and seen.is_site_unconfirmed:
        return Decision(FAIL, "howdah-error site-unconfirmed")
    return Decision(WAIT, "leader") if seconds < 180 else Decision(FAIL, "howdah-error no-leader-elected")


def decide_by_journal(order: WaitOrder, history: History, seen: Observation) -> Optional[Decision]:
    journal = seen.journal
    if journal.failed_base_backups() >= 10:
        return Decision(FAIL, "the base backup from the leader failed repeatedly")
    # The first member has nobody to wait for. The key of a leader that has died expires in 30 s.
    if order.goal in (PRIMARY, STANDBY_LEADER) and journal.waits_for_bootstrap() >= 6:
        cause = "etcd still has keys of an earlier cluster with this name"
        return replace_data(order, history, seen, cause, "howdah-error etcd-earlier-cluster")
    if order.goal != PRIMARY and seen.time - history.leader_seen >= 300 and journal.still_waits_for_bootstrap():
        members = seen.cluster.members  # one that still replays its WAL may become the leader
        if members and not seen.cluster.leader() and all(member.state != STARTING for member in members):
            return Decision(FAIL, "howdah-error replica-no-leader")
    # Without etcd, Patroni demotes its new server, and waits for the end of a recovery that has none.
    if order.goal == PRIMARY and not history.was_restarted and journal.waits_for_recovery() >= 5:
        return Decision(RESTART, "Patroni lost its connection to etcd during bootstrap")
    if journal.control_file_error():
        return Decision(FAIL, "howdah-error data-unreadable %s: %s" % (order.data, journal.control_file_error()))
    if journal.lacks_files() or journal.lacks_checkpoint() and not awaits_rewind(order, seen):
        return replace_data(order, history, seen, "the data directory is incomplete", "howdah-error data-incomplete")
    return None


def decide_by_state(order: WaitOrder, history: History, seen: Observation) -> Decision:
    state = seen.status.state
    if awaits_rewind(order, seen):
        if seen.journal.reports_no_leader() and not seen.was_recovered and seen.time - history.leader_seen >= 180:
            return Decision(FAIL, "howdah-error rewind-no-leader")
    elif state in FAILED and (history.failed_polls >= 10 or history.failed_starts >= 4):
        return Decision(FAIL, "PostgreSQL failed to start")
    # pg_rewind takes the leader's next write for the end of the replay, which an idle leader never reaches.
    if order.goal == RUNNING and state == STARTING and history.starting_polls % 5 == 3:
        return Decision(WRITE_ON_LEADER)
    return Decision(WAIT, AWAITED.get(state, "state " + state))


def awaits_rewind(order: WaitOrder, seen: Observation) -> bool:
    """Patroni rewinds diverged data once there is a leader. It checks once in a cycle, and not during a promotion.

    Data that is half rewound looks like a base backup that was recovered.
    """
    if order.goal != RUNNING or not seen.journal.has_diverged():
        return False
    return seen.journal.is_rewinding() if seen.was_recovered else seen.journal.diverged_starts_with_leader() < 3


def replace_data(order: WaitOrder, history: History, seen: Observation, cause: str, error: str) -> Optional[Decision]:
    """Data is moved aside once, and only if nobody ever wrote to it, or a leader has it all."""
    if not order.replaces or history.repairs or order.replaces == RECOVERED and not seen.was_recovered:
        return Decision(FAIL, error)
    if order.replaces == BOOTSTRAP:
        return Decision(REINITIALIZE, cause) if seen.never_had_leader else Decision(FAIL, error)
    if seen.cluster.is_paused:
        return Decision(FAIL, "howdah-error reinit-paused")
    if seen.cluster.leader():
        return Decision(REINITIALIZE, cause)
    is_hopeless = seen.cluster.members and seen.time - history.leader_seen >= 120
    return Decision(FAIL, "howdah-error reinit-no-leader") if is_hopeless else None
