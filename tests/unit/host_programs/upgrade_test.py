"""The upgrade programs of one member."""

import shutil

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
