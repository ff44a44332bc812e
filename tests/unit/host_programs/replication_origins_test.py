"""Replays of WAL that has more replication origins than the configuration of the backup allows."""

import subprocess
import types

import pytest
from before_drop_test import back_up, commands, recovered_rows, search
from conftest import ACCOUNT, BIN, CORE, ENVIRONMENT, VERSION, await_true, call

from howdah.member import catch_up

LIMIT = "max_active_replication_origins" if VERSION >= 18 else "max_replication_slots"
ORIGINS = 12  # the default limit is 10
COMMIT = """SELECT pg_replication_origin_create('origin{0}'), pg_replication_origin_session_setup('origin{0}');
    BEGIN; SELECT pg_replication_origin_xact_setup('1/1', now()); INSERT INTO orders VALUES (-{0}); COMMIT;
    SELECT pg_replication_origin_session_reset();"""


def raise_limit_and_commit(member):
    member.sql(f"ALTER SYSTEM SET {LIMIT} = 20")
    member.stop()
    member.start()
    member.sql("".join(COMMIT.format(number) for number in range(ORIGINS)) + "CHECKPOINT")


@pytest.fixture
def raised(member):
    member.create_repository()
    member.sql("CREATE TABLE orders (n int PRIMARY KEY)")
    back_up(member)
    raise_limit_and_commit(member)
    return member


def test_a_restore_from_a_repository_replays_them_and_its_copy_starts_again(raised):
    raised.call("pgbackrest", "--stanza=test", "check")
    result = raised.run("restore.main", ".restored", mode="restore", stanza="test", repository=1, timeline=1, target=0, incomplete_file="",
                        target_kind="latest", target_value="")
    assert not result.error, result.output
    assert recovered_rows(raised, "orders") == ORIGINS
    options = raised.run("server.print_settings", ".restored", socket=str(raised.home)).output.split()
    single = call("postgres", "--single", "-D", f"{raised.data}.restored", *options, "postgres", stdin="SELECT count(*) FROM pg_replication_origin_status\n")
    assert f'count = "{ORIGINS}"' in single


def test_the_search_for_a_drop_in_a_repository_replays_them(raised):
    raised.sql("DROP TABLE orders")
    assert commands(search(raised, "orders")) == ["DROP"]
    assert recovered_rows(raised, "orders") == ORIGINS


def test_a_private_server_replays_them(start_member):
    member = start_member("wal_keep_size = 64MB")
    member.sql("CREATE TABLE orders (n int)")
    member.call("pg_basebackup", "-D", member.home / "backup", "--checkpoint=fast", "--no-sync")
    raise_limit_and_commit(member)
    call("cp", *member.data.glob("pg_wal/0*"), member.home / "backup/pg_wal")
    assert member.recover("orders", "orders_old").report["rows"] == ORIGINS


def test_a_new_replica_catches_up_from_an_older_backup(member):
    replica, scratch = member.home / "replica", member.home / "scratch"
    member.sql("CREATE TABLE orders (n int); CREATE ROLE replicator LOGIN REPLICATION; SELECT pg_create_physical_replication_slot('pg2', true)")
    member.call("pg_basebackup", "-D", replica, "--checkpoint=fast", "--no-sync")
    raise_limit_and_commit(member)
    call("mkdir", scratch)
    call("touch", replica / "standby.signal")
    patroni = {"postgresql": {"bin_dir": BIN, "authentication": {"replication": {"username": "replicator"}}}}
    settings = types.SimpleNamespace(data=str(replica), member="pg2", patroni_file=lambda: patroni)
    etcd = types.SimpleNamespace(leader="pg1", member=lambda _: types.SimpleNamespace(address=f"{member.home}:5432"),
                                 config={"postgresql": {"parameters": {LIMIT: 20}}})
    end = member.sql("SELECT pg_current_wal_flush_lsn()")
    server = subprocess.Popen(catch_up.server_command(settings, etcd, str(scratch)) + ["--wal_receiver_status_interval=1"], env=ENVIRONMENT, cwd="/", **ACCOUNT)
    try:
        await_true(lambda: server.poll() is not None or member.sql(f"SELECT replay_lsn >= '{end}' FROM pg_stat_replication") == "t")
        assert server.poll() is None
    finally:
        server.terminate()
        server.wait()


def test_a_new_replica_is_copied_from_a_leader_that_has_them(member):
    member.sql("CREATE TABLE orders (n int)")
    raise_limit_and_commit(member)
    member.sql(f"ALTER SYSTEM RESET {LIMIT}")  # Patroni sets it in postgresql.conf, which the first start ignores
    script = member.home / "copy-leader"
    script.write_text("".join(line for line in (CORE.parent / "templates/copy-leader").open() if not line.startswith("{{!")))
    (member.home / "replica-layout").write_text("#!/bin/sh\n")
    (member.home / "replica-layout").chmod(0o755)
    # The script checks that its parent still runs, so that must be a process of the same user.
    call("sh", "-c", 'sh "$@" || exit', "sh", script, BIN, f"--datadir={member.home}/replica", f"--connstring=host={member.home}")
    assert "shut down in recovery" in call("pg_controldata", member.home / "replica")
