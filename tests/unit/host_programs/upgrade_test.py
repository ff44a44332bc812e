"""The upgrade programs of one member."""

import concurrent.futures
import json
import re
import shutil
import socket

import pytest

CHECKSUM = "SELECT count(*), sum(n) FROM orders"


def check(member):
    return member.upgrade("check", "check", member_slots=[], full_copy=False, has_backups=False, has_replicas=True)


def prepare(member, **order):
    result = member.upgrade("member", "prepare", **order)
    assert not result.error, result.output
    member.stop()


def run_pg_upgrade(member, **order):
    result = member.upgrade("member", "upgrade", **order)
    assert not result.error, result.output


def codes(result):
    return {finding["code"]: finding["object"] for finding in result.report["findings"]}


@pytest.mark.parametrize("hard_links", [False, True])
def test_an_undone_upgrade_of_a_subscriber_loses_no_row(start_member, hard_links):
    publisher, subscriber = start_member(), start_member()
    table = "CREATE TABLE orders (id int PRIMARY KEY, n int);"
    publisher.sql(table + "INSERT INTO orders SELECT generate_series(1, 1000), 0; CREATE PUBLICATION feed FOR TABLE orders")
    subscriber.sql(table + f"CREATE SUBSCRIPTION feed CONNECTION 'host={publisher.home}' PUBLICATION feed WITH (synchronous_commit = on)")
    subscriber.await_value("SELECT srsubstate FROM pg_subscription_rel", "r")
    prepare(subscriber, hard_links=hard_links)
    publisher.sql("".join(f"UPDATE orders SET n = 1 WHERE id = {row};" for row in range(1, 201)))
    run_pg_upgrade(subscriber, hard_links=hard_links)

    shutil.rmtree(f"{subscriber.data}.upgrading")
    subscriber.start()
    publisher.sql("INSERT INTO orders VALUES (0, 0)")
    subscriber.await_value("SELECT count(*) FROM orders WHERE id = 0", "1")
    assert subscriber.sql(CHECKSUM) == publisher.sql(CHECKSUM) == "1001|200"
    subscriber.call("pg_amcheck", "--install-missing", "--heapallindexed", "postgres")


def test_a_rollback_saves_the_rotated_passwords_only_if_the_server_is_down(member):
    def save(rotated):
        assert not member.upgrade("logins", "save", stdin=json.dumps(rotated)).error
        return json.loads(member.data.with_suffix(".saved-passwords").read_text())

    member.sql("CREATE ROLE app PASSWORD 'live'")
    live = ["app", member.sql("SELECT rolpassword FROM pg_authid WHERE rolname = 'app'")]
    assert save({"app": "rotated"}) == live
    member.stop()
    assert save(None) == live
    assert save({"app": "rotated", "replicator": "", "unknown": ""}) == ["app", "rotated", "unknown", ""]


def test_settings_of_the_superuser_do_not_matter(member, odd_settings):
    member.sql("CREATE TABLE orders AS SELECT generate_series(1, 100) AS n;" + odd_settings)
    assert codes(check(member)) == {}
    prepare(member)
    run_pg_upgrade(member)
    member.data = member.data.with_suffix(".upgrading")
    member.start()
    assert member.sql(CHECKSUM) == "100|5050"


def test_more_tables_than_locks_are_upgraded_but_not_dumped_from_the_leader(start_member):
    member = start_member("max_locks_per_transaction = 10\nmax_connections = 10\nmax_wal_senders = 1\nmax_worker_processes = 0\nshared_buffers = 1MB")
    member.sql("SELECT format('CREATE TABLE t%s ()', generate_series(1, 2500)) \\gexec")
    assert codes(check(member)) == {"many-tables": "2500"}
    assert "out of shared memory" not in (member.home / "log").read_text()
    prepare(member)
    run_pg_upgrade(member)


def test_every_table_that_can_be_analyzed_gets_statistics(member):
    member.sql("""CREATE DATABASE app; CREATE TABLE orders (n int) PARTITION BY HASH (n);
        CREATE TABLE part PARTITION OF orders FOR VALUES WITH (MODULUS 1, REMAINDER 0); INSERT INTO orders VALUES (1)""")
    member.sql("""CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN 2 * $1;
        CREATE FUNCTION doubled(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN twice($1); END';
        CREATE TABLE broken (n int); CREATE INDEX ON broken (doubled(n)); CREATE TABLE "Small" (n int);
        SET search_path = public; INSERT INTO broken SELECT generate_series(1, 1000); INSERT INTO "Small" VALUES (1)""", "app")
    result = member.upgrade("member", "analyze")
    assert result.error == "upgrade-statistics" and "public.broken" in result.detail
    analyzed = "SELECT string_agg(DISTINCT tablename, ' ') FROM pg_stats JOIN pg_tables USING (schemaname, tablename) WHERE schemaname = 'public'"
    assert (member.sql(analyzed), member.sql(analyzed, "app")) == ("orders part", "Small")
    member.sql("ALTER FUNCTION doubled SET search_path = public", "app")
    assert not member.upgrade("member", "analyze").error
    assert member.sql(analyzed, "app") == "Small broken"


def test_a_replica_gets_no_user_file_and_keeps_its_rows(start_member):
    leader, replica = start_member(), start_member()
    leader.sql("CREATE TABLE orders AS SELECT generate_series(1, 100) AS n; CREATE INDEX ON orders (n); CREATE UNLOGGED TABLE cache AS SELECT 1;"
               "SELECT lo_from_bytea(4711, 'large')")
    file = leader.data / leader.sql("SELECT pg_relation_filepath('orders')")
    replica.stop()
    shutil.rmtree(replica.data)
    leader.call("pg_basebackup", "--write-recovery-conf", "--checkpoint=fast", "--no-sync", "-D", replica.data)
    with open(replica.data / "postgresql.conf", "a") as conf:
        conf.write(f"unix_socket_directories = '{replica.home}'\n")
    replica.start()
    leader.await_value("SELECT state FROM pg_stat_replication", "streaming")
    prepare(leader)
    replica.await_value("SELECT pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn()", "t")
    replica.stop()
    with open(file, "ab") as table:  # from PostgreSQL 16 on, a bulk load leaves such pages
        table.truncate(64 << 20)
    run_pg_upgrade(leader, hard_links=False)
    assert not replica.upgrade("member", "copy", hard_links=True).error
    with socket.create_server(("127.0.0.1", 0)) as free:
        transfer = dict(tls=[], port=free.getsockname()[1])
    with concurrent.futures.ThreadPoolExecutor() as pool:
        receiving = pool.submit(replica.upgrade, "transfer", "receive", address="127.0.0.1", is_local=True, **transfer)
        sent = leader.upgrade("transfer", "send", replicas={"replica": "127.0.0.1"}, **transfer)
    assert not receiving.result().error and not sent.error
    assert int(re.search(r"sent (\d+) MiB", sent.output).group(1)) < 64

    for member in (leader, replica):
        member.data = member.data.with_suffix(".upgrading")
        member.start()
    leader.sql("INSERT INTO orders SELECT generate_series(101, 2000); CREATE EXTENSION amcheck")
    replica.await_value("SELECT count(*) FROM pg_extension WHERE extname = 'amcheck'", "1")
    assert replica.sql(CHECKSUM + "; SELECT lo_get(4711)") == leader.sql(CHECKSUM + "; SELECT lo_get(4711)")
    replica.call("pg_amcheck", "--heapallindexed", "postgres")


def test_data_that_requires_the_community_edition_blocks_the_upgrade(member):
    member.imitate_compressed_timescaledb()
    assert codes(check(member))["timescaledb"] == "0.0.1 Community Edition"
