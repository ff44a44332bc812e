"""The kinds of interruption, and the points at which a deploy is interrupted: found from the journal of one that nothing disturbs."""

import dataclasses
import datetime
import signal
import time

from bench import events, lab, later, on

# The user waits so long for a host that is cut before Ctrl-C.
PATIENCE = 8


@dataclasses.dataclass(frozen=True)
class Point:
    """At the end of a step, or so many seconds after its start."""

    step: str
    after: float | None = None

    @property
    def host(self):
        return self.step.split("/")[0]

    @property
    def kind(self):
        return self.step.split("/", 1)[1]

    def __str__(self):
        return f"{self.step} end" if self.after is None else f"{self.step} +{self.after:.1f} s"

    def reach(self, deploy):
        if self.after is None:
            return deploy.await_event("step-finished", self.step)
        if not deploy.await_event("step-started", self.step):
            return False
        time.sleep(self.after)  # the point itself, no condition
        return not any(event["event"] == "step-finished" and event["step"] == self.step for event in events(deploy.journal))


# --- kinds: what is done to a deploy at a point; each leaves the hosts reachable and powered --------------------------------------


def kill(deploy, _host):
    deploy.signal(signal.SIGKILL)
    deploy.wait()


def interrupt(deploy, _host):
    deploy.signal(signal.SIGINT)
    deploy.wait()


def cut_for(seconds):
    def cut(deploy, host):
        lab("cut", host)
        healing = later(seconds, lambda: lab("heal", host))
        deploy.wait()
        healing.join()

    return cut


def cut_and_give_up(deploy, host):
    """The network stays away until the user has stopped the run."""
    lab("cut", host)
    later(PATIENCE, lambda: deploy.signal(signal.SIGINT))
    deploy.wait()
    lab("heal", host)


def cut_until_it_fails(deploy, host):
    lab("cut", host)
    deploy.wait()
    lab("heal", host)


def cut_and_kill(deploy, host):
    """The host never learns that the run has died: its connection, and its lock, look alive there."""
    lab("cut", host)
    deploy.signal(signal.SIGKILL)
    deploy.wait()
    lab("heal", host)


def power(deploy, host):
    lab("kill", host)
    lab("start", host)
    deploy.wait()
    lab("wait", host)


def power_all(deploy, _host):
    lab("kill", "pg1", "pg2", "pg3", "lb1")
    deploy.signal(signal.SIGKILL)
    deploy.wait()
    lab("start", "pg1", "pg2", "pg3", "lb1")
    lab("wait", "pg1", "pg2", "pg3", "lb1")


def reboot(deploy, host):
    before = on(host, "cat /proc/sys/kernel/random/boot_id").strip()
    on(host, "systemctl --no-block reboot", check=False)
    deploy.wait()
    deadline = time.monotonic() + 120
    while time.monotonic() < deadline:
        lab("wait", host)
        if on(host, "cat /proc/sys/kernel/random/boot_id", check=False).strip() not in ("", before):
            return
        time.sleep(0.5)


KINDS = {
    "kill -9": kill,
    "Ctrl-C": interrupt,
    "cut 5 s": cut_for(5),
    "cut 60 s": cut_for(60),
    "cut, Ctrl-C": cut_and_give_up,
    "cut for good": cut_until_it_fails,
    "cut, kill -9": cut_and_kill,
    "power": power,
    "power of all": power_all,
    "reboot": reboot,
}


@dataclasses.dataclass(frozen=True)
class Case:
    kind: str
    point: Point

    def __str__(self):
        return f"{self.kind} at {self.point}"


def trace(events):
    """The steps of an undisturbed run in the order of their ends, with their durations in seconds."""
    ended = [event for event in events if event["event"] == "step-finished"]
    ended.sort(key=lambda event: datetime.datetime.fromisoformat(event["time"].replace("Z", "+00:00")))
    return [(event["step"], event["ms"] / 1000) for event in ended]


def middles(steps, nth=0):
    """The middle of one step of each kind: of that host which is the nth to have it."""
    by_kind = {}
    for step, seconds in sorted(steps):
        by_kind.setdefault(step.split("/", 1)[1], []).append(Point(step, round(seconds / 2, 2)))
    return {kind: points[min(nth, len(points) - 1)] for kind, points in by_kind.items()}


def all_cases(steps):
    """In the same order for every undisturbed run of one plan: labs that share the cases number them alike."""
    first, second = middles(steps), middles(steps, 1)
    cases = [Case("kill -9", Point(step)) for step, _ in sorted(steps)]
    cases += [Case("kill -9", point) for point in first.values()]
    cases += [Case("power", point) for point in first.values()]
    cases += [Case("power", second["patroni"])]
    cases += [Case("reboot", second[kind]) for kind in ("disks", "etcd", "patroni", "haproxy", "backup-schedule")]
    cases += [Case("reboot", first[kind]) for kind in ("patroni", "stanza", "first-backup")]
    cases += [Case("Ctrl-C", first[kind]) for kind in ("disks", "etcd", "haproxy", "patroni", "stanza", "databases", "first-backup")]
    cases += [Case("cut 5 s", second[kind]) for kind in ("disks", "etcd", "patroni-files", "patroni")]
    cases += [Case("cut 5 s", first[kind]) for kind in ("patroni", "databases", "first-backup")]
    cases += [Case("cut 60 s", point) for point in (first["patroni"], second["patroni"], first["first-backup"])]
    cases += [Case("cut, Ctrl-C", point) for point in (second["etcd"], first["patroni"], first["first-backup"])]
    cases += [Case("cut, kill -9", point) for point in (first["disks"], second["patroni"], first["first-backup"])]
    cases += [Case("cut for good", second["patroni"])]
    cases += [Case("power of all", point) for point in (second["etcd"], first["patroni"], second["patroni"])]
    return cases


# What a deploy does in which order. Steps that stand together run beside each other, or go on by themselves when their deploy is gone. One that is
# not named here comes with the first.
STAGES = [
    "pg1/disks pg2/etcd pg3/etcd lb1/haproxy",
    "pg1/etcd pg2/disks pg3/disks pg1/etcd-health pg2/etcd-health pg3/etcd-health",
    "pg1/patroni-files pg2/patroni-files pg3/patroni-files",
    "pg1/patroni pg2/backup-schedule pg3/backup-schedule",
    "pg1/repository",
    "pg1/stanza pg1/databases pg1/first-backup pg2/patroni pg3/patroni",
    "pg1/backup-schedule pg1/dynamic-config",
]
# After these, the deploy may go on to its end.
SURVIVED = ("cut 5 s", "cut 60 s", "cut for good", "power", "reboot")
MOST_IN_TURN = 3


def stage(case):
    return next((number for number, steps in enumerate(STAGES) if case.point.step in steps.split()), 0)


def in_turn(cases):
    """A list for each cluster, whose deploys are interrupted in turn: each later than the one before, the last of them perhaps survives."""
    last = sorted((case for case in cases if case.kind in SURVIVED), key=stage, reverse=True)
    others = sorted((case for case in cases if case.kind not in SURVIVED), key=stage, reverse=True)
    clusters = []
    while last or others:
        turn = [last.pop(0) if last else others.pop(0)]
        while len(turn) < MOST_IN_TURN:
            earlier = next((case for case in others if stage(case) < stage(turn[0])), None)
            if earlier is None:
                break
            others.remove(earlier)
            turn.insert(0, earlier)
        clusters.append(turn)
    return clusters


def short_selection(steps):
    """Each kind of interruption, where it has hurt or could most: a list for each cluster, in the order of its deploy.

    Only the last of a list may leave its deploy alive: that one might come to its end."""
    first, second = middles(steps), middles(steps, 1)
    return [
        [Case("kill -9", first["disks"]), Case("Ctrl-C", first["patroni"]), Case("kill -9", first["first-backup"])],
        [Case("cut, Ctrl-C", second["etcd"]), Case("kill -9", first["patroni"]), Case("cut, kill -9", first["first-backup"])],
        [Case("power of all", first["patroni"]), Case("cut 5 s", second["patroni"])],
        [Case("power", first["etcd"])],
        [Case("reboot", second["patroni"])],
    ]
