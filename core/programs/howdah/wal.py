"""The names and the binary formats of WAL files, the control file and replication slots."""

import os
import re
import struct
from typing import List, NamedTuple

SEGMENT = re.compile(r"[0-9A-F]{24}$")
TIMELINE_DIGITS = 8  # at the start of the name of a segment or a history file
DEFAULT_SEGMENT_SIZE = 16 << 20
DIFFERENT_COPY = 45  # pgBackRest's exit code if the archive has the file with other contents

# Of 64-bit fields. They are the same in every supported version of PostgreSQL.
CONTROL_SYSTEM_OFFSET = 0  # ControlFileData.system_identifier
CONTROL_REDO_OFFSET = 40  # ControlFileData.checkPointCopy.redo
CONTROL_TIMELINE_OFFSET = 48  # ControlFileData.checkPointCopy.ThisTimeLineID, which has 32 bits
PAGE_ADDRESS_OFFSET = 8  # XLogPageHeaderData.xlp_pageaddr
PAGE_SYSTEM_OFFSET = 24  # XLogLongPageHeaderData.xlp_sysid
PAGE_SEGMENT_SIZE_OFFSET = 32  # XLogLongPageHeaderData.xlp_seg_size, which has 32 bits
SLOT_RESTART_OFFSET = 96  # ReplicationSlotOnDisk.slotdata.restart_lsn


class Fork(NamedTuple):
    """A line of a history file: where an ancestor of its timeline ends."""

    timeline: int
    lsn: int
    reason: str


def parse_lsn(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def parse_history(text: str) -> List[Fork]:
    rows = re.findall(r"(?m)^(\d+)\t(\w+/\w+)\t?(.*)$", text)
    return [Fork(int(timeline), parse_lsn(lsn), reason) for timeline, lsn, reason in rows]


def history_name(timeline: int) -> str:
    return "%08X.history" % timeline


def is_history(name: str) -> bool:
    return name.endswith(".history")


def timeline_of(name: str) -> int:
    return int(name[:TIMELINE_DIGITS], 16)


def segment_number(segment: str, size: int) -> int:
    return (int(segment[8:16], 16) << 32) // size + int(segment[16:24], 16)


def segment_name(timeline: int, number: int, size: int) -> str:
    return "%08X%08X%08X" % (timeline, *divmod(number, (1 << 32) // size))


def has_same_position(segment: str, other: str) -> bool:
    """On any timeline. The names may have a suffix."""
    return segment[8:24] == other[8:24]


def read_number(path: str, offset: int, form: str = "=Q") -> int:
    """Raises struct.error if the file is too short."""
    with open(path, "rb") as file:
        return int(struct.unpack_from(form, file.read(offset + 8), offset)[0])


def read_system_identifier(data: str) -> int:
    return read_number(data + "/global/pg_control", CONTROL_SYSTEM_OFFSET)


def read_redo_lsn(data: str) -> int:
    return read_number(data + "/global/pg_control", CONTROL_REDO_OFFSET)


def read_checkpoint_timeline(data: str) -> int:
    return read_number(data + "/global/pg_control", CONTROL_TIMELINE_OFFSET, "=I")


def read_restart_lsn(data: str, slot: str) -> int:
    """0 if the slot retains no WAL."""
    return read_number("%s/pg_replslot/%s/state" % (data, slot), SLOT_RESTART_OFFSET)


def is_valid_segment(path: str, system: int) -> bool:
    """A recycled segment still has the page address of its former name."""
    size = os.path.getsize(path)
    return (
        size >= 1 << 20
        and read_number(path, PAGE_SEGMENT_SIZE_OFFSET, "=I") == size
        and read_number(path, PAGE_SYSTEM_OFFSET) == system
        and read_number(path, PAGE_ADDRESS_OFFSET) == segment_number(os.path.basename(path), size) * size
    )


def prefetch_option(spool: str) -> str:
    """Limits the queue of an asynchronous archive-get by the free space. pgBackRest always allows two segments."""
    disk = os.statvfs(spool if os.path.exists(spool) else "/")
    return "--archive-get-queue-max=%dMB" % max(1, min(1024, disk.f_bavail * disk.f_frsize // 8 >> 20))
