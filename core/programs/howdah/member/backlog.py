"""Keeps unarchived WAL across a change of leader.

Only a primary archives. A standby recycles its WAL whether or not it was archived, and pg_rewind deletes it. So a
former leader puts its unarchived files into a backlog outside the data directory, and a new leader archives what it has
received but the repository lacks.
"""

import fcntl
import os
import re
import struct
import subprocess
from contextlib import suppress
from typing import List, Set

from howdah.member.processes import log, read
from howdah.wal import (
    DEFAULT_SEGMENT_SIZE,
    SEGMENT,
    TIMELINE_DIGITS,
    SegmentHeader,
    is_history,
    parse_history,
    read_redo_lsn,
    read_restart_lsn,
    read_segment_header,
    read_system_identifier,
    segment_number,
    timeline_of,
)

# In a listing of the repository, without temporary files.
ARCHIVED = re.compile(r"(?m)^(\w{8}\.history$|\w{24}(?=-\w{40}(?:\.\w+)?$))")
DIFFERENT_COPY = 45  # pgBackRest's exit code if the archive has the file with other contents
REQUEUED = "requeued"  # the content of a .ready file that PostgreSQL did not create
FICLONE = 0x40049409


def sync(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def copy(source: str, target: str) -> bool:
    """False if the copy would leave less than 5 % of the disk, and less than 1 GiB, free."""
    with open(source, "rb") as old, open(target + ".new", "wb") as new:
        try:
            fcntl.ioctl(new, FICLONE, old.fileno())
        except OSError:
            disk, size = os.statvfs(new.fileno()), os.path.getsize(source)
            if size >= 1 << 20 and disk.f_bavail * disk.f_frsize - size < min(
                disk.f_blocks * disk.f_frsize // 20, 1 << 30
            ):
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


class Wal:
    """The WAL of one data directory."""

    def __init__(self, stanza: str, data: str) -> None:
        stanza, _, self.peer = stanza.partition(":")
        self.stanza, self.data, self.directory, self.segment_size = stanza, data, data + "/pg_wal", 0
        # A major upgrade changes the system identifier, and starts again with timeline 1.
        self.system = system = read_system_identifier(data)
        self.work, beside_wal = (
            "%s/wal_transfer_%s" % (os.path.dirname(os.path.realpath(path)), stanza) for path in (data, self.directory)
        )
        # A backlog from before pg_wal moved to its own disk is finished first.
        has_own_disk = os.path.islink(self.directory) and os.access(os.path.dirname(beside_wal), os.W_OK)
        if has_own_disk and not waiting_in("%s/backlog-%d" % (self.work, system)):
            self.work = beside_wal
        self.backlog, self.histories = "%s/backlog-%d" % (self.work, system), "%s/history-%d" % (self.work, system)

    def pgbackrest(self, *arguments: str) -> List[str]:
        return ["pgbackrest", "--stanza=" + self.stanza, *arguments]

    def status(self, name: str) -> str:
        return "%s/archive_status/%s" % (self.directory, name)

    def with_status(self, suffix: str) -> List[str]:
        names = (name[: -len(suffix)] for name in os.listdir(self.status("")) if name.endswith(suffix))
        return sorted(name for name in names if os.path.exists("%s/%s" % (self.directory, name)))

    def without_status(self) -> List[str]:
        """PostgreSQL does not sync its status files, and Patroni deletes them before crash recovery."""
        known = {os.path.splitext(name)[0] for name in os.listdir(self.status(""))}
        return sorted(set(os.listdir(self.directory)) - known)

    def has_valid_content(self, name: str) -> bool:
        """A recycled segment still has the page address of its former name. An empty history file only reserves its
        number.
        """
        path = "%s/%s" % (self.directory, name)
        if is_history(name):
            return os.path.getsize(path) > 0
        return read_segment_header(path) == SegmentHeader(self.end_of(name) - self.segment_size, self.system)

    def end_of(self, segment: str) -> int:
        if not self.segment_size:
            sizes = [entry.stat().st_size for entry in os.scandir(self.directory) if SEGMENT.match(entry.name)]
            self.segment_size = max(sizes, default=0) or DEFAULT_SEGMENT_SIZE
        return (segment_number(segment, self.segment_size) + 1) * self.segment_size

    def redo(self) -> int:
        return read_redo_lsn(self.data)

    def oldest_needed(self) -> int:
        """The LSN before which neither recovery, pg_rewind nor a replication slot reads WAL; 0 if it is unknown."""
        try:
            postgres = read(self.data + "/postmaster.opts").partition(' "')[0]
            megabytes = int(subprocess.check_output([postgres, "-C", "max_wal_size", "-D", self.data], timeout=10))
            slots = [read_restart_lsn(self.data, slot) for slot in os.listdir(self.data + "/pg_replslot")]
        except (OSError, ValueError, struct.error, subprocess.SubprocessError):
            return 0
        return min([self.redo() - (2 * megabytes << 20)] + [restart for restart in slots if restart])


def keep_unarchived(wal: Wal) -> None:
    """For a server that is not a primary. Old segments are moved, which takes neither time nor space; the others are
    copied.

    Without space for a copy, the archive comes before slots and pg_rewind, which report a missing file. Only recovery
    keeps its WAL.
    """
    names = wal.with_status(".ready")
    if not names or os.path.exists(wal.data + "/backup_label"):  # with a label, pg_control is not this server's yet
        return
    os.makedirs(wal.backlog, exist_ok=True)
    sync(wal.work)
    can_move = os.stat(wal.backlog).st_dev == os.stat(wal.directory).st_dev
    needed, redo = (wal.oldest_needed(), wal.redo()) if can_move else (0, 0)
    kept, moved = [], []
    for name in names:
        source, target = "%s/%s" % (wal.directory, name), "%s/%s" % (wal.backlog, name)
        end = wal.end_of(name) if SEGMENT.match(name) else float("inf")
        if end > needed and copy(source, target):
            kept.append(name)
        elif end <= redo:
            os.rename(source, target)
            moved.append(name)
    sync(wal.backlog)
    for name in moved:
        os.unlink(wal.status(name + ".ready"))
    for name in kept:
        os.rename(wal.status(name + ".ready"), wal.status(name + ".done"))
    log("%d of %d unarchived WAL files are kept in %s" % (len(kept + moved), len(names), wal.backlog))


def archive_backlog(wal: Wal) -> None:
    """For a server that streams or is the primary, so that its history files are the cluster's. Stops at the first
    failure.
    """
    names = waiting_in(wal.backlog)
    # A restore can reuse the number of a timeline that was never archived. The abandoned one would then block the
    # archive.
    reused = {
        name[:TIMELINE_DIGITS]
        for name in names
        if is_history(name) and read("%s/%s" % (wal.directory, name)) not in ("", read("%s/%s" % (wal.backlog, name)))
    }
    for name in reversed(names):
        if name[:TIMELINE_DIGITS] in reused:
            os.rename("%s/%s" % (wal.backlog, name), "%s/%s.diverged" % (wal.backlog, name))
    for name in waiting_in(wal.backlog):
        path = "%s/%s" % (wal.backlog, name)
        status = subprocess.call(wal.pgbackrest("--no-archive-async", "--io-timeout=15", "archive-push", path))
        if status == DIFFERENT_COPY:
            os.rename(path, path + ".diverged")
        elif status == 0:
            os.unlink(path)
        else:
            return


def query(wal: Wal, *arguments: str) -> str:
    process = subprocess.Popen(wal.pgbackrest("--log-level-console=off", *arguments), stdout=subprocess.PIPE)
    try:
        return process.communicate(timeout=5)[0].decode()
    finally:
        process.kill()  # without waiting: it may hang on a network file system


def archived_among(wal: Wal, names: List[str]) -> Set[str]:
    """The files that every repository has or has expired; none if that is unknown. A leader that failed may have left
    gaps.
    """
    import json  # only after a promotion; this module is loaded for every WAL file

    found = set(names)
    try:
        stanza = json.loads(query(wal, "--output=json", "info"))[0]
        newest = {archive["database"]["repo-key"]: archive for archive in stanza["archive"]}
        for key in (repository["key"] for repository in stanza["repo"]):
            expected = {name for name in found if name >= (newest[key]["min"] or "")}
            listing = "".join(
                query(wal, "--repo=%d" % key, "repo-ls", "archive/%s/%s%s" % (wal.stanza, newest[key]["id"], directory))
                for directory in {"/" + name[:16] if SEGMENT.match(name) else "" for name in expected}
            )
            found -= expected.difference(ARCHIVED.findall(listing))
    except (ValueError, LookupError, subprocess.TimeoutExpired):
        return set()
    return found


def requeue_received(wal: Wal, history: str) -> None:
    """Once after a promotion, before the new timeline's history file is archived."""
    if read(wal.status(history + ".ready")):
        return
    forks = {fork.timeline: fork.lsn for fork in parse_history(read("%s/%s" % (wal.directory, history)))}

    def is_complete(name: str) -> bool:
        return wal.end_of(name) <= forks.get(timeline_of(name), 0) if SEGMENT.match(name) else is_history(name)

    names = []
    # All are marked first, because the next checkpoint would recycle them.
    for name in filter(is_complete, wal.with_status(".done")):
        with suppress(FileNotFoundError):
            with open(wal.status(name + ".done"), "r+") as file:
                file.write(REQUEUED)
            os.rename(file.name, wal.status(name + ".ready"))
            names.append(name)
    for name in filter(is_complete, wal.without_status()):
        with suppress(FileNotFoundError, struct.error):
            if wal.has_valid_content(name):
                with open(wal.status(name + ".ready"), "w") as file:
                    file.write(REQUEUED)
                names.append(name)
    with open(wal.status(history + ".ready"), "r+") as file:
        file.write("promoted")
    for name in archived_among(wal, names) if names else []:
        os.rename(wal.status(name + ".ready"), wal.status(name + ".done"))
