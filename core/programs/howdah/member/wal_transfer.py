"""STANZA archive-push PATH | STANZA[:PEER] archive-get NAME PATH: the requests that wal_command.sh does not serve itself.

Both call pgBackRest, but keep a repository that does not respond from holding up a promotion, a start or a shutdown.
The server passes a relative PATH. Patroni and pg_rewind, which also run these commands, pass an absolute one.
"""

import fcntl
import os
import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from typing import List, Optional

from howdah.member.backlog import keep_unarchived, restore_kept
from howdah.member.lost_leader import must_await
from howdah.member.processes import SERVER_NAMES, Process, age, log, processes, read, replace_file, server_is
from howdah.member.requeue import REQUEUED, hold_received, requeue_received
from howdah.member.single_repository import NUMBERS, SingleRepository, is_separate, separate_directory
from howdah.member.wal_directory import Wal, copy
from howdah.wal import (
    DIFFERENT_COPY,
    SEGMENT,
    has_same_position,
    history_name,
    is_history,
    prefetch_option,
    timeline_of,
)

STALL_SECONDS = 3  # without any I/O
SHUTDOWN_SECONDS = 30  # of archiving that does make progress
SEPARATE_SECONDS = 60  # as pgBackRest's archive-timeout
ERROR_SECONDS = 10  # for which a failed download is not tried again
MISSING_SECONDS = 4  # for which a file is not looked up again; a standby repeats its search every 5 seconds
RESULT_SECONDS = 300  # for which a download that ended late is kept
SPOOL = "/var/spool/pgbackrest"
REPLAYING = "replaying"  # in archive_status: the last request was for a segment that the repository has delivered
NOT_FOUND = 1  # from pgBackRest
# For wal_command.sh, which takes Python's own exit codes for a program that cannot run.
FAILED, STOP_ARCHIVER = 3, 4


def workers_of(command: str) -> List[Process]:
    return [process for process in processes() if process.name == "pgbackrest" and command in process.file("cmdline")]


class Transfer:
    """A pgBackRest command. In asynchronous mode other processes do its work, so the I/O of all of them counts as
    progress.
    """

    def __init__(self, command: List[str], kind: str) -> None:
        self.process, self.kind = subprocess.Popen(command), kind
        self.counters: List[List[str]] = []
        self.progressed = time.monotonic()

    def has_ended(self) -> bool:
        for _ in range(25):
            if self.process.poll() is not None:
                return True
            time.sleep(0.01)
        return False

    def is_stalled(self) -> bool:
        # An asynchronous command itself only polls the files of its workers.
        workers = workers_of(self.kind + ":") or workers_of(self.kind)
        counters = [worker.file("io").split()[:4] for worker in workers]
        if counters != self.counters:
            self.counters, self.progressed = counters, time.monotonic()
        is_runnable = any(worker.state == "R" for worker in workers)
        return time.monotonic() - self.progressed >= STALL_SECONDS and not is_runnable


def download(wal: Wal, name: str, staged: str) -> None:
    """Runs in a process that can outlive the restore_command, so that even a very slow repository delivers the file to
    a later call.
    """
    for old in os.listdir(wal.work):
        if old.startswith("get-") and age("%s/%s" % (wal.work, old)) > RESULT_SECONDS:
            os.unlink("%s/%s" % (wal.work, old))
    # A running prefetch is awaited, so that a slow link does not carry the file twice. Before 2.59, it can time out
    # although the repository has the file.
    for option in [prefetch_option(SPOOL)] * bool(workers_of("archive-get:async")) + ["--no-archive-async"]:
        transfer = Transfer(wal.pgbackrest(option, "archive-get", name, staged), "archive-get")
        while not transfer.has_ended():
            if transfer.is_stalled():
                replace_file(wal.work + "/state", "stalled")
                transfer.process.wait()
        status = transfer.process.returncode
        if status in (0, NOT_FOUND):
            break
    replace_file(wal.work + "/state", "" if status in (0, NOT_FOUND) else "failed")
    replace_file(staged + ".status", str(status))


def start_download(wal: Wal, name: str, staged: str) -> None:
    replace_file(wal.work + "/state", "")
    if os.fork() != 0:
        return
    try:
        os.setsid()
        os.chdir("/")
        download(wal, name, staged)
    except (OSError, subprocess.SubprocessError) as error:
        log("could not download %s: %s" % (name, error))
    finally:
        os._exit(0)


def await_download(wal: Wal, name: str, staged: str) -> Optional[int]:
    """pgBackRest's exit code, or None if the repository is unavailable. One download runs at a time, and holds the
    lock.
    """
    state, has_started = wal.work + "/state", False
    while True:
        with open(wal.work + "/lock", "a") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                is_busy = False
            except BlockingIOError:
                is_busy = True
            if age(staged + ".status") < RESULT_SECONDS:
                status = read(staged + ".status")
                os.unlink(staged + ".status")
                return int(status) if status in ("0", str(NOT_FOUND)) else None
            is_down = read(state) == "stalled" if is_busy else read(state) == "failed" and age(state) < ERROR_SECONDS
            if is_down and not must_await(wal, name):
                return None
            if not is_busy:
                if has_started:
                    return None
                start_download(wal, name, staged)
                has_started = True
        time.sleep(0.2 if is_down else 0.01)


def record_request(wal: Wal, name: str) -> List[str]:
    """Returns the last two files that this recovery has requested before. The record starts with its first segment."""
    startup = Process(os.getppid())
    while startup.pid > 1 and startup.name not in SERVER_NAMES:
        startup = Process(startup.parent)
    trail = "%s/get-%s-trail" % (wal.work, startup.identity)
    earlier = read(trail).split()
    if earlier or SEGMENT.match(name):
        replace_file(trail, " ".join(earlier[-1:] + [name]))
    return earlier


def may_use_cache(name: str, earlier: List[str]) -> bool:
    """Cached history files only reserve their numbers (timelines.py). A standby must not follow one: the timeline may
    be abandoned, or its WAL out of reach, and a promotion before the fork would write an invalid history.

    PostgreSQL tests for one history file after another until one is missing. At its start, before it requests a
    segment, it takes the last one as its target. Later, a standby first requests that file again. A promotion does not.
    timeline_switch_test.py checks this order.
    """
    return is_history(name) and earlier not in ([], [name, history_name(timeline_of(name) + 1)])


def is_past_fork(name: str, earlier: List[str]) -> bool:
    """If a segment is not archived yet, PostgreSQL requests it from each earlier timeline, and would replay it beyond
    the fork.

    Such a segment comes from a former leader that was still running after the failover. A replica that replays it has
    diverged, unnoticed by Patroni.
    """
    return bool(earlier and SEGMENT.match(name) and has_same_position(earlier[-1], name) and earlier[-1] > name)


def get(wal: Wal, name: str, path: str) -> int:
    """A standby tries its other sources after a failure, and then the archive again, so it still waits for WAL that
    only the archive has.
    """
    if os.path.isabs(path):  # pg_rewind does not try again
        is_kept = restore_kept(wal, name, path, is_rewind=True)
        return 0 if is_kept else subprocess.call(wal.pgbackrest("--no-archive-async", "archive-get", name, path))
    with suppress(FileNotFoundError):
        os.unlink(wal.status(REPLAYING))
    cached = "%s/%s" % (wal.histories, name)
    staged = "%s/get-%s-%s" % (wal.work, read(wal.data + "/postmaster.pid").partition("\n")[0], name)
    try:
        keep_unarchived(wal)
        hold_received(wal, name)
    except OSError as error:
        log("could not keep the unarchived WAL: %s" % error)
    os.makedirs(wal.histories, exist_ok=True)
    earlier = record_request(wal, name)
    if is_past_fork(name, earlier):
        return NOT_FOUND
    if SEGMENT.match(name) and restore_kept(wal, name, path, is_rewind=False):
        return 0
    # A promotion asks for the same files several times. PostgreSQL reads pg_wal after a failure, and history files
    # never change.
    if is_history(name) and os.path.exists(wal.file(name)):
        return NOT_FOUND
    is_known_missing = age(staged + ".missing") < MISSING_SECONDS
    status = NOT_FOUND if is_known_missing else await_download(wal, name, staged)
    if status is None:
        log("the backup repository is unavailable; %s was not downloaded" % name)
    elif status == NOT_FOUND and not is_known_missing:
        replace_file(staged + ".missing", "")
    if status != 0:  # pgBackRest also reports a file as missing if one repository lacks it and the other fails
        return 0 if may_use_cache(name, earlier) and os.path.exists(cached) and copy(cached, path) else NOT_FOUND
    if is_history(name):
        copy(staged, cached)
    shutil.move(staged, path)
    if SEGMENT.match(name) and not wal.with_status(".ready"):
        with suppress(OSError):
            replace_file(wal.status(REPLAYING), prefetch_option(SPOOL) + "\n")
    return 0


def provide_skipped_histories(wal: Wal, history: str) -> None:
    """A replica requests every history file up to the leader's, including those of the timelines that the promotion has
    skipped.

    requeue_received() then archives them, because a restore would take the number of a missing one.
    """
    for name in os.listdir(wal.histories) if os.path.isdir(wal.histories) else []:
        if is_history(name) and name < history and not os.path.exists(wal.file(name)):
            copy("%s/%s" % (wal.histories, name), wal.file(name))
            open(wal.status(name + ".done"), "w").close()


def await_separate_push(wal: Wal, name: str) -> Optional[int]:
    """While the member check archives to each repository by itself (repository_watch.py). None if it does not."""
    began = time.monotonic()
    while is_separate(wal.stanza):
        if all(SingleRepository(wal.stanza, number).has(name) for number in NUMBERS):
            return 0
        error, seconds = read(separate_directory(wal.stanza) + "/error"), time.monotonic() - began
        is_stopping = server_is("stopping", wal.data)
        if seconds > STALL_SECONDS if is_stopping else error or seconds > SEPARATE_SECONDS:
            log("could not archive %s: %s" % (name, error or "the repositories are slow"))
            return STOP_ARCHIVER if is_stopping else FAILED
        time.sleep(0.05)
    return None


def push(wal: Wal, path: str) -> int:
    name, is_offline = os.path.basename(path), os.path.isabs(path)
    try:
        if is_history(name):
            provide_skipped_histories(wal, name)
            requeue_received(wal, name)
    except OSError as error:
        log("could not queue the WAL of earlier timelines: %s" % error)

    def is_overdue() -> bool:
        return (
            not is_offline and server_is("stopping", wal.data) and age(wal.data + "/postmaster.pid") > SHUTDOWN_SECONDS
        )

    if is_overdue():
        return STOP_ARCHIVER
    separate = None if is_offline else await_separate_push(wal, name)
    if separate is not None:
        return separate
    transfer = Transfer(wal.pgbackrest("archive-push", path), "archive-push")
    while not transfer.has_ended():
        if (is_offline or server_is("stopping", wal.data)) and (transfer.is_stalled() or is_overdue()):
            transfer.process.kill()
            log("the backup repository is not responding; %s will be archived later" % name)
            status = STOP_ARCHIVER
            break
    else:
        status = transfer.process.returncode
    if status == DIFFERENT_COPY and read(wal.status(name + ".ready")) == REQUEUED:
        return 0
    if status not in (0, DIFFERENT_COPY) and is_offline:  # Patroni continues with crash recovery or pg_rewind
        keep_unarchived(wal)
    return status


def main() -> int:
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    os.umask(0o077)
    stanza, command, *arguments = sys.argv[1:]
    if command == "check":
        return 0
    try:
        wal = Wal(stanza, os.path.dirname(os.path.dirname(os.path.abspath(arguments[-1]))))
        status = push(wal, *arguments) if command == "archive-push" else get(wal, *arguments)
        return status if status == 0 or STOP_ARCHIVER <= status <= 125 else FAILED
    except (OSError, subprocess.SubprocessError) as error:
        log("%s %s failed: %s" % (command, arguments[0], error))
        return FAILED


if __name__ == "__main__":
    sys.exit(main())
