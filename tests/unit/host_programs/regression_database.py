"""Recovers and upgrades PostgreSQL's regression database. tests/lab/scenarios/regression-database runs this file; the quick gate does not.

HOWDAH_SEED repeats a choice of tables. HOWDAH_TABLES replaces it with a list of names, separated by spaces.
"""

import difflib
import json
import os
import pathlib
import random
import re
import shutil
import subprocess

import pytest

from conftest import ACCOUNT, BIN, CORE, ENVIRONMENT, VERSION, Member, call, temporary_directory

CACHE = pathlib.Path(os.environ["HOWDAH_REGRESSION_CACHE"])
NEW_BIN = os.environ["HOWDAH_NEW_BIN"]
SEED = int(os.environ.get("HOWDAH_SEED") or random.randrange(32768))
NAMED_TABLES = os.environ.get("HOWDAH_TABLES", "").split()
DATABASE = "regression"
# The first opens replication connections. The others take long, or exhaust the stack, and leave no objects.
SKIPPED_SCRIPTS = {"subscription", "infinite_recurse", "join_hash", "tuplesort", "select_parallel", "stats", "opr_sanity", "oidjoins"}
# What the check before the upgrade must find, and the statement that removes it.
REJECTED_BY_17 = {"public.tab_core_types.aclitem": "ALTER TABLE tab_core_types DROP aclitem",
                  "table public.gtest_normal_child": "DROP TABLE gtest_normal_child",
                  "table public.gtest_normal_child2": "DROP TABLE gtest_normal_child2"}

TABLES = """SELECT c.oid::int8, nspname AS schema, relname AS table, format('%I.%I', nspname, relname) AS name
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind IN ('r', 'p') AND relpersistence <> 't' AND c.oid >= 16384 ORDER BY 4"""
FAMILY = "WITH RECURSIVE family(oid) AS (SELECT %d::oid UNION SELECT inhrelid FROM pg_inherits JOIN family ON inhparent = oid) "
# Every object, with those that it is a part of. The names of TOAST tables and of the triggers of constraints contain OIDs.
# A partition's part of a foreign key has a generated name, and is lost or recovered with the key.
OBJECTS = """SELECT o.type || ' ' || o.identity AS object, array_agg(r.type || ' ' || r.identity) FILTER (WHERE deptype IN ('a', 'i', 'P'))
        || array_agg(w.type || ' ' || w.identity) FILTER (WHERE deptype IN ('a', 'i', 'P')) AS owners
    FROM (SELECT * FROM pg_depend UNION ALL SELECT 1259, attrelid, attnum, 1259, attrelid, 0, 'i' FROM pg_attribute WHERE attnum > 0 AND NOT attisdropped) d,
        pg_identify_object(classid, objid, objsubid) o, pg_identify_object(refclassid, refobjid, refobjsubid) r, pg_identify_object(refclassid, refobjid, 0) w
    WHERE objid >= 16384 AND o.identity !~ 'pg_toast|RI_ConstraintTrigger|_trigger_[0-9]+|^pg_temp' AND o.type NOT IN ('index column', 'sequence column')
        AND (classid, objid) NOT IN (SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f' AND conparentid <> 0) GROUP BY 1"""


def rows(member, query):
    return json.loads(member.sql(f"SET search_path = ''; SELECT coalesce(json_agg(result), '[]') FROM ({query}) result", DATABASE))


def load_scripts(member):
    """As pg_regress does, but one at a time. Statements that need regress.so fail, like the many that are meant to."""
    scripts = member.home / "regress"
    shutil.copytree(CACHE / "regress", scripts)
    call("mkdir", member.home / "results")
    member.sql(f"CREATE DATABASE {DATABASE} TEMPLATE template0")
    variables = dict(ENVIRONMENT, PGHOST=str(member.home), PG_ABS_SRCDIR=str(scripts), PG_ABS_BUILDDIR=str(member.home), PG_DLSUFFIX=".so",
                     PG_LIBDIR=str(member.home), PGTZ="America/Los_Angeles", PGDATESTYLE="Postgres, MDY", PGOPTIONS="-c jit=off")
    for name in " ".join(re.findall(r"(?m)^test: (.*)", (scripts / "parallel_schedule").read_text())).split():
        if name not in SKIPPED_SCRIPTS:
            subprocess.run(["psql", "-Xq", "-d", DATABASE, "-f", f"{scripts}/sql/{name}.sql"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                           cwd=member.home, env=variables, timeout=600, check=True, **ACCOUNT)
    member.sql("VACUUM FREEZE; CHECKPOINT", DATABASE)


@pytest.fixture(scope="module")
def server(template):
    """Its backup has the regression database, which is loaded only if the cache lacks it."""
    assert VERSION == 15, f"The scripts are those of PostgreSQL 15, but the newest installed server is {VERSION}. Run this test on Debian 12."
    loaded = CACHE / "loaded.tar"
    with temporary_directory() as directory:
        shutil.copytree(CORE / "programs/howdah", directory + "/howdah")
        member = Member(pathlib.Path(directory, "member"), template, "autovacuum = off\nmax_wal_size = 64MB\nmin_wal_size = 2MB\njit = off")
        try:
            if not loaded.exists():
                load_scripts(member)
                member.stop()
                subprocess.run(["tar", "-cf", f"{loaded}.new", "-C", member.data, "--exclude=postgresql.conf", "."], check=True)
                os.rename(f"{loaded}.new", loaded)
            else:
                member.stop()
            call("mkdir", member.home / "backup")
            subprocess.run(["tar", "-xf", loaded, "-C", member.home / "backup"], check=True)
            call("cp", member.data / "postgresql.conf", member.home / "backup")
            yield member
        finally:
            stop(member)


def stop(member):
    if (member.data / "postmaster.pid").exists():
        member.stop("immediate")


def restore(member, directory):
    call("rsync", "-a", "--delete", "--modify-window=-1", f"{member.home}/backup/", directory)


def reset(member):
    stop(member)
    member.data = member.home / "data"
    restore(member, member.data)
    member.start()


@pytest.fixture
def regression(server):
    """A running server that no earlier test has changed."""
    reset(server)
    return server


def recover(member, schema, table, new_name):
    """A recovery renames objects in the copy, so the copy is first brought back to the backup, as a delta restore does."""
    restore(member, f"{member.data}.restored")
    return member.run("extract.main", ".restored", mode="load", database=DATABASE, schema=schema, table=table, new_schema=schema, new_name=new_name,
                      replica_space={})


def dump(member, *options, database=DATABASE, bin=BIN):
    """With sorted rows, and without comment lines."""
    lines, data = [], None
    for line in member.call(bin + "/pg_dump", *options, database).split("\n"):
        if data is None:
            if line and not line.startswith(("--", "\\restrict", "\\unrestrict")):
                lines.append(line)
            data = [] if re.fullmatch(r"COPY .* FROM stdin;", line) else None
        elif line == "\\.":
            lines += sorted(data) + [line]
            data = None
        else:
            data.append(line)
    return lines


def assert_same(original, actual):
    """pytest's own comparison takes too long for a dump."""
    if original != actual:
        pytest.fail("\n".join([line[:200] for line in difflib.unified_diff(original, actual, "original", "actual", lineterm="", n=2)][:150]), pytrace=False)


def with_sorted_columns(lines):
    """Only in inheritance children. pg_dump cannot keep their order: CREATE TABLE puts the inherited columns first."""
    children = set()

    def definition(found):
        children.add(found[2])
        return "\n".join([found[1], *sorted(line.rstrip(",") for line in found[3].splitlines()), ")", "INHERITS"])

    def data(found):
        if found[1] not in children:
            return found[0]
        columns = found[2].split(", ")
        return "\n".join([f"COPY {found[1]} {sorted(columns)}", *sorted(str(sorted(zip(columns, row.split("\t")))) for row in found[3].split("\n")[:-1])])

    text = re.sub(r"(?m)^(CREATE (?:UNLOGGED )?TABLE (.*) \()\n((?:    .*\n)*)\)\nINHERITS", definition, "\n".join(lines))
    return re.sub(r"(?m)^COPY (.*?) \((.*)\) FROM stdin;\n((?:.*\n)*?)\\\.$", data, text).split("\n")


def assert_recovered(original, actual, report):
    if report["reordered"]:
        original, actual = with_sorted_columns(original), with_sorted_columns(actual)
    assert_same(original, actual)


def test_the_database_is_recovered(regression):
    original = dump(regression, "--create")
    result = recover(regression, "", "", "recovered")
    assert not result.error, result.output
    print("\nrecovered database:", result.report)
    regression.sql(f"ALTER DATABASE {DATABASE} RENAME TO original; ALTER DATABASE recovered RENAME TO {DATABASE}")
    assert_recovered(original, dump(regression, "--create"), result.report)


def without_version_differences(lines):
    """In the text of a view, version 17 omits needless table names and adds NO INDENT. It also gives owners the new privilege MAINTAIN."""
    def unqualified(view):
        return re.sub(r'(?<![\w."])(?!public\.)(\w+|"[^"\n]+")\.(?=[a-z_"])', "", view[0]).replace(" NO INDENT)", ")")

    text = re.sub(r"(?ms)^CREATE (OR REPLACE |MATERIALIZED )?VIEW .*?;$", unqualified, "\n".join(lines))
    text = text.replace("REVOKE SELECT,INSERT,REFERENCES,DELETE,TRIGGER,TRUNCATE,UPDATE ON", "REVOKE ALL ON")
    return re.sub(r",MAINTAIN(?=.* TO pg_database_owner;)", "", text).split("\n")


def test_the_database_is_upgraded(regression):
    versions = dict(bin=NEW_BIN, new_version=17)

    def findings():
        result = regression.upgrade("check", "check", member_slots=[], full_copy=False, has_backups=False, has_replicas=False, **versions)
        assert not result.error, result.output
        return {finding["object"] for finding in result.report["findings"]}

    assert findings() == set(REJECTED_BY_17)
    regression.sql(";".join(REJECTED_BY_17.values()), DATABASE)
    original = dump(regression, "--create", bin=NEW_BIN)
    result = regression.upgrade("member", "prepare", **versions)
    assert not result.error, result.output
    regression.stop()
    result = regression.upgrade("member", "upgrade", **versions)
    assert not result.error, result.output
    regression.data = regression.data.with_suffix(".upgrading")
    call(NEW_BIN + "/pg_ctl", "-D", regression.data, "-l", regression.home / "log", "-w", "start")
    assert regression.sql("SHOW server_version").startswith("17.")
    result = regression.upgrade("member", "analyze", **versions)
    assert not result.error, result.output
    assert_same(without_version_differences(original), without_version_differences(dump(regression, "--create", bin=NEW_BIN)))


@pytest.fixture(scope="module")
def catalog(server):
    reset(server)
    tables = rows(server, TABLES)
    by_name = {table["name"]: table for table in tables}
    chosen = [by_name[name] for name in NAMED_TABLES] or random.Random(SEED).sample(tables, 30)
    print(f"\nHOWDAH_SEED={SEED}: {len(chosen)} of {len(tables)} tables")
    return chosen, {row["object"]: row["owners"] or [] for row in rows(server, OBJECTS)}


def unnamed_losses(objects, lost, named):
    """A part, such as the column of a view, is named with the object that it belongs to."""
    while True:
        parts = {each for each in lost - named if named.intersection(objects[each])}
        if not parts:
            return sorted(lost - named)
        named = named | parts


@pytest.mark.parametrize("number", range(len(NAMED_TABLES) or 30))
def test_a_dropped_table_is_recovered(catalog, regression, number):
    table, objects = catalog[0][number], catalog[1]
    family = FAMILY % table["oid"]
    selection = ["--table=" + row["name"] for row in rows(regression, family + "SELECT oid::regclass::text AS name FROM family")]
    links = rows(regression, family + """SELECT inhparent::regclass::text AS parent, format(CASE WHEN relispartition
        THEN 'ALTER TABLE %1$s DETACH PARTITION %2$s;' ELSE 'ALTER TABLE %2$s NO INHERIT %1$s;' END, inhparent::regclass, inhrelid::regclass) AS detach
        FROM pg_inherits JOIN pg_class ON oid = inhrelid WHERE inhrelid IN (TABLE family) AND inhparent NOT IN (TABLE family)""")
    # A table comes back without its parents, so that is how the original is dumped.
    if links:
        references = f"DELETE FROM pg_constraint WHERE contype = 'f' AND conparentid <> 0 AND confrelid = {table['oid']};"  # they would prevent it
        regression.sql(references + "".join(link["detach"] for link in links), DATABASE)
    original = dump(regression, *selection)
    if links:
        reset(regression)

    def lost_objects():
        return set(objects) - {row["object"] for row in rows(regression, OBJECTS)}

    regression.sql(f"SET session_replication_role = replica; DROP TABLE {table['name']} CASCADE", DATABASE)
    result = recover(regression, table["schema"], table["table"], table["table"])
    if result.error:
        print(f"\n{table['name']}: refused: {result.error} {result.detail}", end=" ")
        absent = re.search(r'(?:relation|type|function) "?([^"(]+).* does not exist', result.detail)
        culprit = absent.group(1) if absent else result.detail if result.error == "extract-not-table" else None
        assert culprit and any(culprit in each for each in lost_objects()), result.output
        return

    report = result.report
    notes = {key: value for key, value in report.items() if isinstance(value, list) and value}
    print(f"\n{table['name']}: {report['rows']} rows", {key: len(value) for key, value in notes.items()} or "", end=" ")
    assert sorted(report["parents"]) == sorted({link["parent"] for link in links})
    for key in report.get("pending", []):
        regression.sql(key["statement"], DATABASE)
    lost = lost_objects()
    named = {each["object"] for each in report["missing"]}
    assert named <= lost
    named |= {each for each in lost for name in report.get("omitted", []) if each.startswith(f"trigger {name} on ")}
    assert unnamed_losses(objects, lost, named) == []
    assert_recovered(original, dump(regression, *selection), report)
