"""The wait for a member, with a fake clock and a fake Patroni: what it moves aside, and what it leaves alone."""

import json
import os
import pathlib
import subprocess
import time

import pytest
from howdah.order import assign_keys
from howdah.patroni import Api
from howdah.process import Stop
from howdah.rest import Response
from howdah.server.member import MEMBER
from howdah.wait import main, observe, repair
from howdah.wait.order import WaitOrder

ROOT = pathlib.Path(__file__).parents[3]
MOVE_SCRIPT = 'cd "%s"; . core/plan/recipes/patroni/move_incomplete_data.sh' % ROOT
INCOMPLETE = "CRITICAL: system ID is invalid\n" * 2
DIVERGED = "PANIC:  could not locate a valid checkpoint record at 0/6000028\n"
ALONE, FOLLOWS = "INFO: Lock owner: None; I am pg1\n", "INFO: Lock owner: pg2; I am pg1\n"
LEADS = {"state": "running", "role": "primary"}
REINITIALIZED = ["stop patroni_shop", "start patroni_shop"]


def listing(*members, **more):
    return dict(members=[dict(zip(("name", "role", "state"), member)) for member in members], **more)


class Host:
    """Also the clock. `events` maps a second to what happens then."""

    def __init__(self, directory):
        self.directory, self.data = directory, directory / "data_shop"
        self.now, self.events, self.is_up, self.status = 0.0, {}, False, {}
        self.cluster, self.config_status, self.writes = listing(("pg2", "leader", "running")), 502, 0
        for name in ("PG_VERSION", "base/5/PG_VERSION", "base/5/pg_filenode.map", "base/5/2619_fsm", "base/5/13421"):
            self.write("data_shop/" + name)
        self.write("data_shop/pg_wal/000000010000000000000001")
        self.write("unit", "NRestarts=0\nActiveState=active\n")
        self.write("journal")
        self.program("systemctl", 'if [ "$1" = show ]; then cat unit; else echo "$*" >>changes; : >journal; fi')
        self.program("id", "echo 1000")  # root renames only directories of postgres
        self.program("journalctl", "cat journal")
        self.program("patronictl", 'cat >/dev/null; echo "patronictl $3 $4" >>changes')
        self.program("sync", 'echo "$*" >>synced')

    def write(self, name, text=""):
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_text(text)

    def program(self, name, script):
        self.write(name, '#!/bin/sh\ncd "%s"\n%s\n' % (self.directory, script))
        (self.directory / name).chmod(0o755)

    def control(self, state, timeline):
        self.write("data_shop/backup_label.old", "LABEL: pg_basebackup base backup\nSTART TIMELINE: 3\n")
        text = "Database cluster state:       %s\nLatest checkpoint's TimeLineID:    %d\n" % (state, timeline)
        self.write("control", text + "Latest checkpoint's PrevTimeLineID:   1\n")
        self.program("pg_controldata", "cat control")

    def lines(self, name):
        return (self.directory / name).read_text().splitlines() if (self.directory / name).exists() else []

    def aside(self):
        return list(self.directory.glob("data_shop.interrupted-*"))

    def come_up(self, status=LEADS):
        self.is_up, self.status = True, status

    def send(self, path):
        if self.lines("changes")[-1:] in (["start patroni_shop"], ["restart patroni_shop"]) and not self.events:
            self.come_up()
        if path == "/cluster":
            return Response(200, json.dumps(self.cluster))
        if path == "/config":
            return Response(self.config_status, "")
        is_ok = self.is_up and (path != "/leader" or self.status.get("holds_lock", True))
        return Response(200 if is_ok else 503, json.dumps(self.status))

    def monotonic(self):
        return self.now

    def time(self):
        return time.time()

    def sleep(self, seconds):
        self.now = round(self.now + seconds, 1)
        assert self.now < 4000, "the wait does not end"
        for due in sorted(due for due in self.events if due <= self.now):
            self.events.pop(due)()

    def wait(self, goal, **keys):
        """The error, or "" if the member is ready."""
        order = WaitOrder()
        known = dict(
            cluster="shop", member="pg1", unit="patroni_shop", data=str(self.data), urls=["http://127.0.0.1:1"]
        )
        assign_keys(dict(known, goal=goal, authority="", stall_seconds=600, **keys), [order])
        self.now = 0.0
        try:
            main.await_goal(order, MOVE_SCRIPT)
        except SystemExit as error:
            return str(error.code)
        except Stop as stop:
            return "howdah-error " + stop.args[0]
        return ""

    def is_left_alone(self):
        return (self.data / "PG_VERSION").exists() and not self.aside() and not self.lines("changes")


@pytest.fixture
def host(tmp_path, monkeypatch):
    host = Host(tmp_path)
    monkeypatch.setenv("PATH", "%s:%s" % (tmp_path, os.environ["PATH"]))
    monkeypatch.setattr(Api, "send", lambda _, method, path: host.send(path))
    for module in (main, observe):
        monkeypatch.setattr(module, "time", host)
    for name, value in dict(bin=str(tmp_path), port=5432).items():
        monkeypatch.setattr(MEMBER, name, value, raising=False)
    monkeypatch.setattr(main, "write_on_leader", lambda *_: setattr(host, "writes", host.writes + 1))
    return host


@pytest.mark.parametrize(
    "journal", [INCOMPLETE, 'FATAL:  database "postgres" does not exist\n' * 3, "waiting for leader to bootstrap\n" * 6]
)
def test_an_interrupted_bootstrap_is_moved_aside(host, journal):
    host.write("journal", journal)
    host.write("data_shop/pg_wal/000000010000000000000003")  # of a start after the power failure
    assert host.wait("primary", replaces="bootstrap") == ""
    assert host.lines("changes") == ["stop patroni_shop", "patronictl remove shop", "start patroni_shop"]
    assert [(kept / "PG_VERSION").exists() for kept in host.aside()] == [True]


def test_data_is_moved_aside_only_once(host):
    host.write("journal", INCOMPLETE)
    host.events = {0.5: lambda: host.write("journal", INCOMPLETE), 60: host.come_up}
    assert host.wait("replica", replaces="base-backup") == "howdah-error data-incomplete"
    assert host.lines("changes") == REINITIALIZED


@pytest.mark.parametrize("replaces, error", [("bootstrap", ""), ("", "howdah-error bootstrap-lost-etcd")])
def test_patroni_is_restarted_if_it_lost_etcd_during_bootstrap(host, replaces, error):
    host.write("journal", "INFO: waiting for end of recovery after bootstrap\n" * 5)
    assert host.wait("primary", replaces=replaces) == error
    assert host.lines("changes") == ["restart patroni_shop"]


def test_without_permission_incomplete_data_is_only_reported(host):
    host.write("journal", INCOMPLETE)
    assert host.wait("primary") == "howdah-error data-incomplete"
    assert host.is_left_alone()


@pytest.mark.parametrize(
    "sign", ["", "base/5/16385", "base/5/16391.1", "backup.manifest", "pg_wal/000000010000000000000009"]
)
def test_what_may_have_been_a_cluster_is_left_alone(host, sign):
    host.write("journal", INCOMPLETE)
    if sign:
        host.write("data_shop/" + sign)
    else:
        host.config_status = 200
    assert host.wait("primary", replaces="bootstrap") == "howdah-error data-incomplete"
    assert host.is_left_alone()


def test_a_directory_that_cannot_be_listed_may_hold_a_cluster(host):
    host.write("journal", INCOMPLETE)
    (host.data / "base").rename(host.data / "moved")
    (host.data / "base").symlink_to("base")
    assert host.wait("primary", replaces="bootstrap") == "howdah-error data-incomplete"
    assert host.is_left_alone()


def test_a_directory_in_use_is_left_alone(host):
    host.write("journal", INCOMPLETE)
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, cwd=str(host.data / "base")):
        assert host.wait("primary", replaces="bootstrap") == "howdah-error data-in-use"
    assert (host.lines("changes"), host.aside()) == (["stop patroni_shop"], [])


def test_an_interrupted_base_backup_is_repeated_and_keeps_the_keys(host):
    host.write("journal", INCOMPLETE)
    host.write("data_shop/pg_wal/000000010000000000000042")
    assert host.wait("replica", replaces="base-backup") == ""
    assert (host.lines("changes"), len(host.aside())) == (REINITIALIZED, 1)


@pytest.mark.parametrize(
    "cluster, code, seconds",
    [
        (listing(("pg2", "leader", "running"), pause=True), "reinit-paused", 0),
        (listing(("pg2", "replica", "running")), "reinit-no-leader", 120),
    ],
)
def test_a_base_backup_needs_an_active_leader(host, cluster, code, seconds):
    host.write("journal", INCOMPLETE)
    host.cluster = cluster
    assert (host.wait("replica", replaces="base-backup"), host.now) == ("howdah-error " + code, seconds)
    assert host.is_left_alone()


def test_a_base_backup_needs_space_beside_the_old_data(host, monkeypatch):
    host.write("journal", INCOMPLETE)
    usage = repair.shutil.disk_usage("/")._replace(free=1024)
    monkeypatch.setattr(repair.shutil, "disk_usage", lambda _: usage)
    host.write("data_shop/base/5/1259", "x" * 65536)
    assert host.wait("replica", replaces="base-backup") == "howdah-error reinit-no-space"
    assert host.is_left_alone()


@pytest.mark.parametrize(
    "state, timeline, is_replaced",
    [("shut down in recovery", 3, False), ("in production", 4, False), ("shut down", 3, True)],
)
def test_only_a_base_backup_that_was_recovered_as_a_leader_is_replaced(host, state, timeline, is_replaced):
    host.write("journal", DIVERGED * 3)
    host.control(state, timeline)
    assert host.wait("health", replaces="recovered") == ("" if is_replaced else "howdah-error data-incomplete")
    assert host.is_left_alone() != is_replaced


def test_diverged_data_is_left_to_pg_rewind(host):
    host.write("journal", (ALONE + DIVERGED) * 4 + FOLLOWS + DIVERGED)
    host.status, host.events = {"state": "start failed"}, {200: host.come_up}
    assert host.wait("health", replaces="recovered") == ""
    assert host.is_left_alone()


def test_half_rewound_data_is_not_taken_for_a_recovered_base_backup(host):
    host.write("journal", FOLLOWS + DIVERGED)
    host.control("shut down", 3)
    host.program("pg_controldata", "cat control; echo 'INFO: running pg_rewind from pg2' >>journal")
    host.events = {20: host.come_up}
    assert host.wait("health", replaces="recovered") == ""
    assert host.is_left_alone()


@pytest.mark.parametrize("severity", ["PANIC", "FATAL"])  # FATAL from PostgreSQL 19 on
def test_diverged_data_needs_a_leader(host, severity):
    host.write("journal", ALONE + DIVERGED.replace("PANIC", severity))
    assert (host.wait("health", replaces="recovered"), host.now) == ("howdah-error rewind-no-leader", 180)
    assert host.is_left_alone()


@pytest.mark.parametrize("status", [{"state": "running", "role": "replica"}, {"state": "stopped", "role": "primary"}])
@pytest.mark.parametrize("goal, needs_leader", [("health", True), ("primary", False)])
def test_the_leader_lock_alone_is_not_enough(host, status, goal, needs_leader):
    host.cluster, host.events = listing(("pg1", "leader", "running")), {6: host.come_up}
    host.come_up(status)
    assert (host.wait(goal, needs_leader=needs_leader), host.now) == ("", 6)


@pytest.mark.parametrize("role, error", [("standby_leader", ""), ("replica", "howdah-error no-leader-elected")])
def test_an_election_ends_with_another_leader_or_fails(host, role, error):
    host.cluster = listing(("pg2", role, "running"))
    host.come_up({"state": "running", "role": "replica", "holds_lock": False})
    assert (host.wait("health", needs_leader=True), host.now) == (error, 180 if error else 0)


def test_the_leader_writes_for_a_member_that_rejoins(host):
    host.status, host.events = {"state": "starting"}, {10: host.come_up}
    assert (host.wait("health"), host.writes) == ("", 2)


def test_failed_starts_count_whatever_state_lies_between_them(host):
    states = ["stopped", "start failed"] * 10
    host.events = {at + 0.5: lambda state=state: host.status.update(state=state) for at, state in enumerate(states)}
    assert (host.wait("replica"), host.now) == ("PostgreSQL failed to start", 8)


@pytest.mark.parametrize("unit", ["NRestarts=8\nActiveState=activating\n", "NRestarts=5\nActiveState=failed\n"])
def test_a_failing_unit_ends_the_wait(host, unit):
    host.write("unit", "NRestarts=5\nActiveState=active\n")
    host.events = {3: lambda: host.write("unit", unit)}
    assert (host.wait("replica"), host.now) == ("patroni_shop keeps failing", 3)


def test_data_that_cannot_be_read_is_not_incomplete(host):
    denied = 'pg_controldata: error: could not open file "/data/global/pg_control" for reading: Permission denied\n'
    host.write("journal", denied + INCOMPLETE)
    assert host.wait("replica", replaces="base-backup").startswith("howdah-error data-unreadable ")
    assert host.is_left_alone()


def test_the_files_of_a_started_member_are_synced(host):
    host.come_up()
    assert host.wait("replica") == ""
    assert host.lines("synced") == ["-f %s" % host.data]


def test_a_member_with_an_unknown_data_directory_is_awaited(host):
    host.come_up()
    host.program("sync", 'test -e "$2"')
    assert host.wait("replica", data="") == ""


def test_a_replica_does_not_wait_for_ever_for_a_leader_to_copy_from(host):
    host.write("journal", "INFO: waiting for leader to bootstrap\n")
    host.cluster = listing(("pg2", "replica", "starting"))
    host.events = {320: lambda: host.cluster["members"][0].update(state="running")}
    assert (host.wait("health", needs_leader=True), host.now) == ("howdah-error replica-no-leader", 320)


@pytest.mark.parametrize(
    "state, marker",
    [("", "answer"), ("creating replica", "copy 1"), ("starting", "start"), ("stopped", "state stopped")],
)
def test_a_long_wait_reports_what_it_is_for(host, capsys, state, marker):
    host.write("journal", 'FATAL:  password authentication failed for user "somebody"\n')
    host.write("data_shop/pg_wal/000000010000000000000003", "x" * (2 << 20))  # not part of the size
    host.write("data_shop/base/5/1259", "x")
    host.status, host.events = {"state": state}, {15: host.come_up}
    assert host.wait("health") == ""
    assert capsys.readouterr().out == "howdah-waits %s\n" % marker


@pytest.mark.parametrize(
    "rows, error, seconds",
    [
        ({0: "t|f||"}, "", 0),
        ({0: "f|t|99000000|0/1"}, "", 0),
        ({0: "f|f|99000000|0/1", 200: "f|f|1000|0/2"}, "", 200),
        ({0: "f|f||0/1", 100: "f|f||0/2", 200: "f|f|0|0/3"}, "", 200),
        ({0: "f|f||0/1", 50: "", 60: "f|f||0/1"}, "is not streaming from the leader", 120),
    ],
)
def test_a_member_has_time_while_its_replay_advances(host, rows, error, seconds):
    host.program("psql", "cat row")
    host.write("row", rows[0])
    host.events = {at: lambda row=row: host.write("row", row) for at, row in rows.items()}
    assert (host.wait("caught-up"), host.now) == (error and "howdah-error update-blocked pg1 " + error, seconds)


@pytest.mark.parametrize("state, is_ready", [("streaming", True), ("running", True), ("in archive recovery", False)])
def test_the_other_members_must_be_running(host, state, is_ready):
    host.cluster = listing(("pg2", "leader", "running"), ("pg3", "replica", state))
    error = host.wait("others-running", others=["pg2", "pg3"])
    assert error == "" if is_ready else error.startswith("howdah-error update-blocked ") and error.endswith(": pg3")
