"""Builds a member's new data directory next to its own, and refreshes the statistics afterwards.

Modes:  prepare  on the running leader: initdb, and everything else that needs no downtime
        upgrade  on the stopped leader: pg_upgrade
        copy     on a stopped replica: the files that rsync links the new version's to
        analyze  on the upgraded leader
"""

import json
import os

from howdah.process import Stop, write_synced
from howdah.server.layout import links_of, point_link
from howdah.server.member import MEMBER
from howdah.upgrade.common import FINDINGS, query_values, run_in_scratch
from howdah.upgrade.copy import copy_old_data, create_new_directories, old_copy, sync_copy, user_relation_files
from howdah.upgrade.order import UPGRADE
from howdah.upgrade.run import check_with_pg_upgrade, create_new_cluster, upgrade_copy_of
from howdah.upgrade.statistics import refresh_statistics

ORDERS = [UPGRADE]


def prepared_file() -> str:
    """It has what only the running server knows."""
    return MEMBER.copy + "/.prepared"


def prepare_leader(scratch: str) -> None:
    create_new_cluster(scratch)
    check_with_pg_upgrade(scratch)
    for finding in FINDINGS:
        raise Stop("pg-upgrade", "%(database)s %(object)s %(detail)s" % finding)
    sync_copy()
    first_wal = query_values("SELECT pg_walfile_name(min(restart_lsn)) FROM pg_replication_slots WHERE slot_type = 'logical'")[0]
    write_synced(prepared_file(), json.dumps([user_relation_files() if UPGRADE.hard_links else [], first_wal if UPGRADE.old_version >= 17 else ""]).encode())


def upgrade_leader(scratch: str) -> None:
    with open(prepared_file()) as file:
        user_files, first_wal = json.load(file)
    os.unlink(prepared_file())
    upgrade_copy_of(MEMBER.data, scratch, user_files, first_wal)


def copy_replica(_: str) -> None:
    wal = create_new_directories()
    os.mkdir(MEMBER.copy + "/pg_tblspc", 0o700)
    if wal:
        point_link("pg_wal", wal)
    else:
        os.mkdir(MEMBER.copy + "/pg_wal", 0o700)
    copy_old_data(MEMBER.data, hard_links=UPGRADE.hard_links)
    for link, part in links_of(old_copy()).items():
        point_link(link, part)


def analyze_leader(_: str) -> None:
    failures = refresh_statistics(MEMBER.live_socket)
    if failures:
        raise Stop("upgrade-statistics", failures)


def main() -> None:
    run_in_scratch({"prepare": prepare_leader, "upgrade": upgrade_leader, "copy": copy_replica, "analyze": analyze_leader}[UPGRADE.mode])
