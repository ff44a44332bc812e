"""After a migration, every login sees what it saw before, and the rest of the cluster is as it was."""

import subprocess

import pytest

from conftest import BIN, ENVIRONMENT, VERSION

both_methods = pytest.mark.parametrize("online", [False, True], ids=["offline", "online"])
DAY = "CREATE FUNCTION day_of(timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1::date; END';"
SALES = """CREATE TABLE sales (id int PRIMARY KEY, at timestamptz, day date GENERATED ALWAYS AS (local_day(at)) STORED);
    INSERT INTO sales SELECT generate_series(1, 10), '2026-03-01 21:00-05';"""


def ask(server, login, statements, database="shop"):
    """None if it is refused."""
    result = subprocess.run([BIN + "/psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", server.home, "-U", login, database], input=statements, text=True,
                            capture_output=True, env=ENVIRONMENT)
    return result.stdout.split() if result.returncode == 0 else None


def listed(result):
    return {(item["kind"], *item["logins"]): item["details"] for item in result["differences"]}


@pytest.fixture
def shop(empty_migration):
    empty_migration.source.sql("CREATE ROLE app LOGIN ROLE mover; CREATE DATABASE shop OWNER app")
    empty_migration.source.sql("SET ROLE app; CREATE TABLE orders AS SELECT 1 AS id", "shop")
    return empty_migration


@both_methods
def test_derived_data_is_computed_with_the_settings_of_the_source(shop, online):
    shop.source.sql("ALTER SYSTEM SET timezone = 'America/New_York'; SELECT pg_reload_conf(); ALTER ROLE mover BYPASSRLS;"
                    "ALTER DATABASE shop SET standard_conforming_strings = off")
    assert ask(shop.source, "app", DAY + "CREATE FUNCTION local_day(timestamptz) RETURNS date IMMUTABLE LANGUAGE sql AS 'SELECT day_of($1)';" + SALES + """
        CREATE INDEX ON sales (day_of(at)); CREATE TABLE keyless (LIKE sales INCLUDING GENERATED); INSERT INTO keyless SELECT id, at FROM sales;
        ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY everything ON orders USING (true);
        CREATE MATERIALIZED VIEW daily AS SELECT at::date AS day FROM sales, orders; CREATE MATERIALIZED VIEW above AS SELECT * FROM daily""") == []
    assert not shop.findings("trial", online)
    shop.copy(online)
    assert ask(shop.source, "app", "INSERT INTO sales VALUES (11, '2026-03-01 22:00-05')") == []
    assert listed(shop.run("cutover")) == {("refreshed",): ["public.above", "public.daily"]}
    counts = "".join(f"SELECT count(*) FROM {where} = '2026-03-01';" for where in
                     ("above WHERE day", "sales WHERE day", "keyless WHERE day", "sales WHERE day_of(at)"))
    assert ask(shop.target, "app", "SET enable_seqscan = off; SELECT count(proconfig) FROM pg_proc WHERE oid > 16383;" + counts) == ["0", "11", "11", "10", "11"]
    assert shop.target.sql("SELECT count(*) FROM pg_db_role_setting WHERE setrole = 10") == "0"


def test_a_generated_column_with_other_values_needs_acceptance_before_the_lockout(shop):
    ask(shop.source, "app", "SET timezone = 'America/New_York';" + DAY.replace("day_of", "local_day") + SALES)
    assert listed(shop.copy(False)) == {("computed",): ["public.sales.day"]}
    assert listed(shop.cut_over()[1]) == {("computed",): ["public.sales.day"]}


def test_a_generated_column_that_the_source_cannot_compute_is_not_compared(shop):
    ask(shop.source, "app", DAY.replace("day_of", "local_day") + SALES)
    shop.source.sql("REVOKE EXECUTE ON FUNCTION local_day FROM PUBLIC, app", "shop")
    assert listed(shop.copy(False)) == {("not-compared",): ["public.sales.day"]}


def test_materialized_views_that_need_a_search_path_or_fail_are_named(shop):
    ask(shop.source, "app", """CREATE FUNCTION total() RETURNS bigint LANGUAGE plpgsql SET search_path = public AS 'BEGIN RETURN (SELECT count(*) FROM orders); END';
        CREATE MATERIALIZED VIEW totals AS SELECT total(); ALTER FUNCTION total RESET ALL;
        CREATE MATERIALIZED VIEW shares AS SELECT 1 / id FROM orders; UPDATE orders SET id = 0""")
    shop.copy(False)
    assert listed(shop.cut_over()[1]) == {("unrefreshed",): ["public.shares"], **({("search-path",): ["public.totals"]} if VERSION >= 17 else {})}
    assert ask(shop.target, "app", "TABLE totals") == ["1"]


@both_methods
def test_the_functions_of_an_extension_find_their_schema(shop, online):
    shop.source.sql("CREATE EXTENSION earthdistance CASCADE; CREATE INDEX ON orders USING gist (ll_to_earth(id, id))", "shop")
    shop.copy(online)
    assert listed(shop.run("cutover")) == {}


def test_the_sequence_of_an_extension_is_copied_and_its_lost_rows_are_named(shop):
    objects = "CREATE SEQUENCE numbers; CREATE TABLE notes (); ALTER EXTENSION plpgsql ADD SEQUENCE numbers; ALTER EXTENSION plpgsql ADD TABLE notes;"
    objects += "GRANT SELECT ON numbers, notes TO PUBLIC;"
    shop.source.sql(objects + "INSERT INTO notes DEFAULT VALUES", "shop")
    shop.target.sql("UPDATE pg_database SET datallowconn = true WHERE datname = 'template0'")
    shop.target.sql(objects, "template0")  # as the extension's script would
    assert listed(shop.copy(False)) == {("extension-data",): ["public.notes"]}
    shop.source.sql("SELECT setval('numbers', 7)", "shop")
    shop.cut_over()
    assert shop.target.sql("SELECT nextval('numbers')", "shop") == "8"


def test_a_table_that_was_hidden_from_readers_stays_hidden(shop):
    shop.source.sql("""CREATE ROLE howdah_shop_ro; CREATE ROLE bi LOGIN IN ROLE howdah_shop_ro; GRANT CONNECT ON DATABASE shop TO howdah_shop_ro;
        GRANT SELECT ON orders TO howdah_shop_ro; SET ROLE app; CREATE TABLE salaries ()""", "shop")
    shop.target.sql("CREATE ROLE app LOGIN; CREATE DATABASE shop OWNER app")
    shop.deploy({"bi": {"shop": "read-only"}}, {"shop": "app"}, True)
    shop.copy(False, owners={"shop": "app"})
    assert listed(shop.run("cutover")) == {("narrower", "bi"): ["TEMPORARY ON DATABASE"]}
    assert (ask(shop.target, "bi", "TABLE orders"), ask(shop.target, "bi", "TABLE salaries")) == (["1"], None)


def test_a_membership_between_roles_of_the_cluster_is_never_granted(shop):
    shop.source.sql("CREATE ROLE bi LOGIN IN ROLE app; CREATE ROLE web LOGIN CREATEROLE IN ROLE app")
    shop.target.sql("CREATE ROLE app LOGIN; CREATE ROLE bi LOGIN; CREATE DATABASE live OWNER app")
    memberships = "SELECT count(*) FROM pg_auth_members WHERE member > 16383"
    found = shop.findings("check", False)
    assert {"bi IN app", "web IN app"} <= set(found["membership"]) and found["attribute"] == ["web CREATEROLE"]
    assert {"bi", "web"} <= {login for key in listed(shop.copy(False)) if key[0] == "narrower" for login in key}
    assert shop.target.sql(memberships) == "0"


@pytest.mark.parametrize("statements, name", [
    ("CREATE FUNCTION hashes() RETURNS SETOF text SECURITY DEFINER LANGUAGE sql AS 'SELECT rolpassword FROM pg_authid'", "EXECUTE ON FUNCTION public.hashes()"),
    ("CREATE VIEW hashes AS SELECT passwd FROM pg_shadow; CREATE VIEW above AS TABLE hashes; GRANT SELECT ON above TO app", "SELECT ON TABLE public.above"),
    ("GRANT SELECT ON pg_authid TO app", "SELECT ON TABLE pg_catalog.pg_authid"),
    ("GRANT EXECUTE ON FUNCTION pg_read_file(text) TO app", "EXECUTE ON FUNCTION pg_catalog.pg_read_file(text)")])
def test_a_way_to_the_password_hashes_keeps_the_copy_closed_until_it_is_accepted(shop, statements, name):
    shop.source.sql(statements, "shop")
    result = shop.copy(False)
    assert listed(result)["outside", "app", "mover"] == [name]
    assert ask(shop.target, "app", "SELECT 1", "postgres") is None
    shop.source.sql("DROP VIEW IF EXISTS hashes CASCADE; DROP FUNCTION IF EXISTS hashes", "shop")
    shop.run("preview")
    assert ask(shop.target, "app", "SELECT 1", "postgres") is None, "the rehearsal still has them"
    shop.run("copy", accepted=[result["differences"][0]["id"]])
    assert ask(shop.target, "app", "TABLE orders", "shop_migration") == ["1"]


def test_an_acceptance_does_not_cover_a_later_change(shop):
    shop.target.sql("CREATE ROLE stranger LOGIN")
    shop.source.sql("GRANT SELECT ON orders TO PUBLIC", "shop")
    accepted = [item["id"] for item in shop.copy(False)["differences"]]
    shop.source.sql("GRANT DELETE ON orders TO PUBLIC", "shop")
    shop.run("cutover", fails="migration-unaccepted", accepted=accepted)
    shop.source.sql("REVOKE ALL ON orders FROM PUBLIC", "shop")
    assert listed(shop.run("cutover")) == {}


def test_a_role_of_the_cluster_gets_its_settings_only_in_the_migrated_database(shop):
    shop.source.sql("ALTER ROLE app SET timezone = 'Asia/Tokyo'; ALTER ROLE ALL SET search_path = sales")
    shop.target.sql("CREATE ROLE app LOGIN")
    shop.copy(True)
    assert listed(shop.run("cutover")) == {}
    assert ask(shop.target, "app", "SHOW timezone; SHOW search_path") == ["Asia/Tokyo", "sales"]
    assert ask(shop.target, "app", "SHOW timezone", "postgres") != ["Asia/Tokyo"]


def test_a_custom_setting_of_the_server_is_named_without_its_value(shop):
    with open(shop.source.data / "postgresql.conf", "a") as file:
        file.write("app.key = 'hunter22'\n")
    shop.source.sql("SELECT pg_reload_conf(); ALTER ROLE mover SET datestyle = German; ALTER TABLE orders ADD key text DEFAULT md5(now() || current_setting('app.key', true))", "shop")
    assert listed(shop.copy(False)) == {("setting", "app", "mover"): ["app.key"], ("not-compared",): ["datestyle"]}
    assert "hunter22" not in shop.output


@both_methods
@pytest.mark.parametrize("old", ["postgres", "app"])
def test_the_projects_owner_gets_the_objects_of_a_private_database(shop, online, old):
    shop.source.sql(f"""ALTER ROLE mover SUPERUSER; CREATE ROLE bi LOGIN; ALTER DATABASE shop OWNER TO {old}; ALTER TABLE orders OWNER TO {old}; SET ROLE {old};
        ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO bi; ALTER DEFAULT PRIVILEGES REVOKE ALL ON FUNCTIONS FROM PUBLIC;
        CREATE SCHEMA s; CREATE TYPE s.mood AS ENUM ('ok'); CREATE TYPE s.pair AS (a int);
        CREATE DOMAIN s.d AS int; CREATE TYPE s.span AS RANGE (subtype = float8); CREATE TABLE s.t (id serial PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY)
        PARTITION BY LIST (id); CREATE TABLE s.part PARTITION OF s.t DEFAULT; CREATE STATISTICS s.stats ON id, n FROM s.part; CREATE VIEW s.v AS TABLE s.t;
        CREATE MATERIALIZED VIEW s.m AS TABLE s.t; CREATE PROCEDURE s.p() LANGUAGE sql AS ''; CREATE AGGREGATE s.a(int) (sfunc = int4pl, stype = int);
        CREATE OPERATOR s.+ (function = int4pl, leftarg = int, rightarg = int); CREATE COLLATION s.c (locale = 'C');
        CREATE TEXT SEARCH CONFIGURATION s.words (copy = english); SELECT lo_create(5)""", "shop")
    shop.target.sql("CREATE ROLE keeper LOGIN; CREATE ROLE stranger LOGIN")
    shop.deploy({}, {}, True)
    assert shop.findings("check", online, owners={"shop": "keeper"})["new-owner"] == [old + " -> keeper"]
    shop.copy(online, owners={"shop": "keeper"})
    result = shop.run("cutover")
    assert (set(listed(result)), result["logins"]["shop"]["login"]) == ({("narrower", "mover")}, "keeper")
    assert [line for line in shop.target.dump(database="shop") if " OWNER TO " in line and "keeper" not in line] == []
    assert ask(shop.target, "keeper", "CREATE TABLE later AS TABLE orders; CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1'") == []
    assert ask(shop.target, "bi", "SELECT f()") is None
    assert (ask(shop.target, "bi", "TABLE later"), ask(shop.target, "stranger", "")) == (["1"], None)


def test_an_owner_that_would_lose_its_access_stays(shop):
    shop.source.sql("CREATE ROLE keeper LOGIN IN ROLE app")
    report = shop.run("check", shop.request(False, owners={"shop": "keeper"}))
    assert report["owners"] == {} and "owner" in {finding["kind"] for finding in report["findings"]}
    assert shop.findings("check", False, owner="keeper")["fixed-owner"] == ["app"]


def test_the_check_finds_owners_that_the_copy_cannot_have(shop):
    shop.source.sql("""ALTER ROLE app SUPERUSER; SET ROLE app; CREATE FUNCTION on_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
        CREATE EVENT TRIGGER on_ddl ON ddl_command_end EXECUTE FUNCTION on_ddl(); RESET ROLE; ALTER ROLE app NOSUPERUSER""", "shop")
    found = shop.findings("check", False, owner="nobody")
    assert (found["superuser-object"], found["unfit-owner"]) == (["event trigger on_ddl"], ["nobody"])


def test_the_bootstrap_superuser_of_the_source_is_created(shop):
    shop.source.sql("CREATE FUNCTION helper() RETURNS int LANGUAGE sql AS 'SELECT 1'; UPDATE pg_authid SET rolname = 'rdsadmin' WHERE oid = 10", "shop")
    shop.copy(False)
    assert shop.target.sql("SELECT proowner::regrole FROM pg_proc WHERE proname = 'helper'", "shop_migration") == "rdsadmin"


def test_the_check_requires_every_worker_and_no_timeout_in_any_database(shop):
    shop.source.sql("CREATE DATABASE second OWNER app; ALTER DATABASE second SET statement_timeout = '10s'")
    found = shop.findings("check", True, databases={"second": "second", "shop": "shop"})
    assert (found["source-setting"], found["target-setting"]) == (["statement_timeout = 0"], ["max_logical_replication_workers: 6"])


def test_obstacles_that_appear_after_the_copy_are_found_before_the_lockout(shop):
    shop.copy(False)
    shop.source.sql("CREATE TABLE hidden ()", "shop")
    assert [finding["kind"] for finding in shop.run("preview")["findings"]] == ["unreadable"]
    shop.run("cutover", fails="migration-failed")
    assert "unlocks the source" not in shop.output


CHECKED = """CREATE TABLE words AS SELECT 'a' AS word; CREATE FUNCTION is_word(text) RETURNS bool LANGUAGE sql AS 'SELECT $1 IN (TABLE public.words)';
    CREATE TABLE texts (word text CHECK (is_word(word))); INSERT INTO texts SELECT 'a' FROM generate_series(1, 5000);"""


@both_methods
def test_a_child_whose_columns_change_their_order_needs_acceptance(shop, online):
    shop.source.sql("SET ROLE app; CREATE TABLE child (own text) INHERITS (orders); ALTER TABLE orders ADD late text; CREATE TABLE plain () INHERITS (orders)", "shop")
    shop.copy(online)
    previewed, _ = shop.cut_over()
    assert [(item["kind"], item["details"]) for item in previewed if item["id"]] == [("columns", ["public.child"])]


def test_a_table_is_loaded_after_those_that_its_constraint_reads(shop):
    shop.source.sql("SET ROLE app;" + CHECKED, "shop")
    shop.copy(False, jobs=1)
    shop.cut_over()
    assert ask(shop.target, "app", "SELECT count(*) FROM texts") == ["5000"]
    assert ask(shop.target, "app", "INSERT INTO texts VALUES ('b')") is None


@pytest.mark.skipif(VERSION < 15, reason="trusted extensions and privileges on parameters")
def test_an_extension_keeps_its_owner_and_lost_access_to_its_function_is_listed(shop):
    shop.source.sql("""SET ROLE app; CREATE EXTENSION pg_trgm; CREATE EXTENSION citext; RESET ROLE;
        ALTER FUNCTION similarity OWNER TO app; REVOKE ALL ON FUNCTION similarity FROM PUBLIC""", "shop")
    shop.copy(False)
    _, result = shop.cut_over()
    lost = {detail for item in result["differences"] if "app" in item["logins"] for detail in item["details"]}
    assert {detail.partition(" ON ")[2] for detail in lost} == {"FUNCTION public.similarity(text, text)"}
    assert ask(shop.target, "app", "DROP EXTENSION citext") == []


@pytest.mark.skipif(VERSION < 15, reason="privileges on parameters")
def test_the_check_names_what_only_the_sources_server_has(shop):
    shop.source.sql("GRANT SET ON PARAMETER session_replication_role TO app")
    shop.source.sql("""SET ROLE app; CREATE TABLE audit AS SELECT 'orders'::regclass::oid AS relation, lo_create(0) AS document, pg_current_xact_id() AS at;
        BEGIN; INSERT INTO orders VALUES (2); PREPARE TRANSACTION 'forgotten'""", "shop")
    found = shop.findings("check", True)
    assert found["attribute"] == ["app SET ON PARAMETER session_replication_role"]
    assert found["server-values"] == ["public.audit.at", "public.audit.relation"]
    assert found["transaction"] == ["prepared transaction forgotten"]


@both_methods
def test_what_a_dump_leaves_out_needs_acceptance(shop, online):
    shop.source.sql("""CREATE FUNCTION pg_catalog.round(float8, int) RETURNS numeric LANGUAGE sql AS 'SELECT 1.0';
        ALTER FUNCTION lower(text) LEAKPROOF; GRANT EXECUTE ON FUNCTION upper(text) TO app;
        ALTER TEXT SEARCH DICTIONARY portuguese_stem (StopWords); ALTER TEXT SEARCH CONFIGURATION simple DROP MAPPING FOR url;
        REVOKE USAGE ON SCHEMA information_schema FROM PUBLIC; CREATE EXTENSION unaccent;
        ALTER FUNCTION unaccent(text) IMMUTABLE; GRANT ALL ON ALL FUNCTIONS IN SCHEMA public TO app;
        SET ROLE app; CREATE TABLE parent (id int PRIMARY KEY, code int); CREATE TABLE child (id int PRIMARY KEY CONSTRAINT has REFERENCES parent);
        CREATE UNIQUE INDEX half ON parent (code); RESET ROLE; UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'half'::regclass;
        ALTER TABLE parent DISABLE TRIGGER ALL""", "shop")
    shop.copy(online)
    previewed, _ = shop.cut_over()
    assert [(item["kind"], item["details"]) for item in previewed if item["id"]] == [("not-copied", [
        "disabled triggers of has on public.parent", "function pg_catalog.lower(pg_catalog.text)", "function pg_catalog.round(double precision,integer)",
        "function public.unaccent(pg_catalog.text)", "invalid unique index public.half", "privileges on schema information_schema",
        "text search configuration pg_catalog.simple", "text search dictionary pg_catalog.portuguese_stem"])]


@both_methods
def test_a_partitioned_table_has_statistics(shop, online):
    shop.source.sql("""SET ROLE app; CREATE TABLE whole (id int PRIMARY KEY) PARTITION BY HASH (id);
        CREATE TABLE part PARTITION OF whole FOR VALUES WITH (MODULUS 1, REMAINDER 0); INSERT INTO whole VALUES (1), (2)""", "shop")
    shop.copy(online)
    shop.cut_over()
    assert ask(shop.target, "app", "SELECT attname FROM pg_stats WHERE tablename = 'whole'") == ["id"]


def test_an_operator_that_the_restore_replaces_needs_acceptance(shop):
    shop.source.sql("""SET ROLE app; CREATE EXTENSION citext; CREATE TABLE mail (address citext PRIMARY KEY CHECK (address <> ''));
        CREATE VIEW pairs AS SELECT 1 FROM mail JOIN mail AS other USING (address); CREATE VIEW plain AS SELECT 1 FROM mail WHERE address = 'a';
        CREATE POLICY hide ON mail USING (address IS DISTINCT FROM 'a')""", "shop")
    shop.copy(False)
    previewed, _ = shop.cut_over()
    assert [(item["kind"], [detail.partition(" in ")[2] for detail in item["details"]]) for item in previewed if item["id"]] == [
        ("not-copied", ["policy hide on public.mail", 'rule "_RETURN" on public.pairs'])]


def test_the_check_names_enum_hashes_foreign_servers_and_settings_of_all_roles(shop):
    shop.source.sql("""CREATE TYPE mood AS ENUM ('a'); CREATE TABLE moods (mood mood) PARTITION BY HASH (mood); CREATE EXTENSION postgres_fdw;
        CREATE SERVER self FOREIGN DATA WRAPPER postgres_fdw; ALTER ROLE ALL SET work_mem = '7MB'; ALTER ROLE ALL SET timezone = 'UTC'""", "shop")
    found = shop.findings("check", False)
    assert [found[kind] for kind in ("enum-hash", "foreign-server", "attribute")] == [["public.moods"], ["self"], ["ALTER ROLE ALL SET work_mem=7MB"]]


def test_functions_that_the_load_runs_as_a_superuser_must_be_accepted(shop):
    function = "CREATE FUNCTION %s(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';"
    shop.source.sql(function % "trusted" + "SET ROLE app;" + "".join(function % name for name in ("checked", "computed", "indexed", "typed")) + """
        CREATE DOMAIN amount AS int CHECK (typed(VALUE) > 0);
        CREATE TABLE calls (a amount CHECK (checked(a) = trusted(a)), b int GENERATED ALWAYS AS (computed(1)) STORED);
        CREATE INDEX ON calls (indexed(b))""", "shop")
    shop.trusts_functions = False
    (found,) = shop.run("check", shop.request(False))["differences"]
    assert (found["kind"], found["accepted"]) == ("invoked", False)
    assert found["details"] == ["public.checked(integer)", "public.computed(integer)", "public.typed(integer)"]
    shop.run("trial", shop.request(False), fails="migration-unaccepted")
    shop.run("install", shop.request(False))
    shop.run("copy", fails="migration-unaccepted")
    assert shop.target.sql("SELECT count(*) FROM pg_database WHERE datname ~ 'shop|trial'") == "0"
    shop.run("copy", accepted=[found["id"]])
    assert [item["accepted"] for item in shop.run("preview")["differences"] if item["kind"] == "invoked"] == [True]
    shop.source.sql("SET ROLE app; ALTER TABLE calls ADD CHECK (query_to_xml('SELECT 1', true, true, '') IS NOT NULL)", "shop")
    (later,) = shop.run("preview")["differences"]
    assert (later["accepted"], later["details"][-1]) == (False, "query_to_xml(text,boolean,boolean,text)")
    shop.run("cutover", fails="migration-unaccepted", accepted=[found["id"]])
    assert "unlocks the source" not in shop.output


def test_a_function_that_appears_during_the_dump_must_be_accepted(shop):
    shop.source.sql("SET ROLE app; CREATE TABLE calls (n int)", "shop")
    shop.run("install", shop.request(False))
    psql = [BIN + "/psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-h", shop.source.home, "shop"]
    with subprocess.Popen(psql, stdin=subprocess.PIPE, text=True, env=ENVIRONMENT) as session:
        session.stdin.write("BEGIN; SET ROLE app; ALTER TABLE calls ADD CHECK (query_to_xml('SELECT 1', true, true, '') IS NOT NULL);\n")
        session.stdin.flush()
        shop.source.await_value("SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction' AND query ~ '^ALTER'", "1")
        copy = shop.start("copy")
        shop.source.await_value("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'relation'", "1")
        session.communicate("COMMIT;\n", 60)
    assert "howdah-error migration-unaccepted" in copy.communicate("", 240)[0]
