"""The modes preview and cutover. Until the transaction that renames the copies, any failure lets the source's writers back in."""

import contextlib
import signal
import time
from typing import Dict, List

from howdah.migrate.catalog import databases_of
from howdah.migrate.check import FINDINGS, check_copyable
from howdah.migrate.compare import Data, Found, comparison_seconds, require_comparable
from howdah.migrate.copies import adopt_databases, complete_offline_copy, drop_copies, load_copy, rename_copies, require_free_names, schema_file
from howdah.migrate.dump import changed_objects, dump, fingerprint, new_archive, schema_in
from howdah.migrate.job import exclusively, only_job, print_result
from howdah.migrate.order import MIGRATE, REQUEST, copy_name, read_request
from howdah.migrate.origin import Origin, origins_of
from howdah.migrate.properties import end_loading, set_open
from howdah.migrate.record import RECORD, Progress, await_replicas, load_record, save_record
from howdah.migrate.remainder import copy_remainder
from howdah.migrate.replication import await_catch_up, require_slots, unpublish, unsubscribe
from howdah.migrate.review import Review, suggested_login
from howdah.migrate.roles import admit_logins, copy_roles, end_role_copies
from howdah.migrate.servers import SOURCE, TARGET, connect_source, connect_target
from howdah.migrate.trust import invoked_items, require_trust
from howdah.migrate.writers import let_back_in, lock_out, require_lockable, require_no_writer, unlock_statements
from howdah.process import Stop, unwind_on_sigterm
from howdah.server.connection import Row

ORDERS = [MIGRATE]


def require_same_schemas(purpose: str) -> None:
    for database, entry in RECORD["databases"].items():
        with new_archive(purpose) as archive:
            dump(database, archive, ["--schema-only", "--no-blobs"])
            schema = schema_in(archive)
        if fingerprint(schema) != entry["schema"]:
            changed: List[str] = []
            with contextlib.suppress(OSError), open(schema_file(database), encoding="utf-8", errors="surrogateescape") as file:  # only the first leader has it
                changed = changed_objects(file.read(), schema)
            raise Stop("migration-schema", database + (": " + ", ".join(changed[:5]) if changed else ""))


def has_failed_over() -> bool:
    return bool(REQUEST["online"] and RECORD["timelines"] != [SOURCE.timeline(), TARGET.timeline()])


def check_cutover() -> None:
    """A failover on either side can leave a gap without an error, which only a comparison of all rows finds."""
    if RECORD["phase"] == "copying" and (REQUEST["online"] or "copy_seconds" not in RECORD):  # an offline cutover copies again
        raise Stop("migration-incomplete", REQUEST["source"])
    require_free_names()
    if REQUEST["online"] and RECORD["phase"] != "verified":
        require_slots()
        require_same_schemas("preview")
    if has_failed_over() and not MIGRATE.compare_rows:
        raise Stop("migration-failover", REQUEST["source"])
    if not RECORD["locks"]:
        require_lockable(databases_of(SOURCE))


def review_before_lockout() -> Review:
    """The roles and the copies follow the source first. FINDINGS has what would stop a new copy."""
    review, databases = Review(), databases_of(SOURCE)
    for name in REQUEST["databases"]:
        check_copyable(name, databases[name])
    if not FINDINGS:
        origins = origins_of(databases)
        for origin in origins:
            require_comparable(origin.name)
        review.rejected += copy_roles()
        review.compare_behavior(origins, tries_schema=not REQUEST["online"])
        review.add_known_data()
        review.open_rehearsal(origins, was_compared=REQUEST["online"])
    return review


def preview_cutover() -> Row:
    """What the last cutover has found only after the lockout can be accepted, but does not block: it may have been repaired."""
    check_cutover()
    invoked = [] if REQUEST["online"] else invoked_items()  # an online copy keeps the schema that was accepted
    if not all(item["accepted"] for item in invoked):
        return {"differences": invoked}
    with exclusively():
        review = review_before_lockout()
    known = [item["id"] for item in review.report()]
    review.add_data(RECORD.get("refused", {}))
    return {"copy_seconds": RECORD["copy_seconds"], "compare_seconds": sum(map(comparison_seconds, REQUEST["databases"])), "failed_over": has_failed_over(),
            "findings": FINDINGS, "differences": invoked + [dict(item, earlier=item["id"] not in known) for item in review.report()]}


def complete_copies(origins: List[Origin]) -> Dict[str, Found]:
    found: Dict[str, Found] = {origin.name: {} for origin in origins}
    if not REQUEST["online"]:
        require_trust()
        drop_copies()
        for origin in origins:
            load_copy(origin)
            found[origin.name] = complete_offline_copy(origin)
    elif RECORD["phase"] != "verified":
        Progress("remainder")
        await_catch_up(60)
        require_same_schemas("dump")
        found = {origin.name: copy_remainder(origin) for origin in origins}
    return found


def lock() -> List[Row]:
    """Returns the differences in the other databases, which are not compared again."""
    elsewhere = []
    if not RECORD["locks"]:
        review = review_before_lockout()
        if FINDINGS:
            raise Stop("migration-failed", "%(kind)s in database %(subject)s: %(examples)s" % FINDINGS[0])
        review.require_acceptance()
        elsewhere = [item for item in review.report() if item["kind"] == "outside" and item["database"] not in REQUEST["databases"]]
        if REQUEST["online"]:
            await_catch_up(60)
        databases, user = databases_of(SOURCE), SOURCE.value("current_user")
        save_record(phase="cutover", locks={name: dict(databases[name], locker=user) for name in REQUEST["databases"]})
    await_replicas(60)  # whoever leads next must know how to unlock the source
    print("This unlocks the source by hand:", *unlock_statements())
    return elsewhere


def switch() -> None:
    elsewhere, began = lock(), time.monotonic()
    lock_out()
    review, origins = Review(), origins_of(RECORD["locks"])
    review.rejected += copy_roles()
    found = complete_copies(origins)
    Progress("compare")
    comparing = time.monotonic()
    data = {database: Data(database) for database in REQUEST["databases"]}
    for database, kinds in found.items():
        kinds.update(data[database].found)
        kinds["refreshed"] = [name for name in kinds.get("refreshed", []) if name not in kinds.get("unrefreshed", [])]
    review.add_data(found)
    review.compare_behavior(origins)
    compare_seconds = time.monotonic() - comparing
    save_record(refused={database: {kind: names[:200] for kind, names in kinds.items()} for database, kinds in found.items()})
    review.require_acceptance()
    require_no_writer()
    require_free_names()
    await_replicas(600)
    save_record(phase="verified", refused={})
    unsubscribe()
    for origin in origins:
        end_loading(copy_name(origin.name))
        set_open(copy_name(origin.name), origin.like, True)
    admit_logins()
    rename_copies({"compared": {database: one.counts() for database, one in data.items()}, "compared_rows": MIGRATE.compare_rows,
                   "source_version": SOURCE.version, "rejected": review.rejected, "differences": review.report() + elsewhere,
                   "logins": {origin.new_name: suggested_login(origin) for origin in origins}, "seconds": time.monotonic() - began,
                   "compare_seconds": compare_seconds, "unlock": unlock_statements()})


def cut_over() -> None:
    check_cutover()
    if not REQUEST["online"] and not RECORD["locks"]:
        require_trust()
    try:
        switch()
    except BaseException:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        # The renaming may have been committed, or may still be. Without an answer, the source stays locked.
        TARGET.execute("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'howdah_migration' AND pid <> pg_backend_pid()")
        load_record()
        if RECORD["phase"] != "done" and RECORD["locks"] and not TARGET.value("pg_is_in_recovery()"):
            save_record(phase="cutover" if REQUEST["online"] and RECORD["phase"] != "verified" else "copying", progress={})
            let_back_in()
            save_record(phase="ready" if RECORD["phase"] == "cutover" else "copying")
        raise


def conclude() -> None:
    """It can be repeated. The source loses its slots even if the cluster's part fails."""
    try:
        kept = adopt_databases()
        end_role_copies(True)
        await_replicas(600)
    finally:
        if REQUEST["online"] and not MIGRATE.without_source:
            connect_source()
            unpublish()
    save_record(ended=True, result=dict(RECORD["result"], kept=kept))


def main() -> None:
    unwind_on_sigterm()
    read_request()
    connect_target()
    if MIGRATE.mode == "preview":
        load_record()
        connect_source()
        print_result(preview_cutover())
        return
    with only_job():
        if RECORD["phase"] != "done":
            connect_source()
            cut_over()
        if not RECORD.get("ended"):
            conclude()
        print_result(RECORD["result"])
