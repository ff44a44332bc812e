"""Upgrades a restored copy, starts the result in isolation, and measures each phase. Prints one line, "howdah-upgrade JSON"."""

import json
import os
import re
import time

from restore_common import COPY, ORDER, Stop, program, run, write_synced
from restore_layout import copy_directories
from restore_sandbox import as_root
from restore_server import Server
from upgrade_common import add_finding, print_report, run_upgrade_program
from upgrade_copy import copy_configuration, remove_copy, user_relation_files
from upgrade_run import create_new_cluster, isolated_settings, upgrade_copy_of
from upgrade_statistics import refresh_statistics


def bytes_for_replicas() -> int:
    """The new files that are not links to old ones."""
    paths = (directory + "/" + name for top in copy_directories() for directory, _, names in os.walk(top) for name in names
             if not re.search("/old-version|/PG_%d_" % ORDER["from"], directory))
    return sum(status.st_size for status in map(os.lstat, paths) if status.st_nlink == 1)


def update_extensions(socket: str) -> None:
    result = run(["sh", "-eu", "-c", ORDER["extensions_script"], "howdah", program("psql"), str(ORDER["port"]), "", "", ""], HOWDAH_SOCKET=socket)
    if result.returncode != 0:
        add_finding("extension-update", "", result.stderr.partition("ERROR:")[2] or result.stderr)


def measure_statistics(scratch: str) -> float:
    copy_configuration(COPY, dict(isolated_settings(scratch), **{"timescaledb.restoring": "off"}))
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
        user_files = user_relation_files() if ORDER["hard_links"] else []
        run(["sync", "-f", ORDER["source"]])  # a running member has few unwritten files, unlike this fresh copy
        began = time.monotonic()
        try:
            upgrade_copy_of(ORDER["source"], scratch, user_files)
        except Stop as stop:
            if stop.args[0] != "pg-upgrade":
                raise
            add_finding("pg-upgrade", "", stop.args[1])
            print_report()
            return
        seconds, size = time.monotonic() - began, bytes_for_replicas()
        figures = dict(upgrade_seconds=seconds, transfer_bytes=size, statistics_seconds=measure_statistics(scratch), finished=int(time.time()))
        figures.update({"from": ORDER["from"], "to": ORDER["to"]})
        with as_root():  # A later upgrade reads these figures, from any computer.
            os.makedirs(os.path.dirname(ORDER["rehearsal_file"]), 0o700, exist_ok=True)
            write_synced(ORDER["rehearsal_file"], json.dumps(figures).encode())
        print_report(**figures)
    finally:
        remove_copy()


run_upgrade_program(rehearse)
