"""Fills a copy with reflinks to the member's files, so that pgBackRest fetches only what differs from the backup.

The server is running, so the files are not consistent. That is safe only because "restore --delta" compares checksums; with --force it would
compare timestamps.
"""

import fcntl
import os
from typing import Dict

from howdah.server.layout import links_of
from howdah.server.member import MEMBER

FICLONE = 0x40049409
# Without pg_control, no server starts on the seed. The others are never in a backup.
NOT_SEEDED = {"pg_control", "postmaster.pid", "pg_wal", "pgsql_tmp", "pg_replslot", "pg_dynshmem", "pg_stat_tmp", "log"}


def reflink_file(source: str, destination: str) -> bool:
    """False if the filesystem cannot do it."""
    try:
        with open(source, "rb") as original, open(os.open(destination, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as clone:
            try:
                fcntl.ioctl(clone, FICLONE, original.fileno())
            except OSError:
                os.unlink(destination)
                return False
    except (FileNotFoundError, FileExistsError, PermissionError):  # dropped meanwhile, left by an earlier attempt, or not the server's
        pass
    return True


def reflink_tree(source: str, destination: str) -> None:
    """Links are left out, because they lead back to the original."""
    for folder, folders, files in os.walk(source):
        folders[:] = [name for name in folders if name not in NOT_SEEDED]
        there = destination + folder[len(source):]
        os.makedirs(there, 0o700, exist_ok=True)
        for name in set(files) - NOT_SEEDED:
            path = folder + "/" + name
            if os.path.isfile(path) and not os.path.islink(path) and not reflink_file(path, there + "/" + name):
                return


def seed_copy(parts: Dict[str, str]) -> None:
    reflink_tree(MEMBER.data, MEMBER.copy)
    for link, original in links_of(MEMBER.data).items():
        if link in parts and link != "pg_wal":
            reflink_tree(original, parts[link])
