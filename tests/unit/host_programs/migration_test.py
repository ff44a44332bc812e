"""Migrations between two temporary servers."""

import os
import signal
import subprocess
import time

import pytest

from conftest import BIN, call

CHANGES = """
INSERT INTO orders (note) VALUES ('later'); UPDATE events SET kind = 'b' WHERE day % 2 = 0; DELETE FROM orders WHERE id = 7;
UPDATE "no key's ü" SET "order" = 2; UPDATE whole SET document = '2'; INSERT INTO cache VALUES (2);
SELECT lo_put(4242, 0, 'other'), lo_from_bytea(4343, 'second'); REFRESH MATERIALIZED VIEW totals;
"""


@pytest.mark.parametrize("online", [False, True])
def test_the_copy_equals_the_source_with_its_later_changes(migration, online):
    source, target = migration.source, migration.target
    target.sql("CREATE DATABASE shop")
    assert set(migration.findings("check", online)) == {"password"} | ({"no-key", "wal-limit"} if online else set())
    assert not migration.findings("trial", online)
    migration.copy(online)
    source.sql("SET ROLE owner;" + CHANGES, "shop")
    with subprocess.Popen([BIN + "/psql", "-Xh", source.home, "-U", "web", "shop"], stdin=subprocess.PIPE):
        source.await_value("SELECT count(*) FROM pg_stat_activity WHERE usename = 'web'", "1")
        assert migration.run("preview")["failed_over"] is False
        result = migration.run("cutover")
        assert source.sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'web'") == "0"
    assert result["compared"] == {"shop": {"tables": 6, "rows": 1105, "sequences": 1, "large_objects": 2}}
    migration.assert_equal()
    assert not source.admits_writers()
    assert target.sql("SELECT string_agg(datname, ' ' ORDER BY datname) FROM pg_database WHERE NOT datistemplate") == "postgres shop"
    assert target.sql("SELECT count FROM totals", "shop") == "1000"
    assert call("psql", "-XAth", target.home, "-U", "web", "-c", "SHOW work_mem", "-c", "SHOW search_path", "-c", "SHOW transaction_read_only",
                "-c", "SELECT nextval('orders_id_seq'), pg_has_role('readers', 'USAGE')", "shop").split("\n") == ["5MB", "public, other", "off", "1002|t", ""]
    assert migration.run("cutover") == result
    migration.run("abort", fails="migration-done")
    source.sql(result["unlock"][0])
    assert source.admits_writers()


def test_the_check_names_each_blocker_and_changes_nothing(migration):
    source, target = migration.source, migration.target
    source.sql("CREATE TABLE hidden (n int PRIMARY KEY); SELECT lo_create(1); ALTER ROLE mover NOREPLICATION; ALTER ROLE mover SET statement_timeout = '1h'", "shop")
    source.sql("ALTER TABLE orders ADD CONSTRAINT small CHECK (id < 5) NOT VALID; GRANT postgres TO web", "shop")
    target.sql("CREATE DATABASE shop")
    target.sql("CREATE TABLE precious ()", "shop")
    found = migration.findings("check", True)
    assert found["unreadable"] == ["public.hidden", "large object 1"]
    assert (found["occupied"], found["privilege"], found["source-setting"]) == (["public.precious"], ["REPLICATION"], ["statement_timeout = 0"])
    assert (found["violation"], found["membership"]) == (["small ON public.orders"], ["web IN postgres"])
    assert migration.findings("check", False, databases={"shop": "shop", "wrong": "wrong"})["no-database"] == ["wrong"]
    assert migration.findings("check", False, databases={"shop": "postgres"})["reserved-name"] == ["postgres"]
    assert migration.run("check", migration.request(False, databases={}))["databases"] == {"shop": "shop"}
    migration.run("check", migration.request(False, password="wrong"), fails="migration-source")
    migration.run("install", migration.request(False))
    migration.run("copy", fails="migration-occupied")
    assert source.additions() == "0"


def test_the_trial_names_what_cannot_be_restored(migration):
    migration.source.sql("SET check_function_bodies = off; CREATE FUNCTION broken() RETURNS int LANGUAGE internal AS 'int4abs';"
                         "UPDATE pg_proc SET prosrc = 'gone' WHERE proname = 'broken'; CREATE POLICY own ON orders TO web USING (true)", "shop")
    errors = migration.findings("trial", False)["schema"]
    assert len(errors) == 1 and "broken" in errors[0]
    assert migration.target.sql("SELECT count(*) FROM pg_database") == "3"


@pytest.mark.parametrize("server, database, statement, code", [
    ("target", "shop_migration", "UPDATE orders SET price = price + 1e-13 WHERE id = 500", "migration-differs"),
    ("target", "shop_migration", "CREATE TABLE stray ()", "migration-differs"),
    ("source", "shop", "CREATE TABLE latest PARTITION OF events FOR VALUES FROM (500) TO (600)", "migration-schema")])
def test_a_difference_refuses_the_cutover_until_the_copy_is_replaced(migration, server, database, statement, code):
    migration.copy(True, user="postgres")
    getattr(migration, server).sql(statement, database)
    migration.run("cutover", fails=code)
    migration.assert_undone()
    migration.run("discard")
    migration.run("copy")
    migration.run("cutover")
    migration.assert_equal()
    verifier = "SELECT rolpassword FROM pg_authid WHERE rolname = 'web'"
    assert migration.target.sql(verifier) == migration.source.sql(verifier)


def test_the_cutover_follows_roles_passwords_and_recreated_tables(migration):
    source, recreate = migration.source, "SET ROLE owner; CREATE TABLE report (n int PRIMARY KEY); INSERT INTO report VALUES (%d)"
    source.sql("CREATE ROLE leaver LOGIN;" + recreate % 1, "shop")
    migration.copy(True)
    source.sql("DROP ROLE leaver; REVOKE readers FROM web; ALTER ROLE mover PASSWORD 'new'; DROP TABLE report;" + recreate % 2, "shop")
    migration.run("cutover", fails="migration-source")
    migration.run("install", {"password": "new"})
    migration.run("cutover", compare_rows=False)
    migration.assert_equal()
    assert migration.target.sql("SELECT rolcanlogin, pg_has_role('web', 'readers', 'MEMBER') FROM pg_roles WHERE rolname = 'leaver'") == "f|f"


def test_a_lost_or_recreated_slot_never_passes(migration):
    source = migration.source
    migration.copy(True)
    name = source.sql("SELECT slot_name FROM pg_replication_slots")
    migration.target.sql(f"ALTER SUBSCRIPTION {name} DISABLE", "shop_migration")
    source.await_value("SELECT active FROM pg_replication_slots", "f")
    source.sql(f"SELECT pg_drop_replication_slot('{name}'); INSERT INTO orders DEFAULT VALUES", "shop")
    migration.run("cutover", fails="migration-slot")
    source.sql(f"SELECT pg_create_logical_replication_slot('{name}', 'pgoutput')", "shop")
    migration.target.sql(f"ALTER SUBSCRIPTION {name} ENABLE", "shop_migration")
    assert "public.orders" in migration.run("cutover", fails="migration-differs")
    migration.assert_undone()


def test_a_writer_that_cannot_be_locked_out_needs_a_confirmation(migration):
    migration.copy(False)
    with subprocess.Popen([BIN + "/psql", "-Xh", migration.source.home, "-U", "postgres", "shop"], stdin=subprocess.PIPE, text=True) as session:
        migration.source.await_value("SELECT count(*) FROM pg_stat_activity WHERE datname = 'shop'", "1")
        migration.run("cutover", fails="migration-writers")
        print("BEGIN; DELETE FROM cache;", file=session.stdin, flush=True)
        migration.source.await_value("SELECT count(backend_xid) FROM pg_stat_activity", "1")
        migration.run("cutover", fails="migration-writers", writers_stopped=True)
        migration.assert_undone()
    migration.run("cutover", writers_stopped=True)
    migration.assert_equal()
    migration.run("uninstall")
    assert not (migration.target.home / "migration").exists()


@pytest.mark.parametrize("online, kill, then", [(True, signal.SIGKILL, "cutover"), (True, signal.SIGKILL, "abort"), (False, signal.SIGKILL, "cutover"),
                                                (True, signal.SIGTERM, "cutover")])
def test_an_interrupted_cutover_is_completed_or_aborted(migration, online, kill, then):
    migration.copy(online)
    with migration.start("cutover") as process:
        deadline = time.monotonic() + 60
        while '"stage": "compare"' not in process.stdout.readline():
            assert time.monotonic() < deadline and process.poll() is None
        os.killpg(process.pid, kill)
        process.communicate()
    assert migration.source.admits_writers() == (kill == signal.SIGTERM)
    migration.run(then)
    if then == "cutover":
        migration.assert_equal()
    else:
        migration.assert_undone()
        assert migration.source.additions() == "0"
        assert migration.target.sql("SELECT count(*), (SELECT rolcanlogin FROM pg_roles WHERE rolname = 'web') FROM pg_database") == "3|f"
