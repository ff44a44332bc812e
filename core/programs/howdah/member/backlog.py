"""Keeps unarchived WAL across a change of leader.

Only a primary archives. A standby recycles its WAL whether or not it was archived, and pg_rewind deletes it. So a
former leader puts its unarchived files into a backlog outside the data directory.
"""

import fcntl
import os
import shutil
import struct
import subprocess
import time
from typing import Dict, Optional

from howdah.member.processes import log, read
from howdah.member.wal_directory import WAL_COMMAND, Wal, copy, is_almost_full, sync, waiting_in
from howdah.wal import (
    SEGMENT,
    history_name,
    is_valid_segment,
    parse_history,
    read_redo_lsn,
    read_restart_lsn,
    segment_number,
    timeline_of,
)

Ends = Dict[int, int]  # the LSN at which the cluster's history leaves each of its timelines
NO_END = 1 << 64
REWIND_WAIT_SECONDS = 600  # without progress of the backlog


def ends_in(history: str) -> Ends:
    return {fork.timeline: fork.lsn for fork in parse_history(read(history))}


def is_in_history(path: str, system: int, ends: Ends) -> Optional[bool]:
    """Whether a kept file may be archived and replayed. None if `ends` lacks its timeline."""
    directory, name = os.path.split(path)
    timeline = timeline_of(name)
    if timeline not in ends:
        return None
    # A restore can reuse the number of a timeline that was never archived.
    if not ends_in("%s/%s" % (directory, history_name(timeline))).items() <= ends.items():
        return False
    if not SEGMENT.match(name):
        return True
    size = os.path.getsize(path)
    return is_valid_segment(path, system) and (segment_number(name, size) + 1) * size <= ends[timeline]


def oldest_needed(data: str) -> int:
    """The LSN before which neither recovery, pg_rewind nor a replication slot reads WAL; 0 if it is unknown."""
    try:
        postgres = read(data + "/postmaster.opts").partition(' "')[0]
        megabytes = int(subprocess.check_output([postgres, "-C", "max_wal_size", "-D", data], timeout=10))
        slots = [read_restart_lsn(data, slot) for slot in os.listdir(data + "/pg_replslot")]
    except (OSError, ValueError, struct.error, subprocess.SubprocessError):
        return 0
    return min([read_redo_lsn(data) - (2 * megabytes << 20)] + [restart for restart in slots if restart])


def let_rewind_restore(wal: Wal) -> None:
    """Patroni gives pg_rewind the restore_command of postgresql.conf, where a former primary has none. It writes the
    file again before the next start.
    """
    path = wal.data + "/postgresql.conf"
    if "\nrestore_command" not in read(path):
        with open(path, "a", encoding="utf-8") as file:
            file.write("\nrestore_command = '%s %s archive-get %%f \"%%p\"'\n" % (WAL_COMMAND, wal.stanza))


def keep_unarchived(wal: Wal) -> None:
    """For a server that is not a primary. Old segments are moved, which takes neither time nor space; the others are
    copied.

    Without space for a copy, the archive comes before a slot, which then reports a missing file.
    """
    # With a label, pg_control is not this server's yet.
    if not wal.with_status(".ready") or os.path.exists(wal.data + "/backup_label"):
        return
    os.makedirs(wal.backlog, exist_ok=True)
    sync(wal.work)
    with open(wal.work + "/keep.lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        can_move = os.stat(wal.backlog).st_dev == os.stat(wal.directory).st_dev
        needed, redo = (oldest_needed(wal.data), read_redo_lsn(wal.data)) if can_move else (0, 0)
        if is_almost_full(wal.directory, 0):  # also with reflinks, so that pg_rewind calls restore_kept()
            needed = redo
        names, kept, moved = wal.with_status(".ready"), [], []
        for name in names:
            end = wal.end_of(name) if SEGMENT.match(name) else NO_END
            if end > needed and copy(wal.file(name), "%s/%s" % (wal.backlog, name)):
                kept.append(name)
            elif end <= redo:
                os.rename(wal.file(name), "%s/%s" % (wal.backlog, name))
                moved.append(name)
        sync(wal.backlog)
        for name in moved:
            os.unlink(wal.status(name + ".ready"))
        for name in kept:
            os.rename(wal.status(name + ".ready"), wal.status(name + ".done"))
    if moved:
        let_rewind_restore(wal)
    if kept or moved:
        log("%d of %d unarchived WAL files are kept in %s" % (len(kept + moved), len(names), wal.backlog))


def may_free_space(wal: Wal) -> bool:
    """The disk is almost full, and the backlog has changed recently, so waiting can still help."""
    if not waiting_in(wal.backlog) or not is_almost_full(wal.directory, 0):
        return False
    return abs(time.time() - os.path.getmtime(wal.backlog)) < REWIND_WAIT_SECONDS


def restore_kept(wal: Wal, name: str, target: str, is_rewind: bool) -> bool:
    """Only pg_rewind may read WAL from past the fork."""
    path = "%s/%s" % (wal.backlog, name)
    # pg_rewind has changed nothing yet, but cannot be repeated if it fills the disk. The repository will free the space.
    if is_rewind and may_free_space(wal):
        log("pg_rewind waits for free space in %s, or until %s is archived" % (wal.directory, wal.backlog))
        while may_free_space(wal):
            time.sleep(1)
    try:
        if is_rewind:
            shutil.copyfile(path if os.path.exists(path) else path + ".diverged", target)
        elif is_in_history(path, wal.system, ends_in(wal.file(history_name(wal.newest_timeline())))):
            shutil.copyfile(path, target)
        else:
            return False
    except FileNotFoundError:
        return False
    return True
