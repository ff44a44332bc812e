"""Restores a dump into a copy, and computes what a dump does not have."""

import re
from typing import Callable, Dict, List, Optional, Tuple

from howdah.compare.data import relations_of
from howdah.migrate.catalog import extensions_of, missing_tablespaces
from howdah.migrate.dump import attempt_tool, entries_of, selection
from howdah.migrate.order import REQUEST
from howdah.migrate.origin import Origin
from howdah.migrate.servers import SOURCE, TARGET
from howdah.migrate.trust import require_continued_trust
from howdah.server.connection import PSQL, Database
from howdah.server.loading import called_functions, checked_tables, pin_sql, refresh_views, search_path_of
from howdah.server.sql import sql_string, tool_error

# Creating one of these tables already looks into the functions that it calls.
COMPUTING_TABLES_SQL = """SELECT nspname || ' ' || relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid IN (
    SELECT attrelid FROM pg_attribute a WHERE atthasdef AND to_jsonb(a) ->> 'attgenerated' <> ''
    UNION ALL SELECT partrelid FROM pg_partitioned_table WHERE partexprs IS NOT NULL)"""


def extensions_sql(database: str) -> str:
    """Creates what the dump's own CREATE EXTENSION would get wrong."""
    extensions, statements = extensions_of(SOURCE, database), ""
    if "timescaledb" in extensions:
        statements += "CREATE EXTENSION timescaledb SCHEMA {0} VERSION {1}; SELECT {0}.timescaledb_pre_restore();".format(
            extensions["timescaledb"]["schema"], sql_string(extensions["timescaledb"]["version"]))
    if extensions.get("postgis", {}).get("version", "").startswith("2.") and SOURCE.value(
            "EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid JOIN pg_class c ON c.oid = attrelid "
            "WHERE typname = 'raster' AND relkind = 'r')", database):
        statements += "CREATE EXTENSION postgis_raster SCHEMA %s CASCADE;" % extensions["postgis"]["schema"]
    return statements


def stages_of(origin: Origin, archive: str) -> List[Tuple[List[str], str]]:
    """The entries of each run of pg_restore, and the SQL that follows it. The last one has the privileges."""
    entries = [line for line in entries_of(archive) if not is_entry(line, "MATERIALIZED VIEW DATA ")]
    prepare, functions = extensions_sql(origin.name), called_functions(origin.database)
    stages = [([line for line in entries if is_entry(line, "SCHEMA ")], prepare)] if prepare else []
    taken = {line for lines, _ in stages for line in lines}
    if functions or checked_tables(origin.database):
        pin = pin_sql(functions, search_path_of(origin.writing_settings(), origin.like["owner"]))
        tables = tuple("TABLE %s " % name for name in SOURCE.column(COMPUTING_TABLES_SQL, origin.name))
        stages.append(([], pin))
        has_functions = False
        for line in entries_of(archive, "--section=pre-data"):
            if has_functions and line.split(" ", 3)[3].startswith(tables):
                stages.append(([], pin))
                has_functions = False
            if line not in taken and not is_entry(line, "(DEFAULT )?ACL |MATERIALIZED VIEW DATA "):
                stages[-1][0].append(line)
                taken.add(line)
                has_functions = has_functions or is_entry(line, "FUNCTION |EXTENSION ")
        checked = tuple("TABLE DATA %s %s " % table for table in checked_tables(origin.database))
        early = [line for line in entries if is_entry(line, "TABLE DATA ") and not line.split(" ", 3)[3].startswith(checked)]
        stages += [(early, "")] * bool(checked and early)
        taken.update(early if checked else [])
    return stages + [([line for line in entries if line not in taken], "")]


def is_entry(line: str, pattern: str) -> bool:
    return bool(re.match(r"\d+; \d+ \d+ (?:%s)" % pattern, line))


def restore(origin: Origin, copy: str, archive: str, options: List[str], tick: Optional[Callable[[], None]] = None) -> str:
    """Leaves functions pinned, and materialized views empty. Returns the messages of the runs that have failed."""
    require_continued_trust(origin.name)
    options = options + ["--no-tablespaces"] * bool(missing_tablespaces(SOURCE, TARGET))
    # TimescaleDB's catalog cannot be restored in parallel.
    jobs, failures = 1 if "timescaledb" in extensions_of(SOURCE, origin.name) else REQUEST["jobs"], ""
    for entries, statements in stages_of(origin, archive):
        code, text = attempt_tool(TARGET, "pg_restore", copy, [*options, selection(archive, entries), "--jobs=%d" % (1 if statements else jobs), archive], tick)
        failures += (text or "pg_restore exited with code %d" % code) if code else ""
        if failures and "--exit-on-error" in options:
            break
        TARGET.execute(statements, copy)
    return failures


def refresh(origin: Origin, copy: str) -> Dict[str, List[str]]:
    """Fills the materialized views that the source has filled. Returns those that differ, by the kind of difference."""
    views = {row["name"]: row for row in relations_of(origin.database) if row["kind"] == "m"}
    own = [row["name"] for row in relations_of(Database(TARGET, copy)) if row["name"] in views] if views else []
    TARGET.execute("".join("REFRESH MATERIALIZED VIEW %s WITH NO DATA;\n" % name for name in own), copy)

    def error_of(statements: str) -> str:
        code, text = attempt_tool(TARGET, "psql", copy, PSQL, stdin=statements)
        return (tool_error(text) or "exit code %d" % code) if code else ""

    filled = {name: (views[name]["owner"], origin.settings_of(views[name]["owner"])) for name in own if views[name]["populated"]}
    pinned, errors = refresh_views(filled, error_of, REQUEST["jobs"])
    for name, error in errors.items():
        print("%s cannot be refreshed: %s" % (views[name]["shown"], error))
    return {"search-path": [views[name]["shown"] for name in pinned], "unrefreshed": [views[name]["shown"] for name in errors]}
