"""Recovers one database. It is loaded under an interim name, and gets its new name when it is complete."""

import contextlib
import time
from typing import Any, Dict, List

from howdah.compare.data import relations_of
from howdah.compare.left_out import left_out
from howdah.extract.comparison import DATA, Comparison
from howdah.extract.order import EXTRACT
from howdah.extract.transfer import Connection, require_load_space, transfer, transfer_schema
from howdah.process import Stop
from howdah.server.connection import Database
from howdah.server.invoked import RELEASE_SQL
from howdah.server.loading import checked_tables, computing_settings, copy_sequences, keep_extension_owners, refresh_views, unpin_sql
from howdah.server.member import psql
from howdah.server.sql import sql_name, sql_string, tool_error

INTERIM_DATABASE = "howdah_incomplete_recovery"


class RecoveredDatabase:
    def __init__(self, source: Connection) -> None:
        self.source = source
        tables = source.rows(
            "SELECT c.oid::regclass::text AS name, relpersistence, NOT EXISTS (SELECT FROM pg_inherits WHERE inhrelid = c.oid) AS is_root "
            "FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace "
            "WHERE relkind IN ('r', 'p') AND relpersistence <> 't' AND nspname !~ '^(pg_|information_schema$|_timescaledb_)' "
            "AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e') ORDER BY 1")
        # ONLY keeps the count away from foreign partitions. The chunks of a hypertable may be compressed, so they are read through it.
        counted = source.column(
            "SELECT CASE WHEN EXISTS (SELECT FROM pg_inherits JOIN pg_class k ON k.oid = inhrelid WHERE inhparent = c.oid "
            "AND k.relnamespace::regnamespace::text ~ '^_timescaledb_') THEN '' ELSE 'ONLY ' END || c.oid::regclass::text "
            "FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace "
            "WHERE relkind = 'r' AND relpersistence <> 't' AND nspname !~ '^(pg_|information_schema$|_timescaledb_)' "
            "AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')")
        self.report: Dict[str, Any] = {
            "tables": sum(table["is_root"] for table in tables), "rows": source.count_rows(counted),
            "unlogged": [table["name"] for table in tables if table["relpersistence"] == "u"],
            "reordered": source.reordered_tables("IS NOT NULL"),
            "subscriptions": source.column("SELECT subname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid "
                                           "WHERE datname = current_database() ORDER BY 1")}

    def prepare_timescaledb(self, schema: str) -> None:
        """The load creates the newest version of the extension. A retention policy would drop the recovered rows at once."""
        psql(self.source.socket, "ALTER EXTENSION timescaledb UPDATE", self.source.database)  # must be the first statement of its session
        self.report["paused_jobs"] = len(self.source.rows(
            "SELECT %s.alter_job(job_id, scheduled => false)::text FROM timescaledb_information.jobs WHERE job_id >= 1000 AND scheduled" % schema))
        self.source.execute("ALTER DATABASE %s SET timescaledb.restoring = on" % sql_name(self.source.database))

    def load(self, live: Connection) -> None:
        require_load_space(live, self.source.sizes("IS NOT NULL"))
        timescaledb = self.source.column("SELECT extnamespace::regnamespace::text FROM pg_extension WHERE extname = 'timescaledb'")
        for schema in timescaledb:
            self.prepare_timescaledb(schema)
        comparison = Comparison(self.source.socket)
        comparison.read_data()
        owner, limit = self.source.rows("SELECT pg_get_userbyid(datdba), datconnlimit FROM pg_database WHERE datname = current_database()")[0].values()
        pin, views = comparison.pin_sql(owner), [row for row in comparison.relations if row["kind"] == "m" and row["populated"]]
        self.source.execute(pin + comparison.confine_sql() + "".join("REFRESH MATERIALIZED VIEW %(name)s WITH NO DATA;\n" % view for view in views))
        # pg_restore --create keeps the encoding, locale, owner, privileges and settings, but also the name.
        other = Connection(self.source.socket, "template1" if self.source.database == "postgres" else "postgres")
        # Until the load has ended, only superusers can connect, so nobody else can call or replace the confined functions.
        other.execute("ALTER DATABASE {0} IS_TEMPLATE false CONNECTION LIMIT 0; ALTER DATABASE {0} RENAME TO {1}".format(sql_name(self.source.database), INTERIM_DATABASE))
        discard = "DROP DATABASE IF EXISTS %s WITH (FORCE)" % INTERIM_DATABASE
        live.execute(discard)  # a power failure can leave one
        try:
            source, loaded = Connection(self.source.socket, INTERIM_DATABASE), Connection(live.socket, INTERIM_DATABASE)
            loaded.computing = computing_settings(comparison.settings_of(owner))
            restored = comparison.restored._replace(name=INTERIM_DATABASE)
            transfer_schema(source, live, pin)
            late = [sql_name(*table) for table in checked_tables(restored)]
            if late:
                transfer(source, ["--section=data"] + ["--exclude-table-data=" + name for name in late], loaded)
                transfer(source, ["--section=data"] + ["--table=" + name for name in late], loaded)
            transfer(source, ["--section=data"] * (not late) + ["--section=post-data"], loaded)
            keep_extension_owners(restored, Database(comparison.live, INTERIM_DATABASE), {})
            with contextlib.suppress(Stop):  # the database is complete without statistics
                loaded.execute("ANALYZE")
            loaded.execute(RELEASE_SQL)
            live.execute("ALTER DATABASE %s CONNECTION LIMIT %d" % (INTERIM_DATABASE, limit))
            self.complete(comparison, views)
            loaded.execute("".join("SELECT %s.timescaledb_post_restore();" % schema for schema in timescaledb))
            self.give_new_name(live)
        finally:
            psql(live.socket, discard)

    def complete(self, comparison: Comparison, views: List[Dict[str, Any]]) -> None:
        """Adds what the dump does not have, and compares the result."""
        loaded = Database(comparison.live, INTERIM_DATABASE)

        def error_of(statements: str) -> str:
            result = loaded.server.attempt(statements, loaded.name, None)
            return tool_error(result.stderr) or "exit code %d" % result.returncode if result.returncode else ""

        _, errors = refresh_views({view["name"]: (view["owner"], comparison.settings_of(view["owner"])) for view in views}, error_of, 1)
        loaded.server.errors_of(["ANALYZE " + view["name"] for view in views], loaded.name)
        loaded.server.execute(unpin_sql(), loaded.name)
        with comparison.optional():
            copy_sequences(comparison.restored._replace(name=INTERIM_DATABASE), loaded, only_extensions=True)
            relations = relations_of(loaded)
            comparison.compare_data(DATA.digests(loaded, DATA.queries(relations)), relations, [view["shown"] for view in views if view["name"] in errors])
            comparison.add("not-copied", left_out(comparison.restored._replace(name=INTERIM_DATABASE), loaded))
            comparison.compare_access(loaded.name)
            comparison.compare_settings(loaded.name)
        self.report["differences"] = comparison.report()

    @staticmethod
    def give_new_name(live: Connection) -> None:
        """Monitoring and background workers connect to every database, and a session prevents the renaming."""
        live.execute("ALTER DATABASE %s ALLOW_CONNECTIONS false" % INTERIM_DATABASE)
        for attempts_left in reversed(range(5)):
            try:
                live.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = {0}; BEGIN; ALTER DATABASE {1} RENAME TO {2}; "
                             "ALTER DATABASE {2} ALLOW_CONNECTIONS true; COMMIT"
                             .format(sql_string(INTERIM_DATABASE), INTERIM_DATABASE, sql_name(EXTRACT.new_name)))
                return
            except Stop:
                if not attempts_left:
                    raise
                time.sleep(1)
