"""Recovers one table. It gets its new name in the restored data, which is temporary, so that an unedited dump can be loaded."""

import contextlib
import itertools
from typing import Any, Dict, List, Set, Tuple

from howdah.compare.data import PLANNING_SQL, digests_in
from howdah.compare.left_out import left_out
from howdah.extract.comparison import Comparison
from howdah.extract.dependents import missing_dependents
from howdah.extract.large_objects import LargeObjects, is_one_of
from howdah.extract.order import EXTRACT
from howdah.extract.transfer import Connection, require_load_space, transfer, transfer_in_transaction
from howdah.process import Stop
from howdah.server.connection import Database
from howdah.server.connection import TEXT_FORM
from howdah.server.invoked import RELEASE_SQL
from howdah.server.loading import computing_settings, set_sql, unpin_sql
from howdah.server.member import psql
from howdah.server.sql import sql_name, sql_string

LOADING_ROLE = "howdah_recovery"
NAMES_IN_USE = "SELECT nspname, name FROM pg_namespace n JOIN (SELECT relnamespace, relname FROM pg_class UNION ALL SELECT typnamespace, typname " \
               "FROM pg_type UNION ALL SELECT stxnamespace, stxname FROM pg_statistic_ext) used(namespace, name) ON namespace = n.oid"


def names_in_use(database: Connection) -> Set[Tuple[str, str]]:
    return {(row["nspname"], row["name"]) for row in database.rows(NAMES_IN_USE)}


def unused_name(schema: str, wanted: str, used: Set[Tuple[str, str]]) -> str:
    """Appends a number if necessary, within PostgreSQL's 63 bytes."""
    suffixes = itertools.chain([""], map(str, itertools.count(1)))
    names = (wanted.encode("utf-8")[:63 - len(suffix)].decode("utf-8", "ignore") + suffix for suffix in suffixes)
    name = next(name for name in names if (schema, name) not in used)
    used.add((schema, name))
    return name


def refuse_published(database: Connection, schemas: List[str]) -> None:
    """A subscriber stops at the rows of a table that it does not have, and would get those of one that it has twice."""
    condition = "puballtables"
    if database.column("SELECT to_regclass('pg_publication_namespace') IS NOT NULL")[0]:
        condition += " OR oid IN (SELECT pnpubid FROM pg_publication_namespace JOIN pg_namespace n ON n.oid = pnnspid WHERE nspname IN (%s))" \
                     % ", ".join(map(sql_string, schemas))
    names = database.column("SELECT quote_ident(pubname) FROM pg_publication WHERE pubinsert AND (%s) "
                            "AND EXISTS (SELECT FROM pg_replication_slots WHERE database = current_database()) ORDER BY 1" % condition)
    if names:
        raise Stop("extract-published", ", ".join(names))


def check_table_destination(live: Connection) -> None:
    if not live.has_database(EXTRACT.database):
        raise Stop("extract-no-destination", "DATABASE " + sql_name(EXTRACT.database))
    database = Connection(live.socket, EXTRACT.database)
    if not database.rows("SELECT oid FROM pg_namespace WHERE nspname = " + sql_string(EXTRACT.new_schema)):
        raise Stop("extract-no-destination", "SCHEMA " + sql_name(EXTRACT.new_schema))
    if (EXTRACT.new_schema, EXTRACT.new_name) in names_in_use(database):
        raise Stop("extract-exists", sql_name(EXTRACT.new_schema, EXTRACT.new_name))
    refuse_published(database, [EXTRACT.new_schema])


class RecoveredTable:
    """A table of the restored data, with its partitions and other descendants."""

    def __init__(self, source: Connection) -> None:
        self.source = source
        self.old = (EXTRACT.schema, EXTRACT.table)
        self.new = (EXTRACT.new_schema, EXTRACT.new_name)
        found = source.column("SELECT c.oid::int8 FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = %s AND relname = %s"
                              % (sql_string(self.old[0]), sql_string(self.old[1])))
        if not found:
            raise Stop("extract-missing", sql_name(*self.old))
        self.oid: int = found[0]
        family = source.column("WITH RECURSIVE tree(oid) AS (SELECT %d::oid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = oid) "
                               "SELECT oid::int8 FROM tree" % self.oid)
        self.family = "IN (%s)" % ", ".join("%d::oid" % oid for oid in family)
        self.refuse_unsupported()
        self.report: Dict[str, Any] = {
            "tables": 1, "rows": source.count_rows([sql_name(*self.old)]), "reordered": source.reordered_tables(self.family),
            "unlogged": source.column("SELECT oid::regclass::text FROM pg_class WHERE relpersistence = 'u' AND oid " + self.family)}

    def refuse_unsupported(self) -> None:
        """pg_dump --table would leave out the rows or the definition of these."""
        if self.source.column("SELECT to_regclass('_timescaledb_catalog.hypertable') IS NOT NULL")[0] and self.source.rows(
                "SELECT id FROM _timescaledb_catalog.hypertable WHERE schema_name = %s AND table_name = %s" % (sql_string(self.old[0]), sql_string(self.old[1]))):
            raise Stop("extract-hypertable", sql_name(*self.old))
        for name in self.source.column("SELECT oid::regclass::text FROM pg_class c WHERE oid %s AND (relkind NOT IN ('r', 'p') OR oid < 16384 OR EXISTS ("
                                       "SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e'))" % self.family):
            raise Stop("extract-not-table", name)

    def selection(self) -> List[str]:
        return ["--no-publications"] + ["--table=" + sql_name(row["nspname"], row["relname"]) for row in self.source.rows(
            "SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid " + self.family)]

    def dump_selection(self) -> List[str]:
        return self.selection() + ["--blobs"] * bool(LargeObjects(self.source, self.family).oids)

    def run_generated(self, query: str) -> None:
        self.source.execute(";\n".join(self.source.column(query)))

    def detach(self) -> None:
        """Attaching it to the running cluster's parent would lock that table and change its rows."""
        links = "FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE inhrelid %s AND inhparent NOT %s" % (self.family, self.family)
        self.report["parents"] = self.source.column("SELECT DISTINCT inhparent::regclass::text " + links)
        # A partition loses the triggers of its parent, and cannot be detached while a foreign key to the parent references its rows.
        self.report["omitted"] = self.source.column(
            "SELECT quote_ident(t.tgname) FROM pg_trigger t JOIN pg_trigger parent ON parent.oid = t.tgparentid "
            "WHERE NOT parent.tgisinternal AND t.tgrelid %s AND parent.tgrelid NOT %s ORDER BY 1" % (self.family, self.family))
        self.drop_foreign_keys("confrelid IN (SELECT pg_partition_ancestors(%d::oid)) AND confrelid NOT %s" % (self.oid, self.family))
        self.run_generated("SELECT format(CASE WHEN relispartition THEN 'ALTER TABLE %1$s DETACH PARTITION %2$s' ELSE 'ALTER TABLE %2$s NO INHERIT %1$s' END, "
                           "inhparent::regclass, inhrelid::regclass) " + links)

    def named_objects(self) -> List[Dict[str, Any]]:
        """The tables, indexes, owned sequences and statistics objects: their names must be unique in a schema."""
        return self.source.rows(
            "SELECT kind, o.oid::int8, nspname, name FROM (SELECT 'TABLE', oid, relnamespace, relname FROM pg_class WHERE oid {0} "
            "OR oid IN (SELECT indexrelid FROM pg_index WHERE indrelid {0}) OR (relkind = 'S' AND oid IN (SELECT objid FROM pg_depend "
            "WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid {0} AND deptype IN ('a', 'i'))) "
            "UNION ALL SELECT 'STATISTICS', oid, stxnamespace, stxname FROM pg_statistic_ext WHERE stxrelid {0}) o(kind, oid, namespace, name) "
            "JOIN pg_namespace n ON n.oid = namespace ORDER BY o.oid".format(self.family))

    def rename_objects(self, names: Dict[int, str]) -> None:
        self.source.execute("".join("ALTER %s %s RENAME TO %s;\n" % (each["kind"], sql_name(each["nspname"], each["name"]), sql_name(names[each["oid"]]))
                                    for each in self.named_objects()))

    def rename(self, used_live: Set[Tuple[str, str]]) -> None:
        """orders_pkey becomes orders_old_pkey. Interim names keep the objects from clashing with each other."""
        original = {each["oid"]: each["name"] for each in self.named_objects()}
        self.rename_objects({oid: "howdah_renamed_%d" % oid for oid in original})
        if self.new[0] != self.old[0]:
            self.source.execute("CREATE SCHEMA IF NOT EXISTS " + sql_name(self.new[0]))
            self.run_generated("SELECT format('ALTER TABLE %%s SET SCHEMA %%I', oid::regclass, %s) FROM pg_class WHERE oid %s"
                               % (sql_string(self.new[0]), self.family))
        self.source.execute("ALTER TABLE IF EXISTS %s RENAME TO howdah_displaced" % sql_name(*self.new))
        used = used_live | names_in_use(self.source) | {self.new}
        names = {self.oid: self.new[1]}
        for each in self.named_objects():
            if each["oid"] != self.oid:
                name = original[each["oid"]]
                if self.new[1] != self.old[1]:
                    name = self.new[1] + (name[len(self.old[1]):] if name.startswith(self.old[1]) else "_" + name)
                names[each["oid"]] = unused_name(each["nspname"], name, used)
        self.rename_objects(names)

    def foreign_keys(self) -> List[Dict[str, Any]]:
        """Those to other tables, including the ones that a partition has from its former parent."""
        return self.source.rows(
            "SELECT conrelid::int8, quote_ident(conname) AS name, pg_get_constraintdef(oid) AS definition, convalidated, "
            "obj_description(oid, 'pg_constraint') AS comment FROM pg_constraint k WHERE contype = 'f' AND conrelid {0} AND confrelid NOT {0} "
            "AND NOT EXISTS (SELECT FROM pg_constraint WHERE oid = k.conparentid AND conrelid {0}) ORDER BY oid".format(self.family))

    def drop_foreign_keys(self, condition: str) -> None:
        self.run_generated("SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) FROM pg_constraint "
                           "WHERE contype = 'f' AND conparentid = 0 AND " + condition)

    def remove_triggers(self) -> None:
        """A second table must not write to the application's other tables."""
        found = "FROM (SELECT 'TRIGGER', tgname, tgrelid FROM pg_trigger WHERE NOT tgisinternal AND tgparentid = 0 UNION ALL " \
                "SELECT 'RULE', rulename, ev_class FROM pg_rewrite) t(kind, name, relation) WHERE relation " + self.family
        self.report["omitted"] += self.source.column("SELECT DISTINCT quote_ident(name) " + found + " ORDER BY 1")
        self.run_generated("SELECT format('DROP %s %I ON %s', kind, name, relation::regclass) " + found)

    def add_foreign_keys(self, target: Connection, keys: List[Dict[str, Any]]) -> None:
        """NOT VALID needs only a brief lock, and validation blocks no writes. The table stays if either fails."""
        for key in keys:
            key["relation"] = self.source.column("SELECT %(conrelid)d::oid::regclass::text" % key)[0]
            add = "ALTER TABLE %(relation)s ADD CONSTRAINT %(name)s %(definition)s" % key
            comment = "; COMMENT ON CONSTRAINT %(name)s ON %(relation)s IS " % key + sql_string(key["comment"]) if key["comment"] else ""
            statements = [add + comment]
            if key["convalidated"]:
                statements = [add + " NOT VALID" + comment, "ALTER TABLE %(relation)s VALIDATE CONSTRAINT %(name)s" % key]
            for step, statement in enumerate(statements):
                try:
                    target.execute("SET lock_timeout = '%s'; %s" % ("10min" if step else "3s", statement))
                except Stop as stop:
                    # A partitioned table rejects NOT VALID before PostgreSQL 18.
                    by_hand = statement if step else add + comment
                    self.report.setdefault("pending", []).append({"statement": by_hand, "error": stop.args[1]})
                    break

    def add_statistics_objects(self, target: Connection) -> None:
        """pg_dump --table leaves them out."""
        for each in self.source.rows(
                "SELECT 'statistics object ' || identity AS object, concat(pg_get_statisticsobjdef(oid), "
                "format('; ALTER STATISTICS %s OWNER TO %s; ALTER STATISTICS %1$s SET STATISTICS %3$s; COMMENT ON STATISTICS %1$s IS %4$L;', identity, "
                "stxowner::regrole, coalesce(stxstattarget, -1), obj_description(oid, 'pg_statistic_ext'))) AS statement "
                "FROM pg_statistic_ext, pg_identify_object(tableoid, oid, 0) WHERE stxrelid " + self.family):
            try:
                target.execute("BEGIN; %s COMMIT" % each["statement"].replace("CREATE STATISTICS", "CREATE STATISTICS IF NOT EXISTS", 1))
            except Stop:
                self.report["missing"].append(each)

    def transfer_as_new_role(self, target: Connection, comparison: Comparison) -> None:
        """A table gets the default privileges of the role that creates it, in addition to those in the dump. A new role has none.

        No other session sees the pinned functions, or changes the rows before they are compared."""
        owner = self.source.column("SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = %d" % self.oid)[0]
        unnoticed = "SET session_replication_role = replica;\n%sRESET session_replication_role;\n"  # by event triggers
        before = unnoticed % (comparison.pin_sql(owner, self.family) + comparison.confine_sql(self.family))
        before += set_sql(computing_settings(comparison.settings_of(owner)))
        before += "SET ROLE %s;\n" % LOADING_ROLE
        after = set_sql(TEXT_FORM) + PLANNING_SQL + "".join(comparison.queries.values()) + "SET search_path = pg_catalog;" + unnoticed % (unpin_sql() + RELEASE_SQL)
        discard = "DROP ROLE IF EXISTS " + LOADING_ROLE
        target.execute("%s; CREATE ROLE %s SUPERUSER NOLOGIN" % (discard, LOADING_ROLE))  # a power failure can leave one
        try:
            output = transfer_in_transaction(self.source, self.selection(), target, before, after)
        finally:
            psql(target.socket, "REASSIGN OWNED BY %s TO postgres; %s" % (LOADING_ROLE, discard), target.database)
        comparison.compare_data(digests_in(list(comparison.queries), output), [], [])

    def transfer_with_large_objects(self, target: Connection, comparison: Comparison) -> None:
        """A dump of them has transactions of its own."""
        large = LargeObjects(self.source, self.family)
        self.report.update(renumbered=large.make_way(target), large_objects=len(large.oids))
        comparison.read_data([each["oid"] for each in self.named_objects()], is_one_of(large.oids))
        try:
            if large.oids:
                transfer(self.source, ["--blobs", "--table=" + sql_name(*self.new), "--exclude-table=" + sql_name(*self.new)], target)
            self.transfer_as_new_role(target, comparison)
        except BaseException:
            psql(target.socket, large.removal_sql(), target.database)
            raise

    def compare_access(self, comparison: Comparison, original: Dict[int, str]) -> None:
        """Including the views that the suggested statements create."""
        names = {kind + "%(nspname)s.%(name)s" % each: kind + original[each["oid"]] for each in self.named_objects() for kind in ("TABLE ", "SEQUENCE ")}
        views = [each for each in self.report["missing"] if each.get("view") and each["statement"] and self.new == self.old]
        names.update(("TABLE " + each["view"], "TABLE " + each["view"]) for each in views)
        with comparison.optional():
            oids = [each["oid"] for each in self.named_objects()]
            comparison.add("not-copied", left_out(comparison.restored, Database(comparison.live, EXTRACT.database), oids))
            if self.new != self.old:  # a value that named the table follows its new name
                comparison.add("not-compared", self.source.column(
                    "SELECT attrelid::regclass || '.' || attname || ' (regclass)' FROM pg_attribute "
                    "WHERE atttypid = 'regclass'::regtype AND NOT attisdropped AND attrelid " + self.family))
            comparison.compare_access(EXTRACT.database, names, "\n".join(each["statement"][len("BEGIN;"):-len("COMMIT;")] for each in views))
        self.report["differences"] = comparison.report()

    def load(self, live: Connection) -> None:
        target = Connection(live.socket, EXTRACT.database)
        require_load_space(live, self.source.sizes(self.family))
        self.report["missing"] = missing_dependents(self.source, self.family, target)
        keys, comparison = self.foreign_keys(), Comparison(self.source.socket)
        original = {each["oid"]: "%(nspname)s.%(name)s" % each for each in self.named_objects()}
        self.detach()
        self.rename(names_in_use(target))
        refuse_published(target, [each["nspname"] for each in self.named_objects() if each["kind"] == "TABLE"])
        # Within the load's transaction, they would block writes to the tables that they reference.
        self.drop_foreign_keys("conrelid %s AND confrelid NOT %s" % (self.family, self.family))
        if self.new != self.old:
            self.remove_triggers()
            self.report["omitted"] += [key["name"] for key in keys]
        self.transfer_with_large_objects(target, comparison)
        self.add_statistics_objects(target)
        if self.new == self.old:
            self.add_foreign_keys(target, keys)
        self.compare_access(comparison, original)
        with contextlib.suppress(Stop):  # the table is complete without statistics
            target.execute("ANALYZE " + sql_name(*self.new))
