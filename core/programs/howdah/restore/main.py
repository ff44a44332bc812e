"""Restores a backup into a directory beside the data, replays WAL, and verifies the result. An interrupted run can be repeated.

The restored server has no TCP port and archives nothing until the mode "publish": its new timeline waits in pg_wal. The result is one line,
"howdah-restored JSON" (core/run/restore_report.cpp).
"""

import os
import shlex
import sys
import tempfile

from howdah.restore.archive import Archive, fetch_command, pgbackrest
from howdah.restore.bad_pages import accepted_bad_files
from howdah.restore.clone import clone_from_source
from howdah.restore.live_state import save_live_state, saved_state_file
from howdah.restore.order import RESTORE, select_repository
from howdah.restore.replay import Restore
from howdah.restore.search import find_target
from howdah.server.layout import has_live_data
from howdah.server.member import MEMBER
from howdah.server.private import Server
from howdah.wal import parse_lsn

ORDERS = [RESTORE]


def prepare_in_place(scratch: str) -> None:
    """Runs on the member's own data, before it is given up. A mistyped target must not cost a replica."""
    if not has_live_data():  # the restore is being resumed
        return
    archive = Archive(scratch)
    if RESTORE.target_kind in ("lsn", "xid", "name"):
        archive.read_segment_size()
        position = find_target(archive, RESTORE.timeline, RESTORE.target_kind, RESTORE.target_value)
        usable = [backup for backup in archive.backups
                  if archive.contains(RESTORE.timeline, backup) and parse_lsn(backup.get("lsn", {}).get("stop") or "0/0") <= position]
        if usable and all(backup.get("error") for backup in usable):
            accepted_bad_files(usable[0], is_deployment=False)
    save_live_state()


def publish(scratch: str) -> None:
    """Starts the verified data once with archiving on. It also ends the recovery of a copy that an earlier release left in recovery."""
    push = pgbackrest("--stanza=" + RESTORE.stanza, "--pg1-path=" + MEMBER.copy, "archive-push")
    server = Server(scratch, archive_command=" ".join(map(shlex.quote, push)) + " %p", restore_command=fetch_command(), recovery_target_action="promote")
    try:
        if not server.opens():
            sys.exit(1)
    finally:
        server.stop()
    if os.path.exists(saved_state_file()):
        os.unlink(saved_state_file())


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="howdah-restore.") as scratch:
        if RESTORE.mode == "publish":  # archive-push writes to both repositories
            publish(scratch)
            return
        select_repository(RESTORE.repository)
        if RESTORE.mode == "prepare":
            prepare_in_place(scratch)
        elif RESTORE.clone_config:
            clone_from_source(scratch)
        else:
            restore = Restore(scratch)
            restore.run()
            if restore.report["damaged"] and RESTORE.damaged_file:  # the next backup must not refer to their files
                open(RESTORE.damaged_file, "w").close()
