"""howdah.restore with the target "before-drop", on a pgBackRest repository."""

import json

import pytest

from howdah.restore.drop_search import end_of_record

FILL = "INSERT INTO {0} SELECT generate_series(1, {1});"
TABLE = "CREATE TABLE {0} (n int PRIMARY KEY);" + FILL


@pytest.fixture
def cluster(member):
    member.create_repository()
    return member


def back_up(member, kind="full"):
    member.call("pgbackrest", "--stanza=test", "--type=" + kind, "backup")


def search(member, table, database="postgres"):
    member.call("pgbackrest", "--stanza=test", "check")  # archives the current segment
    return member.run("restore.main", ".restored", mode="restore", stanza="test", repository=1, timeline=1, target=0, incomplete_file="",
                      target_kind="before-drop", target_value=json.dumps([database, "public", table]))


def recovered_rows(member, table):
    return member.run("extract.main", ".restored", mode="load", database="postgres", schema="public", table=table, new_schema="public",
                      new_name="recovered", replica_space={}).report["rows"]


def commands(result):
    assert not result.error, result.output
    return [drop["command"] for drop in result.report["drops"]]


def test_a_table_that_was_created_and_rewritten_after_the_backup(cluster):
    cluster.sql("CREATE DATABASE other")
    back_up(cluster)
    cluster.sql(TABLE.format("early", 10) + "ALTER TABLE early RENAME TO orders; TRUNCATE orders;" + FILL.format("orders", 100)
                + "VACUUM FULL orders; VACUUM FULL pg_class; ALTER TABLE orders ALTER n TYPE bigint; REINDEX TABLE orders;"
                "ALTER SYSTEM SET max_connections = 150")
    cluster.stop()
    cluster.start()
    cluster.sql("INSERT INTO orders VALUES (0)")
    xid, before = cluster.sql("BEGIN; DROP TABLE orders; SELECT txid_current(), extract(epoch FROM now()); COMMIT").split("|")
    cluster.sql(TABLE.format("orders", 5) + "CLUSTER orders USING orders_pkey; BEGIN; DROP TABLE orders; ROLLBACK;"
                "CREATE SCHEMA elsewhere; CREATE TABLE elsewhere.orders (); DROP TABLE elsewhere.orders")
    cluster.sql("CREATE TABLE orders (); DROP TABLE orders", "other")
    result = search(cluster, "orders")
    assert commands(result) == ["DROP", "TRUNCATE"]
    drop = result.report["drops"][0]
    assert drop["xid"] == xid
    assert cluster.sql(f"SELECT '{drop['time']}' BETWEEN to_timestamp({before}) AND now()") == "t"
    assert recovered_rows(cluster, "orders") == 101


def test_a_partitioned_table_that_was_truncated_before_the_newest_backup(cluster):
    cluster.sql("CREATE TABLE events (n int) PARTITION BY RANGE (n);" + "".join(
        f"CREATE TABLE part{n} PARTITION OF events FOR VALUES FROM ({n}) TO ({n + 10});" for n in range(0, 400, 10)) + FILL.format("events", 399))
    back_up(cluster)
    cluster.sql("DROP TABLE part0; TRUNCATE events;" + "INSERT INTO events VALUES (10); TRUNCATE part10; DROP TABLE part20")
    back_up(cluster, "diff")
    cluster.sql("VACUUM FULL events")
    assert commands(search(cluster, "events")) == ["TRUNCATE"]
    assert recovered_rows(cluster, "events") == 390


def test_a_database_that_took_the_name_of_another(cluster):
    cluster.sql("CREATE DATABASE app; CREATE DATABASE app_new")
    back_up(cluster)
    cluster.sql(TABLE.format("orders", 10) + "TRUNCATE orders", "app")
    cluster.sql("ALTER DATABASE app RENAME TO app_old; ALTER DATABASE app_new RENAME TO app")
    cluster.sql(TABLE.format("orders", 10) + "DROP TABLE orders", "app")
    assert commands(search(cluster, "orders", "app"))[0] == "DROP"


def test_it_refuses_without_a_drop_and_at_a_gap(cluster):
    cluster.sql(TABLE.format("orders", 10))
    back_up(cluster)
    cluster.sql("DELETE FROM orders; VACUUM FULL orders; ALTER TABLE orders RENAME TO gone; DROP TABLE gone")
    assert search(cluster, "orders").error == "extract-no-drop"
    lost = cluster.sql("CREATE TABLE later (); SELECT pg_walfile_name(pg_switch_wal())")
    cluster.call("pgbackrest", "--stanza=test", "check")
    next((cluster.home / "repo").rglob(lost + "-*")).unlink()
    result = search(cluster, "gone")
    assert (result.error, result.detail) == ("extract-drop-unreadable", lost)


@pytest.mark.parametrize("lsn, length, end", [(24, 100, 124), (8092, 100, 8192), (8092, 101, 8217), ((1 << 20) - 8, 8200, (1 << 20) + 8192 + 64)])
def test_a_record_ends_after_its_page_headers(lsn, length, end):
    assert end_of_record(lsn, length, 1 << 20) == end


def test_data_that_requires_the_community_edition_stops_the_restore(cluster):
    cluster.sql(TABLE.format("orders", 10))
    cluster.imitate_compressed_timescaledb()
    back_up(cluster)
    cluster.sql("DROP TABLE orders")
    cluster.sql("DROP TABLE compressed")
    result = search(cluster, "orders")
    assert result.error == "restore-database" and "timescaledb-tsl-0.0.1" in result.detail
