"""The pg_wal of a data directory, and the directory next to it in which the member programs keep files."""

import fcntl
import os
from typing import List

from howdah.wal import (
    DEFAULT_SEGMENT_SIZE,
    SEGMENT,
    is_history,
    is_valid_segment,
    read_system_identifier,
    segment_number,
    timeline_of,
)

WAL_COMMAND = "/usr/local/lib/howdah/pgbackrest-wal"
FICLONE = 0x40049409


def sync(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def is_almost_full(path: str, needed: int) -> bool:
    """Whether less than 5 % of the disk, and less than 1 GiB, would remain free."""
    disk = os.statvfs(path)
    return disk.f_bavail * disk.f_frsize - needed < min(disk.f_blocks * disk.f_frsize // 20, 1 << 30)


def copy(source: str, target: str) -> bool:
    """False if the disk is too full for a segment."""
    with open(source, "rb") as old, open(target + ".new", "wb") as new:
        try:
            fcntl.ioctl(new, FICLONE, old.fileno())
        except OSError:
            size = os.path.getsize(source)
            if size >= 1 << 20 and is_almost_full(new.name, size):
                os.unlink(new.name)
                return False
            for block in iter(lambda: old.read(1 << 20), b""):
                new.write(block)
    sync(new.name)
    os.rename(new.name, target)
    return True


def waiting_in(backlog: str) -> List[str]:
    names = os.listdir(backlog) if os.path.isdir(backlog) else []
    return sorted(name for name in names if not name.endswith((".new", ".diverged")))


def with_status(directory: str, suffix: str) -> List[str]:
    names = (name[: -len(suffix)] for name in os.listdir(directory + "/archive_status") if name.endswith(suffix))
    return sorted(name for name in names if os.path.exists("%s/%s" % (directory, name)))


def work_directory(stanza: str, beside: str) -> str:
    return "%s/wal_transfer_%s" % (os.path.dirname(os.path.realpath(beside)), stanza)


class Wal:
    def __init__(self, stanza: str, data: str) -> None:
        stanza, _, self.peer = stanza.partition(":")
        self.stanza, self.data, self.directory, self.segment_size = stanza, data, data + "/pg_wal", 0
        # A major upgrade changes the system identifier, and starts again with timeline 1.
        self.system = system = read_system_identifier(data)
        self.work, beside_wal = work_directory(stanza, data), work_directory(stanza, self.directory)
        # A backlog from before pg_wal moved to its own disk is finished first.
        has_own_disk = os.path.islink(self.directory) and os.access(os.path.dirname(beside_wal), os.W_OK)
        if has_own_disk and not waiting_in("%s/backlog-%d" % (self.work, system)):
            self.work = beside_wal
        self.backlog, self.histories = "%s/backlog-%d" % (self.work, system), "%s/history-%d" % (self.work, system)

    def pgbackrest(self, *arguments: str) -> List[str]:
        return ["pgbackrest", "--stanza=" + (self.peer or self.stanza), *arguments]

    def file(self, name: str) -> str:
        return "%s/%s" % (self.directory, name)

    def status(self, name: str) -> str:
        return self.file("archive_status/" + name)

    def with_status(self, suffix: str) -> List[str]:
        return with_status(self.directory, suffix)

    def has_valid_content(self, name: str) -> bool:
        """An empty history file only reserves its number."""
        path = self.file(name)
        return os.path.getsize(path) > 0 if is_history(name) else is_valid_segment(path, self.system)

    def newest_timeline(self) -> int:
        return max(map(timeline_of, filter(is_history, os.listdir(self.directory))), default=1)

    def end_of(self, segment: str) -> int:
        if not self.segment_size:
            sizes = [entry.stat().st_size for entry in os.scandir(self.directory) if SEGMENT.match(entry.name)]
            self.segment_size = max(sizes, default=0) or DEFAULT_SEGMENT_SIZE
        return (segment_number(segment, self.segment_size) + 1) * self.segment_size
