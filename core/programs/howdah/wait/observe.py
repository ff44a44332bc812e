"""Reads the state of a member from Patroni, systemd, PostgreSQL and the data directory. It changes nothing."""

import os
import re
import subprocess
import time
from contextlib import suppress
from typing import Dict, List, NamedTuple, Optional

from howdah.patroni import Api, Listing, Status, parse_status
from howdah.rest import Tls
from howdah.server.member import MEMBER, session
from howdah.server.sandbox import regain_root
from howdah.wait.journal import Journal
from howdah.wait.order import BOOTSTRAP, CAUGHT_UP, OTHERS_RUNNING, WaitOrder

REPLAY_SQL = """SELECT NOT pg_is_in_recovery(), current_setting('recovery_min_apply_delay') <> '0',
    (SELECT (latest_end_lsn - pg_last_wal_replay_lsn())::bigint FROM pg_stat_wal_receiver WHERE status = 'streaming'),
    pg_last_wal_replay_lsn()"""
FIRST_USER_FILE = 16384
JOURNAL_SECONDS = 5


class Replay(NamedTuple):
    is_primary: bool = False
    is_delayed: bool = False
    lag: Optional[int] = None  # only while it streams
    lsn: str = ""


class Observation(NamedTuple):
    time: float
    is_up: bool = False  # the health check of the goal passes
    status: Status = Status()
    cluster: Listing = Listing()
    unit_fails: bool = False
    journal: Journal = Journal()
    was_recovered: bool = False
    never_had_leader: bool = False
    is_site_unconfirmed: bool = False
    replay: Replay = Replay()


def read_output(argv: List[str], seconds: Optional[float] = 30, is_root: bool = False, **variables: str) -> str:
    """Empty if the program cannot be run, or takes too long."""
    environment, prepare = dict(os.environ, LC_ALL="C", **variables), regain_root if is_root else None
    with suppress(OSError, subprocess.TimeoutExpired):
        pipes = subprocess.DEVNULL, subprocess.PIPE, subprocess.DEVNULL
        return subprocess.run(
            argv, stdin=pipes[0], stdout=pipes[1], stderr=pipes[2], env=environment, timeout=seconds, preexec_fn=prepare
        ).stdout.decode("utf-8", "replace")
    return ""


def read_file(path: str) -> str:
    with suppress(OSError), open(path, encoding="utf-8", errors="replace") as file:
        return file.read(1 << 20)
    return ""


def was_recovered(data: str) -> bool:
    """Patroni takes an interrupted base backup for a leader that crashed, and runs crash recovery on it. It has then
    written on the timeline that it was copied from, which no promoted member does.
    """
    control = read_output([MEMBER.bin + "/pg_controldata", "-D", data])
    found = re.search(r"(?ms)cluster state: +(?:shut down|in production)$.*checkpoint's TimeLineID: *(\d+)", control)
    return found is not None and "START TIMELINE: " + found.group(1) in read_file(data + "/backup_label.old").split(
        "\n"
    )


def is_untouched(data: str) -> bool:
    """Whether it has only what initdb creates. Each start after a power failure ends a WAL file, and pgBackRest keeps
    its manifest there until a restore ends. What cannot be read may be anything.
    """
    errors: List[OSError] = []

    def files(directory: str) -> List[str]:
        return [name for _, _, names in os.walk(data + directory, onerror=errors.append) for name in names]

    return not (
        any(re.fullmatch(r"(?!0{7}10{15}[1-8])[0-9A-F]{24}", name) for name in files("/pg_wal/"))
        or any(int(re.findall(r"^\d+", "0" + name)[0]) >= FIRST_USER_FILE for name in files("/base"))
        or os.path.exists(data + "/backup.manifest")
        or any(not isinstance(error, FileNotFoundError) for error in errors)
    )


def read_replay() -> Replay:
    """After an update, the library of TimescaleDB's installed version may be gone."""
    variables = session(MEMBER.live_socket, search_path="pg_catalog", **{"timescaledb.disable_load": "on"})
    argv = [MEMBER.bin + "/psql", "-XAtqw", "-c", REPLAY_SQL, "postgres"]
    row = re.match(r"([tf])\|([tf])\|(-?\d*)\|(.*)", read_output(argv, 30, False, PGCONNECT_TIMEOUT="5", **variables))
    if not row:
        return Replay()
    return Replay(row.group(1) == "t", row.group(2) == "t", int(row.group(3)) if row.group(3) else None, row.group(4))


class Observer:
    def __init__(self, order: WaitOrder) -> None:
        self.order, self.began, self.was_up = order, time.monotonic(), False
        self.apis = [Api(url, Tls(order.authority, checks_name=False)) for url in order.urls]
        self.restarts: Optional[int] = None
        self.forget_journal()

    def forget_journal(self) -> None:
        self.since, self.journal, self.journal_due = int(time.time()), Journal(), 0.0

    def read_journal(self) -> None:
        argv = ["journalctl", "-u", self.order.unit, "--since", "@%d" % self.since, "-o", "cat", "--no-pager"]
        self.journal, self.journal_due = Journal(read_output(argv, is_root=True)), time.monotonic() + JOURNAL_SECONDS

    def unit_fails(self) -> bool:
        shown = read_output(["systemctl", "show", "-p", "NRestarts", "-p", "ActiveState", self.order.unit], 30, True)
        properties: Dict[str, str] = dict(re.findall(r"(\w+)=(.*)", shown))
        restarts = int(properties.get("NRestarts") or 0)
        self.restarts = restarts if self.restarts is None else 0 if restarts < self.restarts else self.restarts
        return properties.get("ActiveState") == "failed" or restarts - self.restarts >= 3

    def listing(self) -> Listing:
        return next((found for found in map(Api.listing, self.apis) if found.members), Listing())

    def is_server_ready(self) -> bool:
        """The eighth line of the lock file. This costs less than a health check."""
        return "".join(read_file(self.order.data + "/postmaster.pid").split("\n")[7:8]).startswith("ready")

    def is_up(self) -> bool:
        return self.apis[0].send("GET", "/" + self.order.goal).status == 200

    def observe(self) -> Observation:
        order, seen = self.order, Observation(time.monotonic() - self.began)
        if order.goal == CAUGHT_UP:
            return seen._replace(replay=read_replay())
        if order.goal == OTHERS_RUNNING:
            return seen._replace(cluster=self.listing())
        if not self.was_up:
            response = self.apis[0].send("GET", "/" + order.goal)
            self.was_up = response.status == 200
            if not self.was_up:
                return self.observe_start(seen._replace(status=parse_status(response.json(), False)))
        return seen._replace(
            is_up=True,
            status=self.apis[0].status(),
            cluster=self.listing() if order.needs_leader else Listing(),
            is_site_unconfirmed='"unconfirmed"' in read_file("/run/member_check_%s/state.json" % order.cluster),
        )

    def observe_start(self, seen: Observation) -> Observation:
        order = self.order
        if time.monotonic() >= self.journal_due:
            self.read_journal()
        if self.journal.doubts_data() or self.journal.waits_for_bootstrap():
            seen = seen._replace(cluster=self.listing())
            if order.replaces == BOOTSTRAP:  # Patroni answers 502 until the first leader has stored the configuration
                lacks_config = self.apis[0].send("GET", "/config").status == 502
                seen = seen._replace(never_had_leader=lacks_config and is_untouched(order.data))
        if self.journal.doubts_data():
            seen = seen._replace(was_recovered=was_recovered(order.data))
            self.read_journal()  # last, so that it shows a rewind that has changed the control file
        return seen._replace(unit_fails=self.unit_fails(), journal=self.journal)
