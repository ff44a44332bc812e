"""Notes on the primary's disk since when it has had synchronous standbys, and settings that make commits wait for them.

The new leader cannot tell: ALTER SYSTEM is not replicated, and pg_rewind replaces it.
"""

import os
from typing import Any, Callable

from howdah.member.processes import read, replace_file
from howdah.member.wal_directory import Wal
from howdah.wal import parse_lsn

# A session can still change the setting for itself. With remote_write, a standby confirms WAL that it can lose.
COMMITS_WAIT = """NOT EXISTS (SELECT FROM (
    SELECT current_setting('synchronous_commit')
    UNION SELECT setting FROM pg_file_settings WHERE lower(name) = 'synchronous_commit' AND applied
    UNION SELECT split_part(setting, '=', 2) FROM pg_db_role_setting, unnest(setconfig) AS setting
        WHERE setting ~* '^synchronous_commit='
    UNION SELECT subsynccommit FROM pg_subscription WHERE subenabled
) AS settings(value) WHERE value !~* '^(on|true|yes|1|remote_apply)$')"""
POSITION_IF_COMMITS_WAIT = "SELECT pg_current_wal_flush_lsn()::text WHERE " + COMMITS_WAIT
SESSIONS_IF_COMMITS_WAIT = "SELECT current_setting('max_connections') WHERE " + COMMITS_WAIT


def noted_position(wal: Wal, timeline: int) -> int:
    """0 if there is none for this timeline."""
    head, _, position = read(wal.work + "/commits-wait").rpartition(" ")
    return parse_lsn(position) if head == "%d %d" % (wal.system, timeline) else 0


def note_commit_waits(wal: Wal, has_standbys: bool, query: Callable[[str, str], Any]) -> None:
    position, timeline = has_standbys and query("postgres", POSITION_IF_COMMITS_WAIT), wal.newest_timeline()
    if bool(position) != bool(noted_position(wal, timeline)):
        os.makedirs(wal.work, mode=0o700, exist_ok=True)
        note = "%d %d %s" % (wal.system, timeline, position) if position else ""
        replace_file(wal.work + "/commits-wait", note, durable=True)


def have_all_waited(wal: Wal, timeline: int, fork: int, commits: int, query: Callable[[str, str], Any]) -> bool:
    """Of so many commits after the fork. A session that waits commits nothing else, which limits their number."""
    sessions = int(query("postgres", SESSIONS_IF_COMMITS_WAIT) or 0)
    return 0 < noted_position(wal, timeline) <= fork and commits <= sessions
