"""SECONDS PID UNIT PATTERN: terminates the process PID when its work has not advanced for that long.

The work is that of the systemd unit, of the processes whose command line matches, or else of PID and its descendants.
This file imports no other module of the package, so that shell scripts can run it with watch_progress.sh.
"""

import os
import re
import signal
import sys
import time
from contextlib import suppress
from typing import Callable, Dict, List, NamedTuple

# A process that only polls stays below both.
BYTES_PER_SECOND, CPU_SHARE = 64 << 10, 0.02
START_BYTES, START_CPU_SECONDS = 8 << 20, 1  # what a program needs only to start, as a retried restore_command does
KILL_AFTER_SECONDS = 60
INTERPRETER = re.compile(r"(ba|da)?sh$|python|platform-python|patroni")
SESSION = re.compile(r"postgres: (\S+: )?postgres .* \[local\]")  # of Howdah or pgBackRest, on a running member
CHECKPOINTER = re.compile(r"postgres: (\S+: )?checkpointer")
NOT_WORKING = re.compile(r" (idle|waiting)\b")


class Sample(NamedTuple):
    name: str
    title: str
    state: str
    parent: int
    group: str
    transferred: int
    cpu_seconds: float
    switches: int


def proc_file(pid: int, name: str) -> str:
    try:
        with open("/proc/%d/%s" % (pid, name), encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:
        return ""


def stat_of(pid: int) -> List[str]:
    """The fields from the state on."""
    return proc_file(pid, "stat").rpartition(") ")[2].split() or ["X"] + ["0"] * 12


def sample_of(pid: int) -> Sample:
    """The I/O of the main thread only: that of a process includes its children, once they have exited."""
    stat = stat_of(pid)
    counters = re.findall(r"(?m)^(?:rchar|wchar|read_bytes|write_bytes): (\d+)", proc_file(pid, "task/%d/io" % pid))
    return Sample(
        name=proc_file(pid, "comm").strip(),
        title=proc_file(pid, "cmdline").replace("\0", " ").strip(),
        state=stat[0],
        parent=int(stat[1]),
        group=proc_file(pid, "cgroup"),
        transferred=sum(map(int, counters)),
        cpu_seconds=(int(stat[11]) + int(stat[12])) / os.sysconf("SC_CLK_TCK"),
        switches=sum(map(int, re.findall(r"(?m)^voluntary_ctxt_switches:\s+(\d+)", proc_file(pid, "status")))),
    )


def has_worked(before: Sample, now: Sample, seconds: float) -> bool:
    if now.transferred - before.transferred >= BYTES_PER_SECOND * seconds:
        return True
    if INTERPRETER.match(now.name):
        return False
    is_syncing = before.state == now.state == "D" and before.switches != now.switches
    return is_syncing or now.cpu_seconds - before.cpu_seconds >= CPU_SHARE * seconds


class Activity:
    """Of the unit, of the processes that match the pattern, or of `root` and its descendants.

    A server works for them in their sessions, and in its checkpointer while one of those runs a statement.
    """

    def __init__(self, limit: float, unit: str = "", pattern: str = "", root: int = 0) -> None:
        self.limit, self.unit, self.pattern, self.root = limit, unit, pattern, root
        self.samples: Dict[int, Sample] = {}
        self.sampled = self.advanced = time.monotonic()

    def own(self) -> List[int]:
        found = [pid for pid in self.samples if pid == self.root]
        for parent in found:
            found += [pid for pid, sample in self.samples.items() if sample.parent == parent]
        return found + [
            pid
            for pid, sample in self.samples.items()
            if pid != os.getpid()
            and (self.unit and "/" + self.unit in sample.group or self.pattern and re.match(self.pattern, sample.title))
        ]

    def matching(self, title: "re.Pattern[str]") -> List[int]:
        return [pid for pid, sample in self.samples.items() if title.match(sample.title)]

    def note_progress(self) -> None:
        self.advanced = time.monotonic()

    def is_stalled(self) -> bool:
        """It can be called often. It reads /proc only every few seconds."""
        seconds = time.monotonic() - self.sampled
        if seconds < min(10, self.limit / 5):
            return False
        before, self.sampled = self.samples, time.monotonic()
        self.samples = {int(name): sample_of(int(name)) for name in os.listdir("/proc") if name.isdigit()}
        sessions = [pid for pid in self.matching(SESSION) if pid in before]
        is_waiting = any(not NOT_WORKING.search(before[pid].title + self.samples[pid].title) for pid in sessions)
        for pid in self.own() + sessions + self.matching(CHECKPOINTER) * is_waiting:
            now = self.samples[pid]
            earlier = before.get(pid) or now._replace(transferred=START_BYTES, cpu_seconds=START_CPU_SECONDS)
            if not before or has_worked(earlier, now, seconds):
                self.note_progress()
        return time.monotonic() - self.advanced >= self.limit

    def error(self) -> str:
        """The marker for Howdah's diagnosis, with the likeliest cause and the process that shows it."""
        workers = [pid for pid in self.own() if not INTERPRETER.match(self.samples[pid].name)]
        sessions = self.matching(SESSION)
        checkpointers = self.matching(CHECKPOINTER) if sessions else []
        causes = [
            ("suspended", [pid for pid in workers + sessions + checkpointers if self.samples[pid].state in "Tt"]),
            ("disk", [pid for pid in workers + sessions + checkpointers if self.samples[pid].state == "D"]),
            ("lock", [pid for pid in sessions if self.samples[pid].title.endswith(" waiting")]),
            ("idle", workers[::-1]),
        ]
        cause, pid = next(((cause, pids[0]) for cause, pids in causes if pids), ("idle", 0))
        process = "%s (PID %d)" % (self.samples[pid].name, pid) if pid else "the command"
        return "howdah-error stalled %d %s %s" % (self.limit, cause, process)


def terminate(pids: List[int], is_running: Callable[[], bool]) -> None:
    for numbers, grace in (((signal.SIGTERM, signal.SIGCONT), KILL_AFTER_SECONDS), ((signal.SIGKILL,), 0)):
        for pid in pids:
            with suppress(OSError):
                for number in numbers:
                    os.kill(pid, number)
        deadline = time.monotonic() + grace
        while is_running() and time.monotonic() < deadline:
            time.sleep(0.1)
        if not is_running():
            return


def progress_line(total: int, percent: float, seconds: float, kind: str = "") -> str:
    """The rate is 0 while it is unknown: pgBackRest reports a file only when it is complete, so the first small files
    say little.
    """
    done = total * percent / 100
    is_known = seconds >= 1 and percent >= 5 or seconds >= 60 and percent >= 0.5
    return ("howdah-progress %d %d %d %s" % (done, total, done / seconds if is_known else 0, kind)).strip()


class Meter:
    """Reports "howdah-progress DONE TOTAL RATE [KIND]", in bytes and bytes per second, to Howdah's engine."""

    def __init__(self, kind: str = "", report: Callable[[str], None] = lambda line: print(line, flush=True)) -> None:
        self.kind, self.report = kind, report
        self.began, self.due = time.monotonic(), 0.0

    def update(self, total: int, percent: float) -> None:
        now = time.monotonic()
        if now >= self.due:
            self.due = now + (2 if now - self.began < 60 else 10)
            self.report(progress_line(total, percent, now - self.began, self.kind))


def watch(limit: float, pid: int, unit: str, pattern: str) -> None:
    activity = Activity(limit, unit, pattern, root=0 if unit or pattern else pid)

    def is_running() -> bool:
        return stat_of(pid)[0] not in "XZ"

    while is_running():
        if activity.is_stalled():
            with suppress(OSError):  # nobody may be reading any more
                print(activity.error(), file=sys.stderr, flush=True)
            tree = Activity(0, root=pid)
            tree.is_stalled()
            terminate(tree.own(), is_running)
            return
        time.sleep(0.05)


if __name__ == "__main__":
    watch(float(sys.argv[1]), int(sys.argv[2]), sys.argv[3], sys.argv[4])
