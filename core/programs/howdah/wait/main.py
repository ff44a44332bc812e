"""[MOVE-SCRIPT]: waits for the goal of the order, reports what it waits for, and runs the repairs that are decided."""

import os
import re
import sys
import time
from contextlib import suppress
from typing import Optional, Tuple

from howdah.progress import watch
from howdah.server.sandbox import become_postgres
from howdah.wait.decide import FAIL, READY, REINITIALIZE, RESTART, WAIT, History, after_repair, decide, remember
from howdah.wait.observe import Observer, read_file, read_output
from howdah.wait.order import CAUGHT_UP, OTHERS_RUNNING, WaitOrder
from howdah.wait.repair import reinitialize, restart, run_as_root, write_on_leader

ORDER = WaitOrder()
ORDERS = [ORDER]
REPORT_SECONDS = 10


def is_start(order: WaitOrder) -> bool:
    return order.goal not in (CAUGHT_UP, OTHERS_RUNNING)


class Reporter:
    """Prints the markers of WaitTeller. It shows no line of the journal, which may be any client's."""

    def __init__(self, order: WaitOrder) -> None:
        self.order, self.reported, self.text = order, 0.0, ""
        self.first: Optional[Tuple[int, float]] = None
        self.total: Optional[int] = None

    def report(self, text: str, seconds: float) -> None:
        if not is_start(self.order):
            if text != self.text:
                print("waiting: " + text)
            self.text = text
        elif seconds - self.reported >= REPORT_SECONDS:
            self.reported = seconds
            print(self.copy_progress(seconds) if text == "copy" else "howdah-waits " + text)

    def copy_progress(self, seconds: float) -> str:
        """The total is the size of the last backup, if there is one. Neither figure includes WAL."""
        data, cluster = self.order.data, self.order.cluster
        replay = re.match(r"howdah-progress[\d ]+replay", read_file("/run/member_check_%s/replica-progress" % cluster))
        if replay:
            return replay.group()
        sizes = read_output(["du", "-smcL", "--apparent-size", "--exclude=pg_wal", data, data + ".copying"], 2)
        if not sizes.endswith("total\n"):
            return "howdah-waits copy"
        copied = int(sizes.split()[-2]) << 20
        self.first = self.first or (copied, seconds)
        if copied <= self.first[0]:
            return "howdah-waits copy %d" % (copied >> 20)
        if self.total is None:
            info = read_output(["pgbackrest", "--stanza=" + cluster, "--output=json", "info"], 5)
            self.total = int((["0"] + re.findall(r'\},"size":(\d+)', info))[-1])
        rate = (copied - self.first[0]) / (seconds - self.first[1])
        return "howdah-progress %d %d %d copy" % (copied, self.total if self.total > copied else 0, rate)


def pause(observer: Observer) -> None:
    """A second, because the host has better things to do; less when the answer may have changed."""
    for _ in range(3 if observer.was_up else 10):
        time.sleep(0.1)
        if is_start(observer.order) and not observer.was_up and observer.is_server_ready() and observer.is_up():
            return


def await_goal(order: WaitOrder, move_script: str) -> None:
    observer, reporter, history = Observer(order), Reporter(order), History()
    while True:
        seen = observer.observe()
        history = remember(history, seen)
        action, text = decide(order, history, seen)
        if action == READY:
            break
        if action == FAIL:
            sys.exit(text)
        if action == WAIT:
            reporter.report(text, seen.time)
        elif action == RESTART:
            restart(order, text)
            observer.forget_journal()
        elif action == REINITIALIZE:
            reinitialize(order, text, move_script)
            observer.forget_journal()
        else:
            write_on_leader(order, observer.listing())
        history = after_repair(history, action)
        pause(observer)
    if is_start(order) and order.data:  # Patroni does not sync the configuration files that it writes
        run_as_root(["sync", "-f", order.data])


def watch_for_stall(order: WaitOrder) -> None:
    """In a process of its own, which is no descendant of this one: this one may hang on the same disk as the member."""
    waiting = os.getpid()
    if os.fork():
        os.wait()
        return
    try:
        if not os.fork():
            watch(order.stall_seconds, waiting, order.unit, "")
    finally:
        os._exit(0)


def main() -> None:
    if is_start(ORDER):
        watch_for_stall(ORDER)
    with suppress(KeyError):  # a cluster that Howdah did not deploy may run as another user
        become_postgres()
    await_goal(ORDER, "".join(sys.argv[3:]))
