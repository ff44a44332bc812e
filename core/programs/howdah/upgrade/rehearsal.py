"""Upgrades a restored copy, starts the result in isolation, and measures each phase. Prints one line, "howdah-upgrade JSON"."""

import json
import os
import time

from howdah.order import Order
from howdah.process import Stop, run, write_synced
from howdah.server.member import MEMBER, program
from howdah.server.private import Server
from howdah.server.sandbox import as_root
from howdah.upgrade.common import FINDINGS, add_finding, print_report, run_in_scratch
from howdah.upgrade.copy import copy_configuration, remove_copy, user_relation_files
from howdah.upgrade.links import NewFiles
from howdah.upgrade.order import UPGRADE
from howdah.upgrade.run import create_new_cluster, isolated_settings, upgrade_copy_of
from howdah.upgrade.statistics import refresh_statistics


class RehearsalOrder(Order):
    source: str  # a restored data directory
    extensions_script: str
    rehearsal_file: str


REHEARSAL = RehearsalOrder()
ORDERS = [UPGRADE, REHEARSAL]


def update_extensions(socket: str) -> None:
    result = run(["sh", "-eu", "-c", REHEARSAL.extensions_script, "howdah", program("psql"), str(MEMBER.port), socket])
    if result.returncode != 0:
        add_finding("extension-update", "", result.stderr.partition("ERROR:")[2] or result.stderr)


def measure_statistics(scratch: str) -> float:
    copy_configuration(MEMBER.copy, dict(isolated_settings(scratch), **{"timescaledb.restoring": "off"}))
    server = Server(scratch, watched=True, archive_command="/bin/true", autovacuum="off")
    try:
        if not server.opens():
            add_finding("server", "", "".join(line for line in server.lines if "FATAL" in line))
            return 0
        began = time.monotonic()
        failures = refresh_statistics(scratch)
        seconds = time.monotonic() - began
        if failures:
            add_finding("statistics", "", failures)
        update_extensions(scratch)
        return seconds
    finally:
        server.stop()


def rehearse(scratch: str) -> None:
    try:
        create_new_cluster(scratch)
        user_files = user_relation_files() if UPGRADE.hard_links else []
        run(["sync", "-f", REHEARSAL.source])  # a running member has few unwritten files, unlike this fresh copy
        began = time.monotonic()
        try:
            upgrade_copy_of(REHEARSAL.source, scratch, user_files)
        except Stop as stop:
            if stop.args[0] != "pg-upgrade":
                raise
            add_finding("pg-upgrade", "", stop.args[1])
            print_report()
            return
        size = NewFiles().size  # the leader does this in the downtime too
        seconds = time.monotonic() - began
        figures = dict(upgrade_seconds=seconds, transfer_bytes=size, statistics_seconds=measure_statistics(scratch), finished=int(time.time()))
        figures.update({"from": UPGRADE.old_version, "to": UPGRADE.new_version})
        warnings = [finding for finding in FINDINGS if finding["code"] in ("statistics", "extension-update")]
        with as_root():  # A later upgrade reads these figures, from any computer.
            os.makedirs(os.path.dirname(REHEARSAL.rehearsal_file), 0o700, exist_ok=True)
            write_synced(REHEARSAL.rehearsal_file, json.dumps(dict(figures, findings=warnings)).encode())
        print_report(**figures)
    finally:
        remove_copy()


def main() -> None:
    run_in_scratch(rehearse)
