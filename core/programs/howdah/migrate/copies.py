"""The copy of each database in the cluster: how it is created, filled, and given its final name."""

import concurrent.futures
import contextlib
import os
from typing import Callable, Iterator, List, Optional

from howdah.access.apply import apply_access, deployed_state, recording_sql
from howdah.migrate.catalog import databases_of, extensions_of, size_of, user_objects
from howdah.migrate.compare import Found
from howdah.migrate.dump import dump, fingerprint, new_archive, run_tool, schema_in, spare_space
from howdah.migrate.order import MIGRATE, REQUEST, copy_name, own_file, trial_name
from howdah.migrate.origin import Origin
from howdah.migrate.ownership import change_owner, grant_levels
from howdah.migrate.properties import begin_loading, copy_privileges, copy_settings, end_loading
from howdah.migrate.record import RECORD, Progress, record_sql, save_record
from howdah.migrate.restore import refresh, restore
from howdah.migrate.servers import SOURCE, TARGET
from howdah.process import Stop
from howdah.server.connection import Database, Row
from howdah.server.loading import copy_sequences, keep_extension_owners
from howdah.server.member import MEMBER
from howdah.server.sql import sql_name, sql_string


def create_database(name: str, like: Row, owner: str) -> None:
    """With the source's encoding and locale, so that text sorts as before. Only superusers can connect."""
    options = dict(ENCODING=like["encoding"], LC_COLLATE=like["collate"], LC_CTYPE=like["ctype"], ICU_RULES=like["rules"])
    if TARGET.version >= 15:
        options["LOCALE_PROVIDER"] = dict(c="libc", i="icu", b="builtin")[like["provider"]]
        options["ICU_LOCALE" if like["provider"] == "i" else "BUILTIN_LOCALE"] = like["locale"]
    TARGET.execute("CREATE DATABASE {0} TEMPLATE template0 OWNER {1} CONNECTION LIMIT 0 {2}".format(
        sql_name(name), sql_name(owner), " ".join("%s %s" % (key, sql_string(value)) for key, value in options.items() if value)))


def drop_database(name: str) -> None:
    TARGET.execute("DROP DATABASE IF EXISTS %s WITH (FORCE)" % sql_name(name))


def drop_copies() -> None:
    """Only those that this migration has recorded."""
    for database in RECORD["databases"]:
        drop_database(copy_name(database))
    save_record(databases={})


def schema_file(database: str) -> str:
    return own_file("schema-%d.sql" % RECORD["databases"][database]["oid"])


def fill(origin: Origin, copy: str, archive: str, tick: Optional[Callable[[], None]] = None) -> None:
    create_database(copy, origin.like, origin.owner)
    begin_loading(origin, copy)
    copy_settings(origin, copy)
    failures = restore(origin, copy, archive, ["--exit-on-error"], tick)
    if failures:
        print(failures, end="")
        raise TARGET.failure(failures, copy)
    change_owner(origin, copy)
    keep_extension_owners(origin.database, Database(TARGET, copy), {origin.like["owner"]: origin.owner})


def load_copy(origin: Origin) -> None:
    """For an online migration, only its schema."""
    database = origin.name
    copy, size = copy_name(database), size_of(SOURCE, [database])
    if copy in databases_of(TARGET):
        raise Stop("migration-occupied", copy)
    save_record(open=False, databases=dict(RECORD["databases"], **{database: {"oid": origin.like["oid"], "bytes": size}}))
    with new_archive() as archive:
        progress = Progress("dump", database)

        def report() -> None:
            if progress.is_due():
                is_dumping = progress.state["stage"] == "dump"
                progress.update(sum(entry.stat().st_size for entry in os.scandir(archive)) if is_dumping else size_of(TARGET, [copy]), size)

        if REQUEST["online"]:
            dump(database, archive, ["--schema-only", "--no-blobs"])
            schema = schema_in(archive)
            RECORD["databases"][database]["schema"] = fingerprint(schema)
            with open(schema_file(database), "w", encoding="utf-8", errors="surrogateescape") as file:
                file.write(schema)
        else:  # compression is slower than a disk
            dump(database, archive, ["--jobs=%d" % REQUEST["jobs"], "--compress=%d" % (spare_space(archive) < 4 * size)], report)
        progress = Progress("restore", database)
        fill(origin, copy, archive, report)


def complete_offline_copy(origin: Origin) -> Found:
    copy_sequences(origin.database, Database(TARGET, copy_name(origin.name)), only_extensions=True)
    found = refresh(origin, copy_name(origin.name))
    analyze(origin.name)
    end_loading(copy_name(origin.name))
    return found


def analyze(database: str) -> None:
    run_tool(TARGET, "vacuumdb", copy_name(database), ["--analyze-only", "--quiet", "--jobs=%d" % REQUEST["jobs"]])
    # Neither vacuumdb nor autovacuum analyzes a partitioned table. Without ONLY, ANALYZE includes the tables below it.
    only, condition = ("ONLY ", "true") if TARGET.version >= 18 else ("", "NOT relispartition")
    parents = TARGET.column("SELECT oid::regclass::text FROM pg_class WHERE relkind = 'p' AND " + condition, copy_name(database))
    if parents:
        TARGET.execute("".join("ANALYZE %s%s;\n" % (only, name) for name in parents), copy_name(database), None)


def follow_source(origin: Origin) -> List[str]:
    """Sets the copy's privileges and settings, and those of the project. Returns the errors of settings that the cluster rejects."""
    copy, entry = copy_name(origin.name), RECORD["databases"][origin.name]
    entry["access"] = grant_levels(origin, copy, entry.get("access", {}))
    save_record()
    copy_privileges(origin, copy)
    return copy_settings(origin, copy)


@contextlib.contextmanager
def temporary_database() -> Iterator[str]:
    drop_database(trial_name())
    try:
        yield trial_name()
    finally:
        drop_database(trial_name())


@contextlib.contextmanager
def trial_copy(origin: Origin) -> Iterator[str]:
    """A copy as the cutover would make it now, but without data."""
    with temporary_database() as trial:
        with new_archive("preview") as archive:
            dump(origin.name, archive, ["--schema-only", "--no-blobs"])
            fill(origin, trial, archive)
        grant_levels(origin, trial, {})
        copy_privileges(origin, trial)
        yield trial


def require_free_names() -> None:
    present = databases_of(TARGET)
    for name in REQUEST["databases"].values():
        if name in present and user_objects(TARGET, name):
            raise Stop("migration-occupied", name)


def rename_copies(result: Row) -> None:
    """One transaction completes the migration. An empty database with a final name gives way."""
    present, statements, oids = databases_of(TARGET), "", []
    for database, name in REQUEST["databases"].items():
        for old, new in [(name, "%s_replaced_%d" % (REQUEST["prefix"], RECORD["databases"][database]["oid"])), (copy_name(database), name)]:
            if old in present:
                statements += "ALTER DATABASE %s RENAME TO %s;\n" % (sql_name(old), sql_name(new))
                oids.append(str(present[old]["oid"]))
    statements += recording_sql(MEMBER.live_socket, {name: (present[copy_name(database)], RECORD["databases"][database]["access"])
                                                     for database, name in REQUEST["databases"].items()})
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        renaming = pool.submit(TARGET.execute, "BEGIN;\n%s%sCOMMIT" % (statements, record_sql(phase="done", result=result)))
        while not concurrent.futures.wait([renaming], 0.1).done:  # it waits five seconds for sessions, and admits no new one
            TARGET.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datid IN (%s)" % ", ".join(oids))
        renaming.result()
    RECORD.update(phase="done", result=result)


def adopt_databases() -> List[str]:
    """After the renaming; it can be repeated. Returns the replaced databases that were not empty after all."""
    for name in REQUEST["databases"].values():
        timescaledb = extensions_of(TARGET, name).get("timescaledb")
        if timescaledb:
            TARGET.execute("SELECT %s.timescaledb_post_restore()" % timescaledb["schema"], name)
    wanted = deployed_state(MIGRATE.access_file)
    if wanted:
        apply_access(MEMBER.live_socket, wanted, {})
    kept = []
    for name in databases_of(TARGET):
        if name.startswith(REQUEST["prefix"] + "_replaced_") and user_objects(TARGET, name):
            kept.append(name)
        elif name.startswith(REQUEST["prefix"] + "_replaced_"):
            drop_database(name)
    return kept
