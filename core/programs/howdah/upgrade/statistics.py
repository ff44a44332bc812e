"""Refreshes the planner statistics, which pg_upgrade keeps only in part, and only from version 18 on."""

from typing import List

from howdah.process import run
from howdah.server.member import program, psql, session
from howdah.server.sql import tool_error
from howdah.upgrade.common import database_names, query_values
from howdah.upgrade.order import UPGRADE

TABLES_SQL = "SELECT oid::regclass FROM pg_class WHERE relpersistence <> 't' AND %s ORDER BY relpages"


def analyze_each(socket: str, database: str, condition: str, only: str = "") -> List[str]:
    failures = []
    for table in query_values(TABLES_SQL % condition, database, socket):
        result = psql(socket, "ANALYZE %s%s" % (only, table), database)
        if result.returncode != 0:
            failures.append("%s of database %s: %s" % (table, database, tool_error(result.stderr)))
    return failures


def refresh_statistics(socket: str) -> str:
    """Returns what failed. vacuumdb stops at its first error, and neither it nor autovacuum analyzes a partitioned table."""
    # The first stages would replace the statistics that pg_upgrade has kept with coarser ones.
    mode = "--analyze-only" if UPGRADE.new_version >= 18 else "--analyze-in-stages"
    is_complete = run([program("vacuumdb"), "--all", "--jobs=%d" % UPGRADE.jobs, mode], **session(socket)).returncode == 0
    failures = []
    for database in database_names(socket):
        if not is_complete and psql(socket, "ANALYZE", database).returncode != 0:
            failures += analyze_each(socket, database, "relkind IN ('r', 'm')")
        # Without ONLY, ANALYZE includes the partitioned tables below this one.
        roots = "" if UPGRADE.new_version >= 18 else " AND NOT relispartition"
        failures += analyze_each(socket, database, "relkind = 'p'" + roots, "" if roots else "ONLY ")
    return "; ".join(failures[:10])
