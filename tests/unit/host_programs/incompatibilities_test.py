"""The warnings of upgrade --check about the incompatibilities in PostgreSQL's release notes."""

import os
import pathlib
import subprocess

import pytest
from conftest import BIN, Member, temporary_directory

from howdah.server.member import MEMBER
from howdah.upgrade.common import FINDINGS
from howdah.upgrade.incompatibilities import check_incompatibilities
from howdah.upgrade.order import UPGRADE


@pytest.fixture(scope="module")
def server(template):
    with temporary_directory() as directory:
        member = Member(pathlib.Path(directory, "member"), template, "")
        yield member
        member.stop("immediate")


@pytest.fixture
def check(server, monkeypatch):
    """Returns the codes and objects of the findings. Each test starts with an empty database "app"."""
    def findings(old=14, new=18, database="app"):
        monkeypatch.setattr(UPGRADE, "old_version", old, raising=False)
        monkeypatch.setattr(UPGRADE, "new_version", new, raising=False)
        FINDINGS.clear()
        check_incompatibilities([database])
        return {(finding["code"], finding["object"]) for finding in FINDINGS}

    for key, value in dict(bin=BIN, port=5432, live_socket=str(server.home)).items():
        monkeypatch.setattr(MEMBER, key, value, raising=False)
    server.sql("DROP DATABASE IF EXISTS app (FORCE); CREATE DATABASE app")
    yield findings
    FINDINGS.clear()


def function(name, body, language="sql", returns="text", options=""):
    return f"SET check_function_bodies = off; CREATE FUNCTION {name}(x text) RETURNS {returns} IMMUTABLE LANGUAGE {language} {options} AS $f${body}$f$;\n"


def indexed(name, body, language="sql", **more):
    return function(name, body, language, **more) + f"CREATE INDEX ON items ({name}(label));\n"


def functions(code, *names):
    return {(code, f"public.{name}(text)") for name in names}


OBJECTS = """CREATE EXTENSION unaccent; CREATE EXTENSION pg_trgm; CREATE EXTENSION citext; CREATE TYPE mood AS ENUM ('a');
    CREATE TABLE items (label text, born date); CREATE TABLE label (x text); CREATE TABLE born (); CREATE TABLE "user" (); CREATE TABLE name ();"""


def test_ordinary_database_has_no_finding_and_no_table_is_locked(server, check):
    server.sql(OBJECTS + """CREATE EXTENSION earthdistance CASCADE; CREATE INDEX ON items (ll_to_earth(length(label), 0));
        CREATE INDEX ON items USING gin (label gin_trgm_ops); CREATE UNLOGGED TABLE cache ();
        CREATE TABLE parts (id int) PARTITION BY LIST (id); CREATE TABLE part PARTITION OF parts DEFAULT;"""
               + indexed("qualified", "SELECT public.unaccent('public.unaccent', replace(x, 'a', 'unaccent(x)')) -- unaccent(x), pg_start_backup()")
               + indexed("own_path", "SELECT public.not_indexed(unaccent(x))", options="SET search_path = public")
               + indexed("columns", """WITH items (y) AS (SELECT x) SELECT label || extract(year FROM born) || user FROM items, public.items AS i
                                       WHERE x IS DISTINCT FROM label ORDER BY 1, label LIMIT 1e1 /* a /* b */ FROM label */""")
               + indexed("variables", "DECLARE label name; born label%TYPE; BEGIN SELECT x INTO label; FOR i IN 1..2 LOOP END LOOP; RETURN '1st'; END",
                         "plpgsql")
               + function("not_indexed", "SELECT unaccent(x) AS parent, 1 AS level, 2 AS lc_collate, blk_read_time FROM pg_stat_database")
               + function("guarded", "SELECT pg_is_in_backup() WHERE current_setting('server_version_num') < '15'")
               + function("member", "SELECT pg_is_in_backup()") + "ALTER EXTENSION citext ADD FUNCTION member;"
               + "CREATE MATERIALIZED VIEW summary AS SELECT qualified(label) FROM items", "app")
    with subprocess.Popen([BIN + "/psql", "-XAtq", "-h", server.home, "-U", "postgres", "app"], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as holder:
        print("SET idle_in_transaction_session_timeout = '5s'; BEGIN; LOCK items, parts, cache; SELECT 1;", file=holder.stdin, flush=True)
        assert holder.stdout.readline() == "1\n"
        assert check() == set()
        assert holder.communicate("SELECT 2;")[0] == "2\n"


def test_function_bodies_by_version(server, check):
    server.sql(function("backup", "SELECT PG_START_BACKUP(x)") + function("junk", "SELECT 1from pg_class")
               + function("spaced", "SELECT 1 from pg_class") + function("locale", "SELECT current_setting('lc_collate')")
               + function("bound", "DECLARE c CURSOR FOR SELECT 1; BEGIN OPEN c; RETURN c; END", "plpgsql", "refcursor")
               + function("named", "DECLARE c CURSOR FOR SELECT 1; BEGIN c := 'c'; OPEN c; RETURN c; END", "plpgsql", "refcursor")
               + function("dynamic", "BEGIN EXECUTE 'SELECT checkpoints_req FROM pg_stat_bgwriter'; END", "plpgsql")
               + function("segment", "SELECT pg_walfile_name(x::pg_lsn)") + function("wal", "SELECT wal_sync FROM pg_stat_wal")
               + function("rules", "GRANT SELECT, RULE ON t TO PUBLIC"), "app")
    assert check(14, 15) == functions("removed-name", "backup") | functions("numeric-literal", "junk")
    assert check(15, 16) == functions("removed-name", "locale") | functions("cursor-name", "bound")
    assert check(16, 17) == functions("removed-name", "dynamic") | functions("changed-name", "segment")
    assert check(17, 18) == functions("removed-name", "wal", "rules")
    assert check(15, 15) == set()
    assert server.sql("SELECT named('')", "app") == "c"


def test_search_path_findings_match_the_failures(server, check):
    bodies = ["SELECT unaccent(x)", "SELECT public.unaccent('unaccent', x)", "SELECT x::mood::text", "SELECT CAST(x AS citext)::text", "SELECT (x <% x)::text",
              "SELECT 'a' FROM pg_am, label", "SELECT 'a' FROM pg_am JOIN \"user\" ON true", "DECLARE m mood; BEGIN RETURN x; END",
              "DECLARE r items%ROWTYPE; BEGIN RETURN x; END"]
    names = [f"f{number}" for number in range(len(bodies))]
    server.sql(OBJECTS + "".join(indexed(name, body, "plpgsql" if "BEGIN" in body else "sql") for name, body in zip(names, bodies)), "app")
    assert check(16, 17) == functions("search-path", *names)
    assert check(17, 18) == set()
    for name in names:
        with pytest.raises(AssertionError, match="does not exist"):
            server.sql(f"SET search_path = pg_catalog, pg_temp; SELECT public.{name}('a')", "app")
    server.sql("".join(f"ALTER FUNCTION {name} SET search_path = public, pg_temp;" for name in names) + "SET search_path = pg_catalog, pg_temp;"
               + "".join(f"SELECT public.{name}('a');" for name in names), "app")
    assert check(16, 17) == set()


def test_search_path_through_other_objects(server, check):
    names = ["called", "parsed", "viewed", "operated", "counted", "queried"]
    server.sql(OBJECTS + "".join(function(name, "SELECT unaccent(x)") for name in [*names, "unused"])
               + "CREATE VIEW source AS SELECT queried('');" + indexed("caller", 'SELECT "public".called(public.caller(x)) FROM public.source') + """
        CREATE FUNCTION atomic(x text) RETURNS text IMMUTABLE RETURN parsed(x); CREATE INDEX ON items (label) WHERE atomic(label) > '';
        CREATE VIEW plain AS SELECT viewed(label) FROM items; CREATE MATERIALIZED VIEW stored AS SELECT * FROM plain;
        CREATE OPERATOR !!! (RIGHTARG = text, FUNCTION = operated); CREATE INDEX ON items ((!!! label));
        CREATE STATISTICS counts ON (counted(label)) FROM items; CREATE VIEW other AS SELECT unused('')""", "app")
    assert check(16, 17) == functions("search-path", *names)


def test_roles_and_subscriptions(server, check):
    server.sql("""CREATE ROLE manager CREATEROLE; SET password_encryption = md5; CREATE ROLE legacy PASSWORD 'x'; CREATE ROLE subscriber SUPERUSER;
        CREATE TABLE copied (); ALTER TABLE copied OWNER TO legacy; SET ROLE subscriber;
        CREATE SUBSCRIPTION feed CONNECTION 'dbname=none' PUBLICATION p WITH (connect = false, slot_name = NONE); RESET ROLE;
        INSERT INTO pg_subscription_rel SELECT oid, 'copied'::regclass, 'r' FROM pg_subscription; ALTER ROLE subscriber NOSUPERUSER""", "app")
    try:
        assert check(14, 15) == {("subscription-privileges", "feed")}
        assert check(15, 16) == {("createrole", "manager"), ("subscription-owner", "feed"), ("subscription-password", "feed")}
        assert check(17, 18) == {("md5-password", "legacy")}
        server.sql("GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON copied TO subscriber; ALTER TABLE copied ENABLE ROW LEVEL SECURITY", "app")
        assert check(14, 15) == {("subscription-privileges", "feed")}
        server.sql("ALTER ROLE subscriber BYPASSRLS", "app")
        assert check(14, 15) == set()
        server.sql("""GRANT legacy, subscriber TO manager WITH ADMIN OPTION; GRANT legacy TO subscriber;
            ALTER SUBSCRIPTION feed CONNECTION 'dbname=none password=x'; SET password_encryption = 'scram-sha-256'; ALTER ROLE legacy PASSWORD 'x'""", "app")
        assert check() == set()
    finally:
        server.sql("DROP SUBSCRIPTION feed; DROP TABLE copied; DROP ROLE manager, legacy, subscriber", "app")


def test_tables_triggers_and_indexes_in_version_18(server, check):
    server.sql("DROP DATABASE app; CREATE DATABASE app TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en'")
    server.sql("ALTER DATABASE app SET timezone = 'Asia/Shanghai'")
    server.sql(OBJECTS + """CREATE UNLOGGED TABLE parts (id int) PARTITION BY LIST (id); CREATE TABLE child () INHERITS (born);
        CREATE INDEX trigrams ON items USING gist (label gist_trgm_ops); CREATE INDEX words ON items USING gin (to_tsvector('english', label));
        CREATE INDEX ON items (label);
        CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE LOG USING message = current_user; RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER audit AFTER INSERT ON items INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION audit()""", "app")
    assert check(14, 17) == set()
    assert check(17, 18) == {("unlogged-partitioned", "public.parts"), ("inheritance", "public.born"), ("text-search-index", "public.trigrams"),
                             ("deferred-trigger", "public.audit()"), ("time-zone", "CST")}
    assert [finding["detail"] for finding in FINDINGS if finding["code"] == "text-search-index"] == ["2"]
    server.sql("REINDEX INDEX CONCURRENTLY words; ALTER FUNCTION audit SECURITY DEFINER", "app")
    assert ("deferred-trigger", "public.audit()") not in check(17, 18)


@pytest.mark.parametrize("encoding", ["LATIN1", "SQL_ASCII"])
def test_encodings_and_odd_names(server, check, encoding):
    database = "it's a=" + encoding
    server.sql(f"""CREATE DATABASE "{database}" TEMPLATE template0 ENCODING {encoding} LOCALE 'C'""")
    statements = ('CREATE TABLE items (label text); CREATE TABLE "T\xe9 ""\n;" ();' + indexed('"caf\xe9 %s"', 'SELECT x FROM "T\xe9 ""\n;"')
                  + function("unfinished", "SELECT ')) /* \" $a$") + "ALTER DATABASE :\"DBNAME\" SET standard_conforming_strings = off")
    subprocess.run([BIN + "/psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-h", server.home, "-U", "postgres"], input=statements.encode("latin1"), check=True,
                   env=dict(os.environ, PGDATABASE=database, PGCLIENTENCODING=encoding))
    assert check(database=database) == {("search-path", 'public."caf\udce9 %s"(text)')}


def test_changes_of_version_19(server, check):
    server.sql("""CREATE EXTENSION postgres_fdw; CREATE SERVER remote FOREIGN DATA WRAPPER postgres_fdw;
        ALTER DATABASE app SET standard_conforming_strings = off;"""
               + function("errors", "SELECT sync_error_count FROM pg_stat_subscription_stats")
               + function("escapes", "SELECT x", options="SET standard_conforming_strings = false")
               + function("standard", "SELECT x", options="SET standard_conforming_strings = on"), "app")
    assert check(17, 18) == set()
    assert {finding for finding in check(18, 19) if "it's" not in finding[1]} == functions("removed-name", "errors") | {
        ("string-literals", "database app"), ("string-literals", "function public.escapes(text)"), ("foreign-read-only", "remote"), ("lock-capacity", "64")}
