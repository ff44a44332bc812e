"""SETTINGS-FILE: copies the last WAL of a primary that has stopped, because pg_rewind or a reinitialization may remove it.

It runs before Patroni starts, and in the member check. It is a best effort, and cannot know yet whether another member
will be promoted. The copy is never archived or replayed: losses.py only reads it.
"""

import errno
import fcntl
import json
import os
import shutil
import struct
import sys
import time
from contextlib import suppress
from typing import List, NamedTuple, Optional

from howdah.member.probes import postmaster_pid
from howdah.member.processes import SERVER_NAMES, Process, processes, read, replace_file
from howdah.member.settings import Settings, read_settings
from howdah.member.wal_directory import Wal, copy
from howdah.wal import SEGMENT, read_checkpoint_timeline, read_restart_lsn, timeline_of

MAX_BYTES = 256 << 20
MAX_SECONDS = 7


class FinalWal(NamedTuple):
    """Describes the segments next to it."""

    run: float  # when the server had been started
    failure: str  # why there is no copy: space or rewound


def directory_of(wal: Wal, timeline: int) -> str:
    return "%s/final-%d-%d" % (wal.work, wal.system, timeline)


def read_final_wal(directory: str) -> Optional[FinalWal]:
    text = read(directory + "/copy.json")
    return FinalWal(**json.loads(text)) if text else None


def is_space_short(path: str, needed: int) -> bool:
    """Also for a copy with reflinks, which takes its space when the original changes."""
    disk = os.statvfs(path)
    return disk.f_bavail * disk.f_frsize - needed < max(disk.f_blocks * disk.f_frsize // 10, MAX_BYTES)


def segments_to_copy(wal: Wal, timeline: int) -> List[str]:
    """Newest first. No replica can have been promoted before the position of its slot."""
    slots = [read_restart_lsn(wal.data, slot) for slot in os.listdir(wal.data + "/pg_replslot")]
    oldest = min([lsn for lsn in slots if lsn] or [0])
    names = sorted(name for name in os.listdir(wal.directory) if SEGMENT.match(name) and timeline_of(name) == timeline)
    written = [name for name in reversed(names) if wal.has_valid_content(name)]
    needed = [name for index, name in enumerate(written) if index == 0 or wal.end_of(name) >= oldest]
    return needed[: max(1, MAX_BYTES // max(1, wal.segment_size))]


def is_rewound(wal: Wal, timeline: int) -> bool:
    """A pg_rewind that has started is either still running, or has left its traces."""
    if any(process.name == "pg_rewind" and wal.data in process.file("cmdline") for process in processes()):
        return True
    return os.path.exists(wal.data + "/backup_label") or read_checkpoint_timeline(wal.data) > timeline


def copy_final_wal(wal: Wal, timeline: int, run: float, lacked_space: bool = False) -> None:
    directory, deadline = directory_of(wal, timeline), time.monotonic() + MAX_SECONDS
    os.makedirs(wal.work, mode=0o700, exist_ok=True)
    with open(wal.work + "/final.lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if read_final_wal(directory) == FinalWal(run, ""):
            return
        shutil.rmtree(directory, ignore_errors=True)
        os.mkdir(directory, 0o700)
        names = segments_to_copy(wal, timeline)
        failure = "space" if is_space_short(directory, len(names) * wal.segment_size) else ""
        for name in [] if failure else names:
            if time.monotonic() > deadline or not copy("%s/%s" % (wal.directory, name), "%s/%s" % (directory, name)):
                break
        if not failure and is_rewound(wal, timeline):
            failure = "space" if lacked_space else "rewound"
        replace_file(directory + "/copy.json", json.dumps(FinalWal(run, failure)._asdict()))


def has_orphans(data: str) -> bool:
    """A backend whose postmaster was killed can still commit."""
    return any(
        process.name in SERVER_NAMES
        and process.directory() == os.path.realpath(data)
        and process.file("cmdline").startswith("postgres: ")
        and Process(process.parent).name not in SERVER_NAMES
        for process in processes()
    )


def run_of(data: str) -> float:
    return os.path.getmtime(data + "/postmaster.opts")


def copy_if_stopped_primary(settings: Settings) -> None:
    is_recovering = any(os.path.exists("%s/%s" % (settings.data, name)) for name in ("standby.signal", "backup_label"))
    is_running = Process(postmaster_pid(settings)).name in SERVER_NAMES or has_orphans(settings.data)
    if not is_recovering and not is_running:
        wal = Wal(settings.cluster, settings.data)
        copy_final_wal(wal, wal.newest_timeline(), run_of(settings.data))


class PrimaryWatch:
    """For a primary that Patroni demotes. It may be running as a standby by the time of the copy."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.server, self.timeline, self.run = Process(0), 0, 0.0
        self.lacks_space = False

    def follow(self, is_primary: bool) -> None:
        if self.timeline and Process(self.server.pid).identity != self.server.identity:
            if has_orphans(self.settings.data):
                return
            timeline, self.timeline = self.timeline, 0
            lacked_space, self.lacks_space = self.lacks_space, False
            try:
                copy_final_wal(Wal(self.settings.cluster, self.settings.data), timeline, self.run, lacked_space)
            except OSError as error:
                if error.errno == errno.ENOSPC:  # even for the note that says so; try again
                    self.timeline, self.lacks_space = timeline, True
                raise
        elif is_primary and not self.timeline and not os.path.exists(self.settings.data + "/standby.signal"):
            server, wal = Process(postmaster_pid(self.settings)), Wal(self.settings.cluster, self.settings.data)
            if server.is_alive():
                self.server, self.timeline, self.run = server, wal.newest_timeline(), run_of(self.settings.data)


if __name__ == "__main__":
    with suppress(FileNotFoundError, struct.error):  # a member without data
        copy_if_stopped_primary(read_settings(sys.argv[1]))
