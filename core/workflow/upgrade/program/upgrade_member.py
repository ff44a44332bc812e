"""Builds a member's new data directory next to its own, and refreshes the statistics afterwards.

Modes:  prepare  on the running leader: initdb, and everything else that needs no downtime
        upgrade  on the stopped leader: pg_upgrade
        copy     on a stopped replica: the files that rsync links the new version's to
        analyze  on the upgraded leader
"""

import json
import os

from restore_common import COPY, ORDER, Stop, write_synced
from restore_layout import LIVE, links_of, point_link
from upgrade_common import FINDINGS, LIVE_SOCKET, OLD_VERSION, query_values, run_upgrade_program
from upgrade_copy import OLD_COPY, copy_old_data, create_new_directories, sync_copy, user_relation_files
from upgrade_run import check_with_pg_upgrade, create_new_cluster, upgrade_copy_of
from upgrade_statistics import refresh_statistics

PREPARED = COPY + "/.prepared"  # what only the running server knows


def prepare_leader(scratch: str) -> None:
    create_new_cluster(scratch)
    check_with_pg_upgrade(scratch)
    for finding in FINDINGS:
        raise Stop("pg-upgrade", "%(database)s %(object)s %(detail)s" % finding)
    sync_copy()
    first_wal = query_values("SELECT pg_walfile_name(min(restart_lsn)) FROM pg_replication_slots WHERE slot_type = 'logical'")[0]
    write_synced(PREPARED, json.dumps([user_relation_files() if ORDER["hard_links"] else [], first_wal if OLD_VERSION >= 17 else ""]).encode())


def upgrade_leader(scratch: str) -> None:
    with open(PREPARED) as file:
        user_files, first_wal = json.load(file)
    os.unlink(PREPARED)
    upgrade_copy_of(LIVE, scratch, user_files, first_wal)


def copy_replica(_: str) -> None:
    wal = create_new_directories()
    os.mkdir(COPY + "/pg_tblspc", 0o700)
    if wal:
        point_link("pg_wal", wal)
    else:
        os.mkdir(COPY + "/pg_wal", 0o700)
    copy_old_data(LIVE, hard_links=ORDER["hard_links"])
    for link, part in links_of(OLD_COPY).items():
        point_link(link, part)


def analyze_leader(_: str) -> None:
    failures = refresh_statistics(LIVE_SOCKET)
    if failures:
        raise Stop("upgrade-statistics", failures)


run_upgrade_program({"prepare": prepare_leader, "upgrade": upgrade_leader, "copy": copy_replica, "analyze": analyze_leader}[ORDER["mode"]])
