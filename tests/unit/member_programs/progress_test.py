"""Which activity counts as progress, with a fake /proc and a fake clock."""

import subprocess
from unittest import mock

import pytest

from howdah import progress

MIB = 1 << 20
CHECKPOINTER = "postgres: prod: checkpointer"


def process(name, parent=1, title="", state="S", group="0::/other.service\n", **per_second):
    return progress.Sample(name, title, state, parent, group, 0, 0, 0), per_second


def stalls(processes, **scope):
    """The error after a minute without progress, or None within five."""
    clock = mock.Mock(return_value=0)

    def sample(pid):
        idle, rates = processes[pid]
        return idle._replace(**{name: rate * clock() for name, rate in rates.items()})

    with mock.patch.object(progress, "sample_of", sample), mock.patch.object(progress.time, "monotonic", clock):
        with mock.patch.object(progress.os, "listdir", lambda _: map(str, processes)):
            activity = progress.Activity(60, **scope or dict(root=10))
            for clock.return_value in range(300):
                if activity.is_stalled():
                    return activity.error().split()[3]
    return None


@pytest.mark.parametrize(
    "worker, expected",
    [
        (process("pgbackrest", 10, transferred=MIB // 10), None),
        (process("postgres", 10, cpu_seconds=0.5), None),
        (process("postgres", 10, state="D", switches=3), None),
        (process("pgbackrest", 10, transferred=2000, cpu_seconds=0.005, switches=10), "idle"),
        (process("python3", 10, cpu_seconds=0.2), "idle"),
        (process("pgbackrest", 10, state="D"), "disk"),
        (process("pgbackrest", 10, state="T"), "suspended"),
        (process("pgbackrest", transferred=MIB), "idle"),
        (process("postgres", title="postgres: prod: postgres app [local] CREATE INDEX", cpu_seconds=1), None),
        (process("postgres", title="postgres: prod: postgres app [local] ALTER TABLE waiting"), "lock"),
        (process("postgres", title="postgres: prod: web app 10.1.0.1(5000) SELECT", cpu_seconds=1), "idle"),
    ],
)
def test_only_the_work_of_the_command_counts(worker, expected):
    assert stalls({10: process("sh"), 11: worker}) == expected


@pytest.mark.parametrize("doing, expected", [("CHECKPOINT", None), ("idle", "idle")])
def test_a_checkpoint_counts_only_while_a_session_can_be_waiting_for_it(doing, expected):
    session = process("postgres", title="postgres: prod: postgres postgres [local] " + doing)
    assert (
        stalls({10: process("sh"), 11: session, 12: process("postgres", title=CHECKPOINTER, transferred=MIB)})
        == expected
    )


def test_a_process_that_has_left_its_parent_counts_by_its_unit():
    worker = process("pgbackrest", group="0::/system.slice/howdah-restore.service\n", transferred=MIB)
    assert stalls({11: worker}, unit="howdah-restore.service") is None
    assert stalls({11: worker}, unit="howdah-restore-end.service") == "idle"


def test_a_program_that_is_only_started_again_and_again_does_not_count():
    retry = progress.Sample("python3", "", "S", 10, "", 3 * MIB, 0.3, 0)
    clock, pids = mock.Mock(return_value=0), iter(range(100, 1000))
    with mock.patch.object(progress, "sample_of", lambda pid: process("sh")[0] if pid == 10 else retry):
        with mock.patch.object(progress.time, "monotonic", clock):
            with mock.patch.object(progress.os, "listdir", lambda _: ["10", str(next(pids))]):
                activity = progress.Activity(60, root=10)
                assert any(activity.is_stalled() for clock.return_value in range(100))


@pytest.mark.parametrize("work, status", [("timeout 3 cat /dev/zero >/dev/null; true", 0), ("exec sleep 60", -15)])
def test_a_command_without_a_unit_is_judged_by_its_own_processes(work, status):
    with subprocess.Popen(["sh", "-c", work]) as command:
        progress.watch(1, command.pid, "", "")
    assert command.returncode == status
