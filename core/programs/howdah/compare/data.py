"""Compares the data of two databases. Each server counts the rows of each table, and sums their 64-bit hashes."""

import concurrent.futures
from typing import Dict, Iterator, List, Tuple

from howdah.server.connection import Database, Row
from howdah.server.sql import sql_name

NOT_OF_EXTENSION = "NOT EXISTS (SELECT FROM pg_depend WHERE classid = '%s'::regclass AND objid = %s AND deptype = 'e')"
USER_SCHEMA = "nspname !~ '^(pg_|information_schema$)'"

# `condition` selects the user's rows of a table that belongs to an extension. A deferrable key or a generated column
# cannot identify a replicated row. The query runs on PostgreSQL 11, so newer columns are read through JSON.
RELATIONS_SQL = """SELECT c.oid::bigint, nspname AS schema, relname, relkind AS kind, relpersistence = 'p' AS logged,
    relispopulated AS populated, condition, relation IS NOT NULL OR %s AS dumped, pg_get_userbyid(relowner) AS owner,
    CASE WHEN relkind <> 'S' THEN pg_table_size(c.oid) ELSE 0 END AS bytes, pg_has_role(relowner, 'USAGE') AS owned,
    has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)
        AS readable,
    relreplident = 'f' AND generated = '{}' AS full_identity, EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid
        AND indisvalid AND indimmediate AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END
        AND NOT indkey::int2[] && generated) AS has_key,
    relforcerowsecurity AS forces_policies, to_jsonb(c) -> 'relhasoids' AS has_oids,
    c.oid IN (SELECT confrelid FROM pg_constraint) AS referenced, coalesce(columns, '[]') AS columns,
    coalesce(computed, '{}') AS computed
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    CROSS JOIN LATERAL (SELECT coalesce(array_agg(attnum) FILTER (WHERE how <> ''), '{}') AS generated,
        array_agg(attname ORDER BY attname::text COLLATE "C") FILTER (WHERE how = 's') AS computed,
        json_agg(json_build_object('name', attname, 'float', atttypid IN (700, 701)) ORDER BY attname::text COLLATE "C")
            FILTER (WHERE how = '') AS columns
        FROM pg_attribute a, coalesce(CASE WHEN atthasdef THEN to_jsonb(a) ->> 'attgenerated' END, '') AS how
        WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped) AS attributes
    LEFT JOIN (SELECT unnest(extconfig) AS relation, unnest(extcondition) AS condition FROM pg_extension) AS config
        ON relation = c.oid
WHERE relkind IN ('r', 'm', 'S') AND relpersistence <> 't' AND %s ORDER BY c.oid""" % (
    NOT_OF_EXTENSION % ("pg_class", "c.oid"),
    USER_SCHEMA,
)

LARGE_OBJECTS = "large objects"
LARGE_OBJECTS_SQL = """WITH RECURSIVE pieces(object, piece, size, hash) AS (
    SELECT oid, -1::bigint, 1 << 24, ''::bytea FROM pg_largeobject_metadata WHERE %s
    UNION ALL SELECT object, piece + 1, length(content), sha256(content)
    FROM pieces, lo_get(object, (piece + 1) << 24, 1 << 24) AS content WHERE size = 1 << 24)
SELECT count(*) FILTER (WHERE piece = 0), sum(pg_catalog.hashtextextended(pieces::text COLLATE "C", 0)) FROM pieces;
"""

# Planning a query parses the SQL functions in the table's indexes and constraints, which may name objects without their
# schema. A query that follows this must not call a function that another schema could overload.
PLANNING_SQL = """SELECT 'SET search_path = pg_catalog, ' || string_agg(quote_ident(nspname), ', '
    ORDER BY nspname <> 'public', nspname) FROM pg_namespace WHERE %s HAVING EXISTS (
    SELECT FROM pg_depend JOIN pg_proc p ON p.oid = refobjid JOIN pg_language l ON l.oid = prolang
    WHERE refclassid = 'pg_proc'::regclass AND refobjid >= 16384 AND lanname = 'sql'
        AND classid IN ('pg_class'::regclass, 'pg_constraint'::regclass, 'pg_statistic_ext'::regclass)) \\gexec
""" % (
    USER_SCHEMA,
)

# A dump gives an inheritance child the columns of its parents first, with their constraints and defaults.
CHILDREN_SQL = """SELECT nspname || '.' || relname AS name, ARRAY(SELECT concat_ws(' ', attname, attnotnull, atthasdef)
    FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) AS columns
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('r', 'p', 'f') AND relpersistence <> 't' AND nspname !~ '^_timescaledb'
    AND c.oid IN (SELECT inhrelid FROM pg_inherits)"""

Digests = Dict[str, List[str]]  # by the quoted name of a relation


def relations_of(database: Database) -> List[Row]:
    """Tables, materialized views and sequences, in the order of their creation. `name` is always quoted."""
    return [
        dict(row, name=sql_name(row["schema"], row["relname"]), shown="%s.%s" % (row["schema"], row["relname"]))
        for row in database.server.rows(RELATIONS_SQL, database.name)
    ]


def changed_columns(before: Database, after: Database) -> List[str]:
    """Tables whose columns have another order, or differ in NOT NULL or in having a default."""
    old, new = (
        {row["name"]: row["columns"] for row in side.server.rows(CHILDREN_SQL, side.name)} for side in (before, after)
    )
    return sorted(name for name in old.keys() & new.keys() if old[name] != new[name])


def of_extension(relation: Row) -> bool:
    return relation["condition"] is not None or not relation["dumped"]


def user_tables(relations: List[Row]) -> List[Row]:
    return [row for row in relations if row["kind"] == "r" and not of_extension(row)]


def by_size(relations: List[Row]) -> List[Row]:
    return sorted(relations, key=lambda relation: -int(relation["bytes"]))


def is_compared(relation: Row) -> bool:
    """An extension decides which rows of its configuration tables are dumped, and TimescaleDB has many such tables."""
    is_timescaledb = of_extension(relation) and relation["schema"].startswith("_timescaledb")
    return bool(
        relation["populated"] and not is_timescaledb and (relation["kind"] == "S" or relation["condition"] is None)
    )


class DataComparison:
    """With `hashes` false, it only counts. `oldest` is the lower of the two major versions."""

    def __init__(self, hashes: bool = True, oldest: int = 12, jobs: int = 1) -> None:
        self.hashes, self.rounds_floats, self.jobs = hashes, oldest < 12, jobs

    def query(self, relation: Row, sample: str = "") -> str:
        """Its row has the number of rows, their hash, and a hash for each stored generated column.

        PostgreSQL 11 prints floats in another way than later versions, unless both round them to 15 digits. Plain
        floats are compared bit by bit."""
        source = "FROM ONLY %s %s" % (relation["name"], sample)
        if relation["kind"] == "S":
            return "SELECT last_value, is_called %s;\n" % source
        if not self.hashes or of_extension(relation):
            return "SELECT count(*), 0 %s;\n" % source
        exact = "CASE WHEN {0} = 'NaN' THEN '' ELSE pg_catalog.float8send({0}) END" if self.rounds_floats else "{0}"
        columns = [
            (exact if column["float"] else "{0}").format(sql_name(column["name"])) for column in relation["columns"]
        ]
        row = 'pg_catalog.hashtextextended(ROW(%s)::text COLLATE "C", 0)' % ", ".join(columns)
        computed = ', sum(pg_catalog.hashtextextended(ROW(%s)::text COLLATE "C", %s))'
        sums = "".join(computed % (sql_name(name), row) for name in relation["computed"])
        return "SELECT count(*), sum(%s)%s %s;\n" % (row, sums, source)

    def queries(self, relations: List[Row], large_objects: str = "true") -> Dict[str, str]:
        """`large_objects` is a condition on their OID."""
        queries = {row["name"]: self.query(row) for row in by_size(relations) if is_compared(row) and row["readable"]}
        counted = "SELECT count(*), 0 FROM pg_largeobject_metadata WHERE %s;\n"
        queries[LARGE_OBJECTS] = (LARGE_OBJECTS_SQL if self.hashes else counted) % large_objects
        return queries

    def digests(self, database: Database, queries: Dict[str, str]) -> Digests:
        def run(names: List[str]) -> Digests:
            statements = (
                "SET extra_float_digits = 0;\n" * self.rounds_floats
                + PLANNING_SQL
                + "".join(queries[name] for name in names)
            )
            return digests_in(names, database.server.execute(statements, database.name, None))

        shares = [list(queries)[start :: self.jobs] for start in range(min(self.jobs, len(queries)))]
        with concurrent.futures.ThreadPoolExecutor(self.jobs) as pool:
            return {name: value for share in pool.map(run, shares) for name, value in share.items()}


def digests_in(names: List[str], output: str) -> Digests:
    return {name: line.split("|") for name, line in zip(names, output.strip().split("\n"))}


def relation_changes(relation: Row, old: List[str], new: List[str]) -> Iterator[Tuple[str, str]]:
    """A newer version of an extension may have added rows of its own."""
    if of_extension(relation):
        if old and (not new or int(old[0]) > int(new[0])):
            yield "extension-data", relation["shown"]
    elif relation["kind"] == "m" and old != new:
        yield "refreshed", relation["shown"]
    elif old[:2] != new[:2]:
        yield "data", relation["shown"]
    else:
        changed = [name for name, one, other in zip(relation["computed"], old[2:], new[2:]) if one != other]
        yield from (("computed", "%s.%s" % (relation["shown"], name)) for name in changed)


def data_changes(relations: List[Row], before: Digests, after: Digests) -> Iterator[Tuple[str, str]]:
    """The kind of each difference, and its object. `relations` has those of both sides, the earlier one last."""
    for name, relation in sorted({row["name"]: row for row in relations}.items()):
        if not relation["readable"] and is_compared(relation):
            yield "not-compared", relation["shown"]
        elif name in after or not of_extension(relation):  # an extension may have lost a table
            yield from relation_changes(relation, before.get(name, []), after.get(name, []))
    if before.get(LARGE_OBJECTS) != after.get(LARGE_OBJECTS):
        yield "data", LARGE_OBJECTS
