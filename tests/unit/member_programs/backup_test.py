"""The program that runs a backup, with a stand-in for pgBackRest."""

import socket
from unittest import mock

import pytest

from howdah.member import backup, backup_result

SEGMENT = "000000010000000000000005"
COPY = 'echo "P01 DETAIL: backup file /data/base/1/1 (1GB, 25.00%) checksum 1"'


@pytest.fixture
def settings(tmp_path):
    (tmp_path / "pg_wal/archive_status").mkdir(parents=True)
    return mock.Mock(
        cluster=tmp_path.name,
        data=str(tmp_path),
        port=5432,
        stall_seconds=1,
        backup_replicas={},
        tls_files=["ca", "pem", "key"],
    )


@pytest.fixture
def replicas(settings):
    """pg2 is the synchronous standby, and the server of pg4 is down."""
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        ports = dict(pg2=server, pg3=server, pg4=closed)
        settings.backup_replicas = {
            name: {"host": "127.0.0.1", "host-port": str(one.getsockname()[1]), "path": name}
            for name, one in ports.items()
        }
        settings.patroni().send().json.return_value = {
            "members": [
                dict(name="pg1", role="leader", state="running"),
                dict(name="pg2", role="sync_standby", state="streaming", lag=0),
                dict(name="pg3", role="replica", state="streaming", lag=9),
                dict(name="pg4", role="replica", state="streaming", lag=0),
            ]
        }
        with mock.patch.object(backup, "end_remote_sessions"):
            yield settings


def sources(settings, capsys, script):
    """The exit code, and the member that each attempt has read."""
    prefix = (
        'source=pg1; for word; do case $word in --pg2-path=*) source=${word#*=};; esac; done; echo "source $source";'
    )
    status = backup.back_up(settings, ["sh", "-c", prefix + script, "pgbackrest"])
    return status, [line[7:] for line in capsys.readouterr().out.splitlines() if line.startswith("source ")]


def test_an_asynchronous_replica_is_preferred(replicas, capsys):
    assert sources(replicas, capsys, "true") == (0, ["pg3"])


def test_each_replica_is_tried_before_the_leader(replicas, capsys):
    assert sources(replicas, capsys, "[ $source = pg1 ]") == (0, ["pg3", "pg2", "pg1"])


def test_after_a_failure_during_the_copy_only_the_leader_is_tried(replicas, capsys):
    assert sources(replicas, capsys, COPY + "; exit 7") == (7, ["pg3", "pg1"])


def test_a_backup_whose_expiry_fails_is_not_repeated(replicas, capsys):
    assert sources(replicas, capsys, "echo 'P00 INFO: new backup label = x'; exit 7") == (7, ["pg3"])


def test_a_stuck_backup_ends_with_its_cause(settings, capsys):
    suspended = "; sleep 100 & until [ $(cat /proc/$!/comm) = sleep ]; do :; done; kill -STOP $!; wait"
    assert (
        backup.back_up(
            settings, ["sh", "-c", f"{COPY}; echo 'P00 INFO: check archive for segment {SEGMENT}'{suspended}"]
        )
        == 1
    )
    progress, _, error = capsys.readouterr().out.splitlines()
    assert progress.split()[1:3] == [str(1 << 30), str(4 << 30)]
    assert error.startswith("howdah-error stalled 1 suspended ")


def test_an_archiver_that_does_not_advance_is_the_cause(settings, tmp_path, capsys):
    for name in (SEGMENT, f"archive_status/{SEGMENT}.ready"):
        (tmp_path / "pg_wal" / name).touch()
    script = f"echo 'P00 INFO: check archive for segment(s) 000000010000000000000004:{SEGMENT}'; exec cat /dev/zero >/dev/null"
    assert backup.back_up(settings, ["sh", "-c", script]) == 1
    assert capsys.readouterr().out.splitlines()[-1] == "howdah-error backup-wait " + SEGMENT


def test_an_expiry_that_deletes_file_by_file_is_not_stuck(settings):
    script = "echo 'P00 INFO: new backup label = x'; for n in $(seq 30); do sleep 0.1; done"
    assert backup.back_up(settings, ["sh", "-c", script]) == 0


def test_a_failure_is_reported_until_a_backup_replaces_it(settings):
    def failures_after(kind, script):
        backup.back_up(settings, ["sh", "-c", script, "--repo=2", "--type=" + kind])
        watch = backup_result.BackupResultWatch(settings)
        watch.info_due = float("inf")
        watch.run()
        assert watch.report == [], "the process is still running"
        with mock.patch.object(backup_result, "Process"):
            watch.run()
        return [(each["repository"], each["type"], each["error"]) for each in watch.report]

    assert failures_after("diff", "echo 'P00 ERROR: [041]: denied'; exit 41") == [(2, "diff", "[041]: denied")]
    assert [kind for _, kind, _ in failures_after("full", "exit 1")] == ["diff", "full"]
    assert [kind for _, kind, _ in failures_after("incr", "true")] == ["full"]
    assert failures_after("full", "true") == []
