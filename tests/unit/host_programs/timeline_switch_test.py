"""A member's restore_command under a real standby, because it relies on the order in which PostgreSQL requests files.

The scenario `postgres-versions` runs this file with each supported major version.
"""

import re

import pytest

from conftest import Member, await_true, call, install_wal_command

PGBACKREST = '#!/bin/bash\nexec cp "${0%/*}/archive/${*: -2:1}" "${*: -1}"\n'


class Cluster:
    def __init__(self, first, request):
        self.first, self.root, self.request = first, first.home.parent, request
        (self.root / "pgbackrest").write_text(PGBACKREST)
        (self.root / "pgbackrest").chmod(0o755)
        call("mkdir", self.root / "archive")
        first.sql("CREATE TABLE rows (name text)")
        first.back_up()
        call("touch", first.home / "backup/standby.signal")
        self.restore_command = f"restore_command = 'PATH={self.root}:$PATH {install_wal_command(self.root)} demo archive-get %f %p'"

    def start_standby(self, name, upstream, settings=""):
        settings = f"primary_conninfo = 'host={upstream.home}'\nwal_retrieve_retry_interval = 100\n{settings}"
        standby = Member(self.root / name, self.first.home / "backup", settings)
        self.request.addfinalizer(lambda: standby.stop("immediate"))
        return standby

    def archive_row(self, name):
        segment = self.first.sql(f"INSERT INTO rows VALUES ('{name}'); SELECT pg_walfile_name(pg_switch_wal())")
        call("cp", self.first.data / "pg_wal" / segment, self.root / "archive")


@pytest.fixture
def cluster(member, request):
    return Cluster(member, request)


def test_a_standby_skips_what_the_old_leader_archived_after_the_failover(cluster):
    leader = cluster.start_standby("leader", cluster.first)
    cluster.archive_row("archived")
    cluster.archive_row("archived too")
    cluster.first.sql("INSERT INTO rows VALUES ('before')")
    leader.await_value("SELECT count(*) FROM rows", "3")
    leader.sql("SELECT pg_promote(); INSERT INTO rows VALUES ('new'); CHECKPOINT")  # recycles the first segment
    call("cp", leader.data / "pg_wal/00000002.history", cluster.root / "archive")
    cluster.archive_row("abandoned")

    replica = cluster.start_standby("replica", leader, cluster.restore_command)
    replica.await_value("SELECT count(*) FROM rows", "4")
    assert replica.sql("SELECT string_agg(name, ',' ORDER BY name) FROM rows") == "archived,archived too,before,new"


def test_the_first_checkpoint_of_a_new_leader_keeps_what_it_has_received(cluster):
    """The archiver, which compares that with the repository, can start later than the checkpoint."""
    leader = cluster.start_standby("leader", cluster.first, cluster.restore_command + "\narchive_mode = on\narchive_command = false")
    leader.await_value("SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'", "1")
    segments = [cluster.first.sql("INSERT INTO rows VALUES (''); SELECT pg_walfile_name(pg_switch_wal())") for _ in range(3)]
    cluster.first.sql("INSERT INTO rows VALUES ('')")
    leader.await_value("SELECT count(*) FROM rows", "4")
    assert not list(leader.data.glob("pg_wal/archive_status/*.ready"))
    leader.sql("SELECT pg_promote(); CHECKPOINT")
    assert {path.name for path in leader.data.glob("pg_wal/*")} >= set(segments)


@pytest.mark.parametrize("is_cached, timeline", [(False, "00000002"), (True, "00000003")])
def test_a_cached_timeline_is_skipped_by_a_promotion_but_never_followed(cluster, is_cached, timeline):
    """Without the cache, the number of a timeline that the repository lacks is used twice."""
    standby = cluster.start_standby("standby", cluster.first, cluster.restore_command)
    cluster.archive_row("archived")
    cluster.first.sql("INSERT INTO rows VALUES ('streamed')")
    standby.await_value("SELECT count(*) FROM rows", "2")
    if is_cached:
        (histories,) = standby.home.glob("wal_transfer_demo/history-*")
        call("tee", histories / "00000002.history", stdin="1\t1/0\tan end that this standby has not reached\n")
    standby.stop()
    cluster.first.stop()
    standby.start()
    log = standby.home / "log"
    earlier = len(log.read_text())
    await_true(lambda: len(re.findall("could not connect to the primary", log.read_text()[earlier:])) >= 2)
    standby.sql("SELECT pg_promote()")
    assert standby.sql("SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8), count(*) FROM rows") == timeline + "|2"
    assert re.findall(r"(?m)^\d+", (standby.data / f"pg_wal/{timeline}.history").read_text()) == ["1"]
