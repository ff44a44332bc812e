"""Compares the data of a database with its copy."""

import concurrent.futures
import time
from typing import Dict, List, Optional

from howdah.compare.data import LARGE_OBJECTS, PLANNING_SQL, DataComparison, Digests, by_size, data_changes, of_extension, relations_of, user_tables
from howdah.migrate.order import MIGRATE, REQUEST, copy_name
from howdah.migrate.origin import Origin
from howdah.migrate.servers import SOURCE, TARGET
from howdah.server.connection import Database, Row, Server
from howdah.server.loading import computing_settings, search_path_of, set_sql
from howdah.server.sql import sql_name

Found = Dict[str, List[str]]  # objects, by the kind of their difference

COMPUTED_SQL = """SELECT nspname || '.' || relname || '.' || attname AS shown, format('SELECT EXISTS (SELECT FROM ONLY %s WHERE %I::text IS DISTINCT FROM '
    '(%s)::%s::text)', attrelid::regclass, attname, pg_get_expr(adbin, adrelid), format_type(atttypid, atttypmod)) AS query
FROM pg_attribute a JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum) JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
WHERE to_jsonb(a) ->> 'attgenerated' = 's' AND relkind = 'r' AND relpersistence <> 't'
    AND EXISTS (SELECT FROM regexp_matches(adbin::text, 'funcid (\\d+)', 'g') AS called WHERE called[1]::bigint >= 16384)"""


def comparison() -> DataComparison:
    return DataComparison(MIGRATE.compare_rows, SOURCE.version, REQUEST["jobs"])


class Data:
    """`only_extensions` leaves out what the source's writers still change."""

    def __init__(self, database: str, only_extensions: bool = False) -> None:
        sides = [Database(SOURCE, database), Database(TARGET, copy_name(database))]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            self.relations, own = ([row for row in rows if not only_extensions or (of_extension(row) and row["kind"] == "r")]
                                   for rows in pool.map(relations_of, sides))
            queries = [comparison().queries(rows, "false" if only_extensions else "true") for rows in (self.relations, own)]
            self.source, self.copy = pool.map(comparison().digests, sides, queries)
        self.found: Found = {}
        for kind, shown in data_changes(own + self.relations, self.source, self.copy):
            self.found.setdefault(kind, []).append(shown)
        for row in [row for row in self.relations if row["shown"] in self.found.get("data", [])][:100]:
            print("%s: %s on the source, %s in the copy" % (row["shown"], first_of(self.source, row), first_of(self.copy, row)))

    def counts(self) -> Dict[str, int]:
        rows = [int(self.source[table["name"]][0]) for table in user_tables(self.relations) if table["name"] in self.source]
        return {"tables": len(rows), "rows": sum(rows), "sequences": sum(row["kind"] == "S" and row["name"] in self.source for row in self.relations),
                "large_objects": int(self.source[LARGE_OBJECTS][0])}


def first_of(digests: Digests, relation: Row) -> str:
    return digests.get(relation["name"], ["absent"])[0]


def computed_values(server: Server, database: str, table: Row) -> Optional[Dict[str, List[str]]]:
    """Digests of a sample's generated columns, by the digest of the other columns. None if they cannot be read."""
    query = "SELECT md5(ROW(%s)::text), %s FROM ONLY %s LIMIT 10000" % (", ".join(sql_name(column["name"]) for column in table["columns"]), ", ".join(
        "md5(%s::text)" % sql_name(name) for name in table["computed"]), table["name"])
    result = server.attempt(PLANNING_SQL + query, database)
    return None if result.returncode else {line[:32]: line.split("|")[1:] for line in result.stdout.splitlines()}


def stale_columns(origin: Origin) -> Found:
    """Generated columns that the copy computes otherwise. Their function or the writers' settings have changed, which the source shows for
    all rows. Or the cluster's version computes other values, which shows in a sample of the rows that both sides have."""
    settings = origin.writing_settings()
    session = set_sql(dict(computing_settings(settings), search_path=search_path_of(settings, origin.like["owner"])))
    answers = {row["shown"]: SOURCE.attempt(session + row["query"], origin.name, None).stdout.strip() for row in SOURCE.rows(COMPUTED_SQL, origin.name)}
    found, unread = {name for name in answers if answers[name] == "t"}, {name for name in answers if answers[name] not in ("t", "f")}
    for table in (table for table in user_tables(relations_of(origin.database)) if table["computed"]):
        names = ["%s.%s" % (table["shown"], name) for name in table["computed"]]
        old, new = computed_values(SOURCE, origin.name, table), computed_values(TARGET, copy_name(origin.name), table)
        if old is None or new is None:
            unread.update(names)
        else:
            found.update(name for key in old.keys() & new.keys() for name, one, other in zip(names, old[key], new[key]) if one != other)
    return {"computed": sorted(found), "not-compared": sorted(unread - found)}


def require_comparable(database: str) -> None:
    """Plans the comparison's queries, which would otherwise fail only after the lockout."""
    relations = [row for row in relations_of(Database(SOURCE, database)) if row["kind"] != "S"]
    SOURCE.execute(PLANNING_SQL + "".join("EXPLAIN " + query for query in comparison().queries(relations).values()), database)


def comparison_seconds(database: str) -> float:
    """An estimate, from about 50 MB of the source's largest table."""
    relations = [row for row in relations_of(Database(SOURCE, database)) if row["readable"] and not of_extension(row)]
    largest = next((table for table in by_size(relations) if table["bytes"] and table["populated"]), None)
    if not largest:
        return 0
    sampled, began = min(largest["bytes"], 50e6), time.monotonic()
    SOURCE.execute(PLANNING_SQL + comparison().query(largest, "TABLESAMPLE SYSTEM (%f)" % (100 * sampled / largest["bytes"])), database)
    return float((time.monotonic() - began) * sum(table["bytes"] for table in relations) / max(sampled, 5e6))
