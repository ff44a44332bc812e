"""When restore_command waits for a repository that does not respond: while the cluster has no leader, and only for WAL
that the member needs for an automatic failover. The member check and restore_command share these files:

    lost-leader  the LSN that the member needs; 0 while another member is the leader
    awaited      written for as long as restore_command waits
    given-up     a copy of lost-leader, which Howdah's failover makes when the user has accepted the loss
"""

import os
from contextlib import suppress

from howdah.member.processes import age, read, replace_file, server_is, state_directory
from howdah.member.wal_directory import Wal
from howdah.wal import SEGMENT

AWAITED_SECONDS = 20  # a standby pauses between its requests


def needed_position(stanza: str) -> int:
    return int(read(state_directory(stanza) + "/lost-leader") or 0)


def set_needed_position(stanza: str, position: int) -> None:
    replace_file(state_directory(stanza) + "/lost-leader", str(position))


def is_only_in_archive(wal: Wal, name: str, position: int) -> bool:
    """A promotion without such a segment would lose its commits. The same segment of an earlier timeline ends at the
    fork, and is no substitute.
    """
    return bool(
        SEGMENT.match(name)
        and wal.end_of(name) <= position
        and not any(os.path.exists(wal.status(name + suffix)) for suffix in (".done", ".ready"))
    )


def must_await(wal: Wal, name: str) -> bool:
    """Patroni does not promote a server that is still starting, and a standby requests the segment again later."""
    directory, position = state_directory(wal.stanza), needed_position(wal.stanza)
    if not is_only_in_archive(wal, name, position):
        return False
    if server_is("starting", wal.data) or read(directory + "/given-up") == str(position):
        return False
    with suppress(OSError):
        replace_file(directory + "/awaited", name)
    return True


def awaits_archive(stanza: str) -> bool:
    return needed_position(stanza) > 0 and age(state_directory(stanza) + "/awaited") < AWAITED_SECONDS
