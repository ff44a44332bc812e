"""Restores a backup into a directory beside the data, replays WAL, and verifies the result. Requires Python 3.6 or later.

It is started as root and continues as postgres; see restore_sandbox.py.

The only argument is the JSON object that core/plan/verified_restore.cpp builds. The restored server has no TCP port and archives nothing until
the mode "publish": its new timeline waits in pg_wal. An interrupted run can be repeated.

The result is one line, "howdah-restored JSON" (core/run/restore_report.cpp) or "howdah-error CODE DETAIL" (core/run/diagnosis/diagnosis_patterns.cpp).
"""

import os
import shlex
import sys
import tempfile

from restore_archive import Archive, fetch_command
from restore_clone import clone_from_source
from restore_common import COPY, ORDER, Stop, pgbackrest
from restore_layout import has_live_data
from restore_replay import Restore
from restore_search import find_target
from restore_server import SAVED_STATE, Server, save_live_state


def prepare_in_place(scratch: str) -> None:
    """Runs on the member's own data, before it is given up. A mistyped target must not cost a replica."""
    if not has_live_data():  # the restore is being resumed
        return
    archive = Archive(scratch)
    if ORDER["target_kind"] in ("lsn", "xid", "name"):
        archive.read_segment_size()
        find_target(archive, ORDER["timeline"], ORDER["target_kind"], ORDER["target_value"])
    save_live_state()


def publish(scratch: str) -> None:
    """Starts the verified data once with archiving on. It also ends the recovery of a copy that an earlier release left in recovery."""
    push = pgbackrest("--stanza=" + ORDER["stanza"], "--pg1-path=" + COPY, "archive-push")
    server = Server(scratch, archive_command=" ".join(map(shlex.quote, push)) + " %p", restore_command=fetch_command(), recovery_target_action="promote")
    try:
        if not server.opens():
            sys.exit(1)
    finally:
        server.stop()
    if os.path.exists(SAVED_STATE):
        os.unlink(SAVED_STATE)


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="howdah-restore.") as scratch:
        try:
            if ORDER["mode"] == "publish":
                publish(scratch)
            elif ORDER["mode"] == "prepare":
                prepare_in_place(scratch)
            elif "clone" in ORDER:
                clone_from_source(scratch)
            else:
                restore = Restore(scratch)
                restore.run()
                if restore.report["damaged"] and ORDER.get("damaged_file"):  # the next backup must not refer to their files
                    open(ORDER["damaged_file"], "w").close()
        except Stop as stop:
            sys.exit("howdah-error %s %s" % stop.args)


main()
