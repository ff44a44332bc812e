"""SETTINGS COMMAND...: runs a pgBackRest backup on the leader, reports its progress, and ends it if it stops advancing.

If the project asks for it, a replica reads and compresses the files. The leader does it when no replica can.
"""

import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from contextlib import suppress
from typing import Dict, List, Optional

from howdah.member.backup_result import BackupResult
from howdah.member.processes import Process, log, processes
from howdah.member.settings import Settings, read_settings
from howdah.member.wal_directory import with_status
from howdah.patroni import HEALTHY
from howdah.progress import Activity, Meter, terminate

# pgBackRest's own limits would end a long checkpoint, or the wait for an archiver that is catching up.
PATIENCE = ["--db-timeout=518400", "--archive-timeout=86400", "--log-level-console=detail"]
WAIT_SECONDS = 300  # for the replica's replay, or for progress of the archiver, which retries once a minute
UNITS = {"B": 0, "KB": 10, "MB": 20, "GB": 30, "TB": 40}
COPIED = re.compile(r" DETAIL: .*[( ]([\d.]+)([KMGT]?B), ([\d.]+)%\)")
AWAITED = re.compile(r" INFO: (?:check archive for .*?([0-9A-F]{24})$|wait for replay on the standby)")


class Attempt:
    """One run of pgBackRest."""

    def __init__(self, settings: Settings, command: List[str]) -> None:
        self.settings = settings
        self.awaited: Optional[str] = None  # a WAL segment; "" = the replica's replay
        self.has_copied = self.is_complete = False
        self.error, self.status = "", 0
        self.process = subprocess.Popen(
            command + PATIENCE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace"
        )
        self.activity = Activity(settings.stall_seconds, root=self.process.pid)

    def follow(self) -> None:
        meter, copied = None, 0.0
        for line in self.process.stdout or []:
            self.activity.note_progress()
            file, awaited = COPIED.search(line), AWAITED.search(line.rstrip())
            if file:
                self.has_copied, self.awaited, meter = True, None, meter or Meter("backup")
                copied, percent = copied + float(file.group(1)) * (1 << UNITS[file.group(2)]), float(file.group(3))
                if percent:
                    meter.update(int(copied * 100 / percent), percent)
            elif " DETAIL: " not in line:
                print(line, end="", flush=True)
                if " INFO: " in line:
                    self.awaited = awaited.group(1) or "" if awaited else None
                    meter = meter if self.has_copied else Meter("backup")
                self.is_complete = self.is_complete or " INFO: new backup label" in line
                self.error = line.partition(" ERROR: ")[2].strip() or self.error

    def unarchived(self, segment: str) -> int:
        with suppress(OSError):
            return sum(name <= segment for name in with_status(self.settings.data + "/pg_wal", ".ready"))
        return 0

    def expiry_activity(self) -> int:
        """Some repositories delete one file for each request, which takes neither bandwidth nor processor time."""
        return sum(self.activity.samples[pid].switches for pid in self.activity.own()) if self.is_complete else 0

    def stall(self) -> str:
        """Waits for the end of the process. Returns an error marker if it has stopped advancing instead."""
        state, deadline = None, 0.0
        while True:
            with suppress(subprocess.TimeoutExpired):
                self.process.wait(1)
                return ""
            awaited = self.awaited
            now = (awaited, self.unarchived(awaited) if awaited else 0, self.expiry_activity())
            if now != state:
                state, deadline = now, time.monotonic() + min(WAIT_SECONDS, self.settings.stall_seconds)
                self.activity.note_progress()
            # With nothing left to archive, pgBackRest is listing the segments, which is work like any other.
            if (awaited == "" or now[1]) and time.monotonic() > deadline:
                return "howdah-error backup-wait " + (awaited or "replay")
            if self.activity.is_stalled():
                # pgBackRest does not log the end of its first wait for a segment.
                return "howdah-error backup-wait " + awaited if awaited and now[1] else self.activity.error()

    def run(self) -> int:
        reader = threading.Thread(target=self.follow, daemon=True)
        reader.start()
        marker = self.stall()
        if marker:
            terminate(self.activity.own() or [self.process.pid], lambda: self.process.poll() is None)
        reader.join(10)
        if marker:
            self.error = marker.partition(" ")[2]
            print(marker, flush=True)
        return 1 if marker else self.process.returncode

    def ended(self) -> "Attempt":
        self.status = self.run()
        return self


def end_remote_sessions() -> None:
    """A backup that a former leader ran through this host would keep pgBackRest's lock."""
    for process in processes():
        arguments = process.file("cmdline").split("\0")
        if process.name == Process(process.parent).name == "pgbackrest" and "server" in arguments:
            process.signal(signal.SIGKILL)


def streaming_replicas(settings: Settings) -> List[str]:
    """Commits wait for a synchronous standby, so it comes last."""
    members = settings.patroni().send("GET", "/cluster").json().get("members", [])
    ranked = sorted(
        (member["role"] != "replica", member["lag"], member["name"])
        for member in members
        if member["name"] in settings.backup_replicas and isinstance(member.get("lag"), int)
        if member.get("state") in HEALTHY
    )
    return [name for _, _, name in ranked]


def replica_options(settings: Settings, replica: Dict[str, str]) -> List[str]:
    """They are not in pgbackrest.conf, where archive-push would read them too."""
    socket.create_connection((replica["host"], int(replica["host-port"])), 5).close()
    authority, certificate, key = settings.tls_files
    options = {"host-type": "tls", "host-ca-file": authority, "host-cert-file": certificate, "host-key-file": key}
    options.update(replica, port=str(settings.port))
    return ["--backup-standby"] + ["--pg2-%s=%s" % pair for pair in options.items()]


def last_attempt(settings: Settings, command: List[str]) -> Attempt:
    if not settings.backup_replicas:
        return Attempt(settings, command).ended()
    end_remote_sessions()
    reason = "no replica was streaming"
    for name in streaming_replicas(settings):
        try:
            options = replica_options(settings, settings.backup_replicas[name])
        except OSError as error:
            reason = "%s: %s" % (name, error)
            continue
        log("the files are read on " + name)
        attempt = Attempt(settings, command + options + ["--annotation=howdah-source=" + name]).ended()
        if attempt.status == 0 or attempt.is_complete:
            return attempt
        reason = "%s: %s" % (name, attempt.error)
        if attempt.has_copied:  # another replica might cost as much time again
            break
    log("the files are read on the leader; " + reason)
    annotation = "--annotation=howdah-fallback=" + re.sub(r"[^ -<>-~]", " ", reason)[:200]
    return Attempt(settings, command + [annotation]).ended()


def back_up(settings: Settings, command: List[str]) -> int:
    result = BackupResult(settings, command)
    attempt = last_attempt(settings, command)
    if attempt.status == 0:
        result.succeed()
    else:
        result.store(attempt.error or "pgBackRest exited with code %d" % attempt.status)
    return attempt.status


if __name__ == "__main__":
    if sys.argv[1] == "check":
        read_settings(sys.argv[2])
    else:
        os.chdir("/")
        sys.exit(back_up(read_settings(sys.argv[1]), sys.argv[2:]))
