"""The large objects that the rows of a table refer to. A dump has all of them or none, so the others are removed from the restored data."""

from typing import Dict, Iterable, List

from howdah.compare.data import PLANNING_SQL
from howdah.extract.transfer import Connection

COLUMNS_SQL = """WITH RECURSIVE types AS (SELECT 'oid'::regtype::oid UNION SELECT t.oid FROM pg_type t JOIN types ON typbasetype = types.oid)
SELECT attrelid::regclass::text AS relation, quote_ident(attname) AS name FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
WHERE attnum > 0 AND NOT attisdropped AND attgenerated = '' AND relkind = 'r' AND atttypid IN (TABLE types) AND attrelid """
HASHES_SQL = """SELECT oid::int8, (SELECT sum(hashtextextended(pageno || encode(sha256(data), 'hex') COLLATE "C", 0))::text FROM pg_largeobject WHERE loid = oid) AS hash
FROM pg_largeobject_metadata WHERE """


def is_one_of(oids: Iterable[int]) -> str:
    return "oid IN (SELECT pg_catalog.unnest('{%s}'::oid[]))" % ",".join(map(str, oids))


class LargeObjects:
    def __init__(self, source: Connection, family: str) -> None:
        self.source, self.columns = source, source.rows(COLUMNS_SQL + family)
        self.oids: List[int] = []
        if self.columns:
            used = " UNION ALL ".join("SELECT %(name)s::oid FROM ONLY %(relation)s" % column for column in self.columns)
            source.execute(PLANNING_SQL + "DELETE FROM pg_largeobject_metadata m WHERE NOT EXISTS (SELECT FROM (%s) AS used(id) WHERE id = m.oid)" % used)
            self.oids = source.column("SELECT oid::int8 FROM pg_largeobject_metadata")

    def make_way(self, target: Connection) -> int:
        """One that the cluster still has is shared. One that it has changed since gets a new OID; returns their number."""
        live = {row["oid"]: row["hash"] for row in target.rows(HASHES_SQL + is_one_of(self.oids))} if self.oids else {}
        if not live:
            return 0
        changed = [row["oid"] for row in self.source.rows(HASHES_SQL + is_one_of(live)) if row["hash"] != live[row["oid"]]]
        self.source.execute("DELETE FROM pg_largeobject_metadata WHERE " + is_one_of(set(live).difference(changed)))
        if changed:
            # The cluster does not assign an OID again, even after a rollback.
            unused = target.execute("BEGIN; SELECT lo_create(0) FROM generate_series(1, %d); ROLLBACK" % len(changed)).split("\0")
            self.renumber(dict(zip(changed, map(int, unused))))
        self.oids = self.source.column("SELECT oid::int8 FROM pg_largeobject_metadata")
        return len(changed)

    def renumber(self, oids: Dict[int, int]) -> None:
        places = [{"relation": "pg_largeobject_metadata", "name": "oid"}, {"relation": "pg_largeobject", "name": "loid"}, *self.columns]
        self.source.execute(PLANNING_SQL + "CREATE TEMPORARY TABLE renumbered(before, after) AS VALUES %s;" % ", ".join("(%d::oid, %d::oid)" % pair for pair in oids.items()) + "".join(
            "UPDATE ONLY %(relation)s t SET %(name)s = r.after FROM pg_temp.renumbered r WHERE t.%(name)s = r.before;" % place for place in places))

    def removal_sql(self) -> str:
        """In batches, because each takes a lock."""
        return "".join("SELECT count(lo_unlink(oid)) FROM pg_largeobject_metadata WHERE %s;\n" % is_one_of(self.oids[start:start + 500])
                       for start in range(0, len(self.oids), 500))
