"""Finds the position of a recovery target in the WAL archive."""

import os
import re
from typing import Iterator, List, Optional, Tuple

from howdah.process import Stop, output_of, run
from howdah.restore.archive import Archive
from howdah.server.member import program
from howdah.wal import parse_lsn


def wal_records(archive: Archive, timeline: int, segments: List[str], manager: str) -> Iterator[str]:
    """The output of pg_waldump for each segment, newest first. The following segment is read as well, because a record can span both."""
    files: List[str] = []
    try:
        for segment in reversed(segments):
            print("searching WAL segment " + segment)
            file = "%s/%08X%s" % (archive.scratch, timeline, segment[8:])  # pg_waldump does not follow a timeline switch
            files.insert(0, file)
            archive.fetch(segment, file)
            is_adjacent = len(files) > 1 and archive.number(files[1][-24:]) == archive.number(segment) + 1
            dump = run([program("pg_waldump"), "--rmgr=" + manager, *files[:2 if is_adjacent else 1]])
            if len(files) > 1:
                os.unlink(files.pop())
            yield dump.stdout if re.search("WAL record|could not find", dump.stderr) else output_of(dump)  # the end of the WAL is an error, too
    finally:
        for file in filter(os.path.exists, files):
            os.unlink(file)


def record_pattern(kind: str, value: str) -> Tuple[str, str]:
    """The resource manager of the target's WAL record, and a pattern that captures the record's LSN."""
    if kind == "name":
        name = value.encode("utf-8", "surrogateescape").decode("utf-8", "surrogateescape")  # Python 3.6 reads arguments as ASCII
        return "XLOG", r"(?m)^rmgr: [^\n]*? lsn: (\S+), prev \S+ desc: RESTORE_POINT %s$" % re.escape(name)
    xid = int(value) & 0xFFFFFFFF  # WAL does not have the epoch
    return "Transaction", r"tx: +(?:{0}(?=, lsn: \S+ prev \S+ desc: (?:COMMIT|ABORT) )|\d+(?=, lsn: \S+ prev \S+ desc: (?:COMMIT|ABORT)_PREPARED {0}:)), " \
                          r"lsn: (\S+),".format(xid)


def find_target(archive: Archive, timeline: int, kind: str, value: str) -> int:
    """The LSN of the target. Of several restore points with one name, that is the newest. PostgreSQL would take the first after the backup."""
    oldest = [backup for backup in archive.backups if archive.contains(timeline, backup)][-1]
    segments = [name for name in archive.path(timeline) if archive.number(name) >= archive.number(oldest["archive"]["start"])]
    position: Optional[int] = None
    if kind == "lsn":
        position = parse_lsn(value) if parse_lsn(value) // archive.size <= archive.number(segments[-1]) else None
    else:
        manager, pattern = record_pattern(kind, value)
        position = next((parse_lsn(lsn) for text in wal_records(archive, timeline, segments, manager) for lsn in reversed(re.findall(pattern, text))), None)
        gap = archive.first_gap(timeline, oldest)
        if position is None and gap:
            raise Stop("restore-target-gap", gap)
    if position is None:
        raise Stop("restore-no-target", "%s %s" % (segments[0], segments[-1]))
    return position
