"""Logical replication from the source. Each database has one publication, slot and subscription, all with the same name."""

import time
from typing import Set, Tuple

from howdah.compare.data import relations_of, user_tables
from howdah.migrate.catalog import databases_of, is_among, is_replicable, size_of
from howdah.migrate.dump import require_spare_space
from howdah.migrate.order import REQUEST, copy_name
from howdah.migrate.record import RECORD, Progress, save_record
from howdah.migrate.servers import SOURCE, TARGET
from howdah.process import Stop
from howdah.server.connection import Database
from howdah.server.sql import conninfo_word, sql_string

# From PostgreSQL 15 on, a subscriber replaces all options with these, so no other setting can be passed.
EXACT_TEXT = conninfo_word("options", "-c extra_float_digits=3 -c DateStyle=ISO -c IntervalStyle=postgres")


def link_name(database: str) -> str:
    return "%s_%d" % (REQUEST["prefix"], RECORD["databases"][database]["oid"])


def subscribe(database: str) -> None:
    """Tables are published in small transactions, which give way to the source's own DDL."""
    name = link_name(database)
    tables = [table["name"] for table in user_tables(relations_of(Database(SOURCE, database))) if is_replicable(SOURCE, database, table)]
    SOURCE.execute("SET lock_timeout = '10s'; CREATE PUBLICATION %s;\n" % name + "".join(
        "ALTER PUBLICATION %s ADD TABLE ONLY %s;\n" % (name, ", ONLY ".join(tables[start:start + 50])) for start in range(0, len(tables), 50)), database)
    # It waits for the transactions that are open.
    SOURCE.execute("SET statement_timeout = '9min'; SELECT pg_create_logical_replication_slot('%s', 'pgoutput')" % name, database)
    TARGET.execute("CREATE SUBSCRIPTION {0} CONNECTION {1} PUBLICATION {0} WITH (create_slot = false, synchronous_commit = on)".format(
        name, sql_string(REQUEST["conninfo"] + conninfo_word("dbname", database) + EXACT_TEXT)), copy_name(database))


def published_tables(database: str) -> Set[Tuple[str, str]]:
    """A table that is dropped and created again has left the publication."""
    return {(row["schemaname"], row["tablename"]) for row in SOURCE.rows("SELECT * FROM pg_publication_tables WHERE pubname = '%s'" % link_name(database), database)}


def require_slots() -> None:
    present = SOURCE.column("SELECT slot_name FROM pg_replication_slots s WHERE restart_lsn IS NOT NULL AND to_jsonb(s) ->> 'wal_status' IS DISTINCT FROM 'lost'")
    for database in RECORD["databases"]:
        if link_name(database) not in present:
            raise Stop("migration-slot", link_name(database))


def error_count() -> int:
    """PostgreSQL 14 does not count them."""
    if TARGET.version < 15:
        return 0
    return int(TARGET.value("coalesce(sum(apply_error_count + %s), 0) FROM pg_stat_subscription_stats WHERE %s" % (
        "sync_error_count" if TARGET.version < 19 else "sync_table_error_count", is_among("subname", map(link_name, RECORD["databases"])))))


def await_table_copies() -> None:
    """The subscriptions retry after an error, so only repeated errors without progress end the wait."""
    progress, copies = Progress("sync"), [copy_name(database) for database in RECORD["databases"]]
    copied, errors = -1, 0
    while True:  # the unit's time limit bounds it
        states = [state for copy in copies for state in TARGET.column("SELECT srsubstate FROM pg_subscription_rel", copy)]
        ready = sum(state in "sr" for state in states)
        if ready == len(states):
            save_record(tables=ready)
            return
        if ready != copied:
            copied, errors = ready, error_count()
        require_spare_space()
        if progress.is_due():
            require_slots()
            if error_count() >= errors + 5:
                raise Stop("migration-replication", "tables cannot be copied")
            progress.update(size_of(TARGET, copies), sum(entry["bytes"] for entry in RECORD["databases"].values()), copied=ready, tables=len(states))
        time.sleep(0.5)


def await_catch_up(patience: int) -> None:
    """Until everything that has been committed on the source is applied. It fails after `patience` seconds without progress."""
    require_slots()
    position = SOURCE.value("pg_logical_emit_message(true, 'howdah', '')")  # its commit also flushes what was committed asynchronously
    behind, deadline = 0, 0.0
    while True:
        left = int(SOURCE.value("coalesce(sum(greatest('%s' - confirmed_flush_lsn, 0)), -1) FROM pg_replication_slots WHERE %s"
                                % (position, is_among("slot_name", map(link_name, RECORD["databases"])))))
        if left <= 0:
            require_slots()
            return
        if left != behind:
            behind, deadline = left, time.monotonic() + patience
        if time.monotonic() > deadline:
            raise Stop("migration-replication", "%d bytes of WAL have not been applied for %d s" % (left, patience))
        time.sleep(0.1)


def unsubscribe() -> None:
    """Does not need the source."""
    for row in TARGET.rows("SELECT subname, datname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE starts_with(subname::text, '%s_')"
                           % REQUEST["prefix"]):
        # Without its slot, DROP does not connect to the source.
        TARGET.execute("ALTER SUBSCRIPTION {0} DISABLE; ALTER SUBSCRIPTION {0} SET (slot_name = NONE); DROP SUBSCRIPTION {0}".format(row["subname"]), row["datname"])


def unpublish() -> None:
    """Also removes the slots of tables that were being copied. It goes by names, so it needs no record."""
    databases = [name for name in databases_of(SOURCE) if name in REQUEST["databases"]]
    slots = " FROM pg_replication_slots WHERE starts_with(slot_name::text, '%s_') OR (slot_name ~ '^pg_\\d+_sync_\\d+_%s$' AND %s)" % (
        REQUEST["prefix"], TARGET.value("system_identifier::text FROM pg_control_system()"), is_among("database", databases))
    for attempts_left in reversed(range(60)):  # a walsender can outlive its subscriber
        errors = SOURCE.errors_of(["SELECT pg_terminate_backend(active_pid)" + slots, "SELECT pg_drop_replication_slot(slot_name)" + slots])
        if not SOURCE.value("count(*)" + slots):
            break
        if not attempts_left:
            raise SOURCE.failure("".join(errors[-1:]) or "a replication slot cannot be removed")
        time.sleep(0.5)
    for database in databases:
        SOURCE.execute("SET lock_timeout = '30s'; SELECT 'DROP PUBLICATION ' || quote_ident(pubname) FROM pg_publication "
                       "WHERE starts_with(pubname::text, '%s_') \\gexec" % REQUEST["prefix"], database)
