"""Keeps one repository current while the other one is down.

PostgreSQL archives in order, and pgBackRest stops at the first file that a repository rejects. So during an outage the
member check runs one archiver for each repository, and archive_command only waits until both have a file.
"""

import fcntl
import glob
import os
import re
import shutil
import signal
import subprocess
import threading
import time
from contextlib import suppress
from typing import IO, Callable, List, Optional, Set

from howdah.member.processes import log, processes, read, replace_file
from howdah.member.requeue import REQUEUED
from howdah.member.single_repository import NUMBERS, SingleRepository
from howdah.member.single_repository import read_config, separate_directory, silent_repositories
from howdah.member.wal_directory import Wal
from howdah.rest import Json
from howdah.wal import DIFFERENT_COPY, SEGMENT, is_history

STUCK_SECONDS = 8  # for which the oldest file has waited
RETRY_SECONDS = 5
SHORT_QUEUE = 2


def end_archivers(stanza: str, matches: Callable[[str], bool]) -> None:
    for process in processes():
        command = process.file("cmdline") if process.name == "pgbackrest" else ""
        if "archive-push" in command and "--stanza=%s\0" % stanza in command and matches(command):
            process.signal(signal.SIGKILL)


def rejecting_repositories(stanza: str, config: str) -> Set[int]:
    """A repository that is full or read-only can still be listed."""
    spool = (re.findall(r"(?m)^spool-path=(.*)", config) or ["/var/spool/pgbackrest"])[0]
    errors = "".join(map(read, glob.glob("%s/archive/%s/out/*.error" % (spool, stanza))))
    return {int(number) for number in re.findall(r"\brepo([12]): \[", errors)}


def waiting_files(wal: Wal) -> List[str]:
    """None right after a promotion, until archive_command has sorted out the WAL of earlier timelines."""
    ready = wal.with_status(".ready")
    is_sorted = all(read(wal.status(name + ".ready")) for name in ready if is_history(name))
    return ready if is_sorted else []


class Separation:
    """From the beginning of an outage until the repository has caught up."""

    def __init__(self, wal: Wal, config: str, down: int) -> None:
        self.wal, self.config, self.down, self.since = wal, config, down, int(time.time())
        self.error, self.is_back, self.complete_until = "it does not respond", False, 0
        self.directory, self.has_ended = separate_directory(wal.stanza), threading.Event()
        self.repositories = [SingleRepository(wal.stanza, number) for number in NUMBERS]
        for repository in self.repositories:
            shutil.rmtree(repository.directory, ignore_errors=True)
            repository.configure(config)
        self.note_error()
        self.lock: IO[str] = open(self.directory + "/active", "w", encoding="ascii")
        fcntl.flock(self.lock, fcntl.LOCK_EX)
        self.feeders = [threading.Thread(target=self.feed, args=[each], daemon=True) for each in self.repositories]
        for feeder in self.feeders:
            feeder.start()

    def note_error(self) -> None:
        """For archive_command, which then fails."""
        replace_file(self.directory + "/error", self.error and "repository %d: %s" % (self.down, self.error))

    def push(self, repository: SingleRepository, name: str) -> str:
        """Starts pgBackRest's asynchronous process, which archives every waiting file. Returns the error.

        Two processes must not write the same file. The working repository has pgBackRest's usual lock, which a restore
        takes too. The other one has its own, because it would hold that lock while it hangs.
        """
        options = ["--spool-path=" + repository.directory, "--log-level-console=off", "--log-level-stderr=error"]
        options += ["--lock-path=" + repository.directory] * (repository.number == self.down)
        command = repository.pgbackrest() + options + ["--archive-async", "archive-push", self.wal.file(name)]
        result = subprocess.run(command, stderr=subprocess.PIPE, encoding="utf-8", errors="replace")
        if result.returncode == DIFFERENT_COPY and read(self.wal.status(name + ".ready")) == REQUEUED:
            replace_file(repository.receipt(name), "")
        elif result.returncode != 0:
            # Before 2.59 it would go on through all files, and not notice that the repository is back.
            end_archivers(self.wal.stanza, lambda other: repository.directory in other)
            message = " ".join(result.stderr.split()).rpartition("repo1: ")[2].partition(" HINT:")[0]
            return message[:300] or "pgBackRest exited with code %d" % result.returncode
        return ""

    def feed(self, repository: SingleRepository) -> None:
        while not self.has_ended.is_set():
            pause = 0.5
            with suppress(OSError):
                missing = next((name for name in waiting_files(self.wal) if not repository.has(name)), "")
                error = self.push(repository, missing) if missing else ""
                if missing and repository.number == self.down and not self.has_ended.is_set():
                    self.note_result(error)
                pause = RETRY_SECONDS if error else 0 if missing else pause
            self.has_ended.wait(pause)

    def note_result(self, error: str) -> None:
        self.error, self.is_back = error, not error
        self.note_error()
        for process in processes() if self.is_back else []:  # after failures, it sleeps for a minute
            if re.search(r": archiver\b", process.file("cmdline")) and process.directory() == os.path.realpath(
                self.wal.data
            ):
                process.signal(signal.SIGUSR1)

    def is_needed(self, ready: List[str]) -> bool:
        end_archivers(
            self.wal.stanza, lambda command: "--config=" not in command and "--no-archive-async" not in command
        )
        working = self.repositories[2 - self.down]
        for name in filter(SEGMENT.match, ready):
            if not working.has(name):
                break
            with suppress(OSError):
                self.complete_until = max(self.complete_until, int(os.path.getmtime(self.wal.file(name))))
        return bool(ready) and not (self.is_back and len(ready) <= SHORT_QUEUE)

    def end(self) -> None:
        """The server's archiver may start only when these have ended."""
        self.has_ended.set()
        for _ in range(50):
            end_archivers(self.wal.stanza, lambda command: self.directory + "/spool-" in command)
            if not any(feeder.is_alive() for feeder in self.feeders):
                break
            time.sleep(0.1)
        os.unlink(self.lock.name)
        self.lock.close()
        for repository in self.repositories:
            shutil.rmtree(repository.directory, ignore_errors=True)


class RepositoryWatch:
    def __init__(self, stanza: str, data: str) -> None:
        self.stanza, self.data = stanza, data
        self.separation: Optional[Separation] = None
        self.oldest, self.oldest_since = "", 0.0
        shutil.rmtree(separate_directory(stanza), ignore_errors=True)

    def report(self) -> Json:
        now = self.separation
        if not now:
            return {}
        return {"down": now.down, "since": now.since, "error": now.error, "complete_until": now.complete_until}

    def run(self, is_primary: bool, has_server: bool) -> None:
        """A primary that shuts down accepts no connection, but still archives."""
        config = read_config()
        if self.separation:
            is_archiving = has_server and not os.path.exists(self.data + "/standby.signal")
            ready = self.separation.wal.with_status(".ready") if is_archiving else []
            if config != self.separation.config or not self.separation.is_needed(ready):
                ended, self.separation = self.separation, None
                ended.end()
                log("WAL is archived to both repositories together again")
        elif config and is_primary:
            self.look_for_outage(config)

    def look_for_outage(self, config: str) -> None:
        wal = Wal(self.stanza, self.data)
        oldest = "".join(waiting_files(wal)[:1])
        if not oldest or oldest != self.oldest:
            self.oldest, self.oldest_since = oldest, time.monotonic()
        elif time.monotonic() - self.oldest_since >= STUCK_SECONDS:
            failed = silent_repositories(self.stanza) or rejecting_repositories(self.stanza, config)
            self.oldest_since = time.monotonic()
            if len(failed) == 1:
                log("repository %d does not accept WAL; archiving to each repository by itself" % min(failed))
                self.separation = Separation(wal, config, min(failed))
