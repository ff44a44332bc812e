"""Replays WAL in steps on a standby, whose catalogs can be read between them.

A recovery target can be changed only by a restart, which replays everything since the last restartpoint again. So the server gets no WAL
beyond the step instead: restore_command refuses later segments, and pg_wal has the start of the next one.
"""

import collections
import os
import shlex
import sys
import time
from typing import Optional

from howdah.process import Stop, values_of, write_synced
from howdah.restore.archive import Archive, Backup, fetch_command
from howdah.server.limits import recorded_limits
from howdah.server.member import MEMBER, program, psql
from howdah.server.private import Server
from howdah.server.resources import shared_buffers
from howdah.wal import parse_lsn, timeline_of

MOST_REQUESTS = 100  # for one segment within a step; the server asks again and again at a record that it cannot read
STALLED_SECONDS = 1800  # without a replayed record or a request for WAL


class SteppedReplay:
    def __init__(self, archive: Archive, timeline: int, backup: Backup) -> None:
        """The copy has the files of the backup."""
        self.archive, self.timeline = archive, timeline
        self.is_own = timeline_of(backup["archive"]["start"]) == timeline  # its history file may predate the archive
        self.socket, self.buffers = archive.scratch, shared_buffers(backup["info"]["size"])
        self.server: Optional[Server] = None
        self.segment, self.content, self.replayed = "", b"", 0
        write_synced(MEMBER.copy + "/standby.signal", b"")

    def start(self) -> Server:
        """A standby needs the limits that the primary had."""
        settings = recorded_limits(program("pg_controldata"), MEMBER.copy)
        settings["timescaledb.disable_load"] = "on"  # an update may have removed the library
        gate = 'case %f in *.history) ;; *) echo %f >>{0}/requests; [ "$(echo %f | cut -c 9-)" \\< "$(cat {0}/gate)" ] || exit 1 ;; esac; '
        return Server(self.socket, watched=False, hot_standby="on", archive_command="", restore_command=gate.format(shlex.quote(self.socket)) + fetch_command(),
                      recovery_target_timeline="current" if self.is_own else str(self.timeline), recovery_min_apply_delay="0", primary_conninfo="",
                      primary_slot_name="", wal_retrieve_retry_interval="50ms", wal_keep_size="0", shared_buffers=self.buffers, **settings)

    def supply(self, end: int) -> None:
        segment = self.archive.segment(self.timeline, (end - 1) // self.archive.size)
        if segment != self.segment:
            self.archive.fetch(segment, self.socket + "/segment")
            with open(self.socket + "/segment", "rb") as source:
                self.segment, self.content = segment, source.read()
        with open(MEMBER.copy + "/pg_wal/howdah.partial", "wb") as file:
            file.write(self.content[:(end - 1) % self.archive.size + 1])
            file.truncate(self.archive.size)
        os.rename(file.name, MEMBER.copy + "/pg_wal/" + segment)
        for name, text in (("gate", segment[8:]), ("requests", "")):
            with open(self.socket + "/new", "w") as note:
                note.write(text)
            os.rename(note.name, self.socket + "/" + name)

    def has_replayed(self, record: int) -> bool:
        if not self.server or self.server.logged("insufficient parameter settings"):  # pg_control has the new ones by then
            self.stop()
            self.server = self.start()
        if self.server.process.poll() is not None and not self.server.restarts():
            self.server.watch.end()
            if not self.server.logged("insufficient parameter settings"):
                sys.exit(1)
        if self.server.redirects:
            self.server.redirects.correct_links()
        replayed = values_of(psql(self.socket, "SELECT pg_last_wal_replay_lsn()").stdout)
        self.replayed = parse_lsn(replayed[0]) if replayed and replayed[0] else 0
        return self.replayed > record

    def advance(self, record: int, end: int) -> None:
        """Replays through the record that starts at this LSN. No byte from `end` on is supplied."""
        self.supply(end)
        progress, deadline = (0, 0), time.monotonic() + STALLED_SECONDS
        while not self.has_replayed(record):
            with open(self.socket + "/requests") as file:
                requested = file.read().split()
            for segment, requests in collections.Counter(requested).most_common(1):
                if requests > MOST_REQUESTS and not self.has_replayed(record):
                    raise Stop("extract-drop-unreadable", segment)
            if (self.replayed, len(requested)) != progress:
                progress, deadline = (self.replayed, len(requested)), time.monotonic() + STALLED_SECONDS
            elif time.monotonic() > deadline:
                sys.exit("WAL replay on %s has made no progress for %d s; check the disk and the repository" % (MEMBER.copy, STALLED_SECONDS))
            time.sleep(0.03)

    def stop(self) -> None:
        server, self.server = self.server, None
        if server:
            server.stop()
