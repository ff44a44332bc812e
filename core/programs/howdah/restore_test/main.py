"""Tests that the newest backup of each repository can be restored. Runs in restore_test_CLUSTER@.service.

With the argument "cleanup", it only removes what an interrupted test has left. It exits with code 1 if a test that it ran did not pass.
"""

import os
import sys
import tempfile
import threading
import time
from contextlib import suppress
from typing import IO, Optional

from howdah.process import Stop, run
from howdah.progress import Activity
from howdah.restore.order import RESTORE, select_repository
from howdah.restore_test.checks import TestFailure, has_space_for, newest_backup, phase, restore_and_check, verify_repository
from howdah.restore_test.election import Election
from howdah.restore_test.order import TEST
from howdah.restore_test.record import Run, end_run, lock_state, new_run, note_interruption, save_run, start_run, unfinished_run
from howdah.server.layout import clear_directory, copy_directories, has_live_data, links_of, remove_own_directory
from howdah.server.member import MEMBER
from howdah.server.sandbox import create_as_root

ORDERS = [RESTORE, TEST]
LEADER, NO_SPACE, NO_ACCESS = 1, 2, 4  # summed up to the rank of a member; the lowest runs a scheduled test


def create_own_directory() -> None:
    """The project names its parent, which may be the mount point of a disk and belong to root."""
    directory = os.path.dirname(MEMBER.copy)
    if not os.path.isdir(os.path.dirname(directory)):
        raise TestFailure("directory", os.path.dirname(directory))
    create_as_root(directory)


def remove_test_data() -> None:
    if MEMBER.own_disk and os.path.isdir(os.path.dirname(MEMBER.copy)):
        clear_directory(os.path.dirname(MEMBER.copy))
    for directory in [part + MEMBER.suffix for part in links_of(MEMBER.data).values()] + copy_directories()[::-1]:
        remove_own_directory(directory)


def clean_up() -> None:
    """Requires the lock. Without the data disk, the test's files cannot be found, and the next test removes them."""
    remove_test_data()
    interrupted = unfinished_run()
    if interrupted and has_live_data():
        end_run(interrupted)


def is_replica() -> bool:
    return os.path.exists(MEMBER.data + "/standby.signal")


def give_way(ended: threading.Event, marker: IO[str]) -> None:
    """Exits when the host has more important work, or the test no longer advances. systemd then stops the remaining processes and runs the cleanup."""
    was_replica, activity = is_replica(), Activity(TEST.stall_seconds, root=os.getpid())
    while not ended.wait(1):
        if activity.is_stalled():
            note_interruption(marker, result="failed", reason="stalled", detail=activity.error().split(" ", 3)[3], finished=round(time.time()))
            os._exit(1)
        units = run(["systemctl", "list-units", "--plain", "--no-legend", "--state=running", "howdah-*.service"]).stdout.split()
        reason = units[0] + " is running" if units else "the member was promoted or reinitialized" if was_replica and not is_replica() else ""
        if reason and not ended.is_set():
            note_interruption(marker, detail=reason)
            os._exit(1)


def attempt(result: Run, may_restore: bool, may_verify: bool) -> None:
    with tempfile.TemporaryDirectory(prefix="howdah-restore-test.") as scratch:
        # pgBackRest would otherwise take the member's locks, clear its spool directory and write to its logs.
        os.environ.update(PGBACKREST_LOCK_PATH=scratch, PGBACKREST_SPOOL_PATH=scratch, PGBACKREST_LOG_PATH=scratch)
        backup = newest_backup()
        if MEMBER.own_disk:
            create_own_directory()
        try:
            if may_restore and has_space_for(backup):
                restore_and_check(scratch, result)
                result.update(result="passed", reason="")
                return
        except Stop as stop:
            if stop.args[0] != "restore-space":
                raise
        remove_test_data()
        result.update(backup="", checks=[], omitted=[], recovered_to=0)
        if may_verify:
            verify_repository(backup, result)
        result.update(result="skipped", reason="no-space")


def test(may_restore: bool = True, may_verify: bool = True) -> Optional[Run]:
    """Returns None, and records nothing, if there is neither the space for a restore nor the permission to verify instead."""
    with lock_state(wait=True):
        clean_up()
        result, ended = new_run(), threading.Event()
        with start_run(result) as marker:
            watcher = threading.Thread(target=give_way, args=(ended, marker), daemon=True)
            watcher.start()
            try:
                attempt(result, may_restore, may_verify)
            except TestFailure as failure:
                result.update(result="failed", reason=failure.args[0], detail=failure.args[1])
            except (Exception, SystemExit) as error:  # a test that cannot finish has failed, whatever the cause
                result.update(result="failed", reason="error", detail=" ".join(map(str, error.args)) or repr(error))
            ended.set()
            watcher.join()
        result.update(seconds=round(time.time()) - result["finished"], finished=round(time.time()))
        phase("cleanup")
        remove_test_data()
        is_postponed = result["reason"] == "no-space" and not may_verify
        end_run(None if is_postponed else result)
        return None if is_postponed else result


def own_rank() -> int:
    rank = 0 if is_replica() else LEADER
    try:
        return rank if has_space_for(newest_backup()) else rank + NO_SPACE
    except TestFailure:
        return rank + NO_ACCESS


def shared_test(election: Election) -> bool:
    """Runs the test if this member is chosen. Otherwise it waits, to take over if the chosen member fails, and copies that member's result."""
    rank = own_rank()
    while True:
        finished = election.await_turn(rank)
        if finished:
            print("%s has run this test" % finished["host"])
            with lock_state(wait=True):
                save_run(finished)
            return True
        is_full = bool(rank & NO_SPACE)
        result = test(may_restore=not is_full, may_verify=is_full)
        election.finish(result)
        if result:
            return bool(result["result"] == "passed")
        rank |= NO_SPACE


def main() -> None:
    if not MEMBER.copy.endswith(".restore-test") or not MEMBER.suffix:
        sys.exit("%s is not the directory of a restore test" % MEMBER.copy)
    if sys.argv[-1] == "cleanup":
        with lock_state(wait=False) as is_locked:  # otherwise the other instance is running, and has cleaned up first
            if is_locked:
                clean_up()
        return
    with suppress(OSError), open("/etc/pgbackrest.conf", "rb") as config:
        if b"\npriority=" in config.read():  # pgBackRest would fail to raise the priority of this unit
            os.environ["PGBACKREST_PRIORITY"] = "19"
    election = Election() if TEST.shared_schedule else None
    passed = []
    for repository in TEST.repositories:
        select_repository(repository)
        passed.append(shared_test(election) if election else (test() or {}).get("result") == "passed")
    sys.exit(0 if all(passed) else 1)
