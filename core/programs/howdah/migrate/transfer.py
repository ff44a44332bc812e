"""The modes copy, discard (before the copy is replaced) and abort."""

import time
from typing import Dict, List

from howdah.migrate.catalog import databases_of
from howdah.migrate.compare import Data, Found, stale_columns
from howdah.migrate.copies import analyze, complete_offline_copy, drop_copies, drop_database, load_copy, require_free_names
from howdah.migrate.job import only_job, print_result
from howdah.migrate.order import MIGRATE, REQUEST, read_request, trial_name
from howdah.migrate.origin import Origin, origins_of
from howdah.migrate.record import RECORD, Progress, save_record
from howdah.migrate.remainder import copy_remainder
from howdah.migrate.replication import await_catch_up, await_table_copies, subscribe, unpublish, unsubscribe
from howdah.migrate.review import Review
from howdah.migrate.roles import copy_roles, end_role_copies
from howdah.migrate.servers import SOURCE, TARGET, connect_source, connect_target
from howdah.migrate.trust import require_trust
from howdah.migrate.writers import let_back_in, unlock_statements
from howdah.process import Stop, unwind_on_sigterm
from howdah.server.connection import Row

ORDERS = [MIGRATE]


def start_copies(origins: List[Origin]) -> Dict[str, Found]:
    if RECORD["databases"]:
        raise Stop("migration-incomplete", REQUEST["source"])
    began, found = time.monotonic(), {}
    save_record(timelines=[SOURCE.timeline(), TARGET.timeline()], subscribed=False, refused={}, trusted=require_trust())
    for origin in origins:
        load_copy(origin)
        if not REQUEST["online"]:
            found[origin.name] = complete_offline_copy(origin)
    if REQUEST["online"]:  # the source is changed only once every schema has been restored
        unpublish()
        for database in REQUEST["databases"]:
            subscribe(database)
    save_record(subscribed=REQUEST["online"], copy_seconds=time.monotonic() - began)
    return found


def complete_online_copies(origins: List[Origin]) -> Dict[str, Found]:
    await_table_copies()
    await_catch_up(600)
    Progress("remainder")
    began = time.monotonic()
    found = {origin.name: copy_remainder(origin) for origin in origins}
    save_record(copy_seconds=time.monotonic() - began)
    for origin in origins:
        analyze(origin.name)
    return found


def copy() -> Row:
    """`copy_seconds` is what the cutover will need again: the whole copy, or what replication leaves out."""
    if RECORD["phase"] not in ("copying", "ready"):
        return {"copy_seconds": RECORD["copy_seconds"]}
    require_free_names()
    review, origins = Review(), origins_of(databases_of(SOURCE))
    review.rejected += copy_roles()
    if RECORD["phase"] == "copying":
        found = {} if RECORD.get("subscribed") else start_copies(origins)
        found = complete_online_copies(origins) if REQUEST["online"] else found
        Progress("compare")
        for origin in origins:
            for kind, names in [*stale_columns(origin).items(), *Data(origin.name, True).found.items()]:
                found[origin.name][kind] = sorted({*found[origin.name].get(kind, []), *names})
            RECORD["databases"][origin.name]["found"] = found[origin.name]
    review.compare_behavior(origins)
    review.add_known_data()
    review.open_rehearsal(origins)
    save_record(phase="ready", progress={})
    return {"rejected": review.rejected, "differences": review.report(), "copy_seconds": RECORD["copy_seconds"]}


def discard() -> None:
    """The source comes first, so that its applications do not wait for the cluster."""
    if RECORD["phase"] == "done":
        raise Stop("migration-done", REQUEST["source"])
    save_record(phase="copying", subscribed=False, progress={})
    if not MIGRATE.without_source:
        connect_source()
        let_back_in()
    unsubscribe()
    if REQUEST["online"] and not MIGRATE.without_source:
        unpublish()
    drop_copies()
    drop_database(trial_name())


def main() -> None:
    unwind_on_sigterm()
    read_request()
    connect_target()
    with only_job():
        if MIGRATE.mode == "copy":
            connect_source()
            print_result(copy())
        else:
            discard()
        if MIGRATE.mode == "abort":
            end_role_copies(False)
            save_record(ended=True)
            print_result({"unlock": unlock_statements()})
