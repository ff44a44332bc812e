"""The steps of one restore test. Each raises TestFailure with a reason that core/cluster/status/restore_tests.cpp explains."""

import contextlib
import ctypes
import json
import os
import re
import shutil
import signal
import subprocess
import threading
import time
from typing import Dict, Iterator, List, Optional

from howdah.process import TIME, output_of, parse_time, run
from howdah.restore.archive import Archive, Backup, Damaged, fetch_command, pgbackrest, pgbackrest_version
from howdah.restore.files import FileMeter, restore_files
from howdah.restore.order import RESTORE
from howdah.restore.replay_meter import ReplayMeter
from howdah.restore_test.order import TEST
from howdah.restore_test.record import Run, with_earlier_replay
from howdah.server.layout import links_of
from howdah.server.member import MEMBER, program, psql, session
from howdah.server.private import Server, unusable_databases
from howdah.server.resources import processes, shared_buffers
from howdah.server.sandbox import as_root
from howdah.wal import parse_lsn, timeline_of

CLONE_NEWNET = 0x40000000
# The data is discarded, so it need not be durable.
TEST_SETTINGS = dict(archive_command="true", autovacuum="off", fsync="off", min_wal_size="128MB", wal_keep_size="0")
WAL_ALLOWANCE = 256 << 20
AMCHECK_PROGRESS = re.compile(r" *(\d+)/(\d+) relations \(")


class TestFailure(Exception):
    """The arguments are a reason code and one line of detail."""


def phase(name: str, detail: str = "") -> None:
    print("howdah-test-phase %s %d %s" % (name, RESTORE.repository, detail))


def newest_backup() -> Backup:
    info = run(pgbackrest("--stanza=" + RESTORE.stanza, "--output=json", "info"))
    if info.returncode != 0:
        raise TestFailure("repository-unreadable", info.stderr)
    stanza = json.loads(info.stdout)[0]
    if not stanza["backup"]:
        status = stanza["repo"][0]["status"]
        raise TestFailure("no-backup" if status["code"] == 2 else "repository-unreadable", status["message"])
    return dict(stanza["backup"][-1])


def spare_bytes(path: str) -> int:
    disk = os.statvfs(path)
    return (disk.f_bavail - disk.f_blocks // 10) * disk.f_frsize


def has_space_for(backup: Backup) -> bool:
    """Whether a tenth of each filesystem stays free. The backup is assumed to be spread over the disks as the member's data is."""
    if MEMBER.own_disk:
        parent = os.path.dirname(os.path.dirname(MEMBER.copy))
        return os.path.isdir(parent) and spare_bytes(parent) >= backup["info"]["size"] + WAL_ALLOWANCE
    links = links_of(MEMBER.data)
    sizes = {path: int((run(["du", "-sbx", "--exclude=pg_wal", "--exclude=pgsql_tmp", path + "/"]).stdout.split() or ["0"])[0])
             for path in [MEMBER.data] + [part for link, part in links.items() if link != "pg_wal"]}
    if not sizes[MEMBER.data]:
        return False
    needs = [(path, size * backup["info"]["size"] // sum(sizes.values())) for path, size in sizes.items()]
    free: Dict[int, int] = {}
    for path, size in needs + [(links.get("pg_wal", MEMBER.data), WAL_ALLOWANCE)]:
        device = os.stat(path).st_dev
        free[device] = free.get(device, spare_bytes(path)) - size
    return min(free.values()) >= 0


def verify_repository(backup: Backup, result: Run) -> None:
    """pgbackrest verify exits with code 0 when it finds damage, and without --verbose prints nothing when it finds none."""
    phase("repository")
    newest = ["--set=" + backup["label"]] if pgbackrest_version() >= [2, 55] else []  # otherwise it reads all backups and WAL
    verified = run(pgbackrest("--stanza=" + RESTORE.stanza, "--process-max=%d" % processes(), *newest, "--output=text", "--verbose", "verify"))
    print(verified.stdout + verified.stderr)
    if re.search(r"(?m)^status: error", verified.stdout):
        findings = [line for line in verified.stdout.splitlines() if re.search(r"status: (?!valid|in-progress)\S+,|(missing|invalid|other): [1-9]", line)]
        raise TestFailure("repository-damaged", "; ".join(line.strip() for line in findings) or verified.stdout)
    if verified.returncode != 0 or not re.search(r"(?m)^status: ok", verified.stdout):
        raise TestFailure("repository-unreadable", verified.stderr or verified.stdout)
    result["checks"].append("repository")


def replay(scratch: str, archive: Archive, backup: Backup, result: Run, deadline: float) -> ReplayMeter:
    """Stops at the segment that was the last one at the start: at low priority, the replay might never catch up with a busy leader.

    After the deadline, it replays only what makes the backup consistent.
    """
    archive.read_segment_size()
    timeline = archive.active_timeline()
    gap = archive.first_gap(timeline, backup)
    last = archive.segment(timeline, archive.number(gap) - 1) if gap else archive.path(timeline)[-1]
    limit = ('case %f in *.history) ;; *) last={0}; [ "$(date +%%s)" -lt {1} ] || last={2}; [ ! "$(echo %f | cut -c 9-)" \\> $last ] || exit 1 ;; esac; '
             .format(last[8:], int(deadline), backup["archive"]["stop"][8:]))
    is_own = timeline_of(backup["archive"]["start"]) == timeline  # its history file may predate the archive
    meter = ReplayMeter(archive, timeline, backup)
    # Restartpoints keep pg_wal within the free space.
    wal_size = max(WAL_ALLOWANCE, min(spare_bytes(MEMBER.copy + "/pg_wal/") // 8, 16 << 30))
    server = Server(scratch, watched=True, restore_command=limit + fetch_command(scratch), max_wal_size="%dMB" % (wal_size >> 20),
                    shared_buffers=shared_buffers(backup["info"]["size"] + meter.total), recovery_target_timeline="current" if is_own else str(timeline),
                    **TEST_SETTINGS)
    try:
        is_open = server.opens(meter.take)
    finally:
        server.stop()
    if gap and gap not in Archive(scratch).segments:  # segments are archived in parallel, so a new gap may close
        raise TestFailure("replay", "WAL segment %s is missing" % gap)
    end, commit = server.logged(r"redo done at (\w+/\w+)"), server.logged("last completed transaction was at log time " + TIME)
    # A server that opens has also logged FATAL for connection attempts. A damaged record ends the replay without an error.
    pattern = "incorrect resource manager data checksum.*" if is_open else r"(?:FATAL|PANIC): +(?!the database system is).*"
    error = re.search(pattern, "".join(server.lines[server.first_line:]))
    is_short = not end or parse_lsn(end.group(1)) // archive.size < archive.number(last)
    if error or not is_open or (is_short and time.time() < int(deadline)):
        raise TestFailure("replay", error.group(0) if error else "the replay ended before WAL segment " + last)
    result["omitted"] += ["replay"] * is_short
    result["recovered_to"] = int(parse_time(*commit.groups())) if commit else 0
    return meter


@contextlib.contextmanager
def without_network() -> Iterator[None]:
    """Processes that this thread starts get an empty network namespace, so foreign tables and extensions cannot reach other servers."""
    libc = ctypes.CDLL(None)
    with as_root(), open("/proc/thread-self/ns/net", "rb") as namespace:
        original = os.dup(namespace.fileno())
        is_isolated = libc.unshare(CLONE_NEWNET) == 0
    if not is_isolated:
        print("this host does not allow network namespaces, so the restored server can make outgoing connections")
    try:
        yield
    finally:
        with as_root():
            if is_isolated and libc.setns(original, CLONE_NEWNET) != 0:
                raise OSError("cannot return to the host's network namespace")
        os.close(original)


def check(name: str, argv: List[str], result: Run, deadline: Optional[float], **variables: str) -> None:
    """The output of a check is unbounded, so only its start is kept. A check that the deadline ends counts as omitted, unless it has found damage."""
    if deadline and time.time() >= deadline:
        result["omitted"].append(name)
        return
    phase(name)
    start, is_cut = "", threading.Event()
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace",
                          env=dict(os.environ, LC_ALL="C", PGCLIENTENCODING="UTF8", **variables)) as process:
        def cut() -> None:
            is_cut.set()
            process.send_signal(signal.SIGINT)

        timer = threading.Timer(deadline - time.time() if deadline else threading.TIMEOUT_MAX, cut)
        timer.daemon = True
        timer.start()
        for line in process.stdout or []:
            progress = AMCHECK_PROGRESS.match(line)
            if progress and not is_cut.is_set():  # it counts the relations that it has started, so the running ones are deducted
                result["relations"] = [max(0, int(progress.group(1)) - result["jobs"]), int(progress.group(2))]
            elif not progress and len(start) < 20000:
                print(line.encode("ascii", "backslashreplace").decode(), end="")
                start += line
        timer.cancel()
    findings = len(re.findall(r"(?m)^(?:heap table|btree index) |checksum verification failed", start)) - start.count("canceling statement")
    if is_cut.is_set() and findings <= 0:
        result["omitted"].append(name)
    elif process.returncode != 0 or is_cut.is_set():
        raise TestFailure(name, start)
    else:
        result["checks"].append(name)


def check_databases(socket: str, result: Run, deadline: float) -> None:
    for name, error in sorted(unusable_databases(socket).items()):
        if name not in unusable_databases(MEMBER.live_socket):
            raise TestFailure("database", "%s: %s" % (json.dumps(name), error))
    # pg_amcheck exists since PostgreSQL 14, and its extension is part of contrib.
    if shutil.which(program("pg_amcheck")) and psql(socket, "SELECT 1 FROM pg_available_extensions WHERE name = 'amcheck'").stdout:
        amcheck = [program("pg_amcheck"), "--all", "--install-missing", "--no-password", "--progress", "--jobs=%d" % result["jobs"]]
        environment = session(socket, session_replication_role="replica")  # no event trigger runs for CREATE EXTENSION
        try:
            check("amcheck", amcheck + ["--heapallindexed"], result, deadline, **environment)
        except TestFailure as failure:
            if "lacks matching index tuple" in failure.args[1]:
                raise
            # That option evaluates index expressions, which can fail with pg_amcheck's empty search path.
            print("checking again without --heapallindexed")
            check("amcheck", amcheck, result, deadline, **environment)
    if TEST.sql.strip():
        # With the leading comment, psql sends the text to the server even if it starts with a backslash.
        check("sql", [program("psql"), "-Xqw", "-o", "/dev/null", "-c", "/**/" + TEST.sql], result, None, PGDATABASE=TEST.database,
              **session(socket, statement_timeout=str(min(TEST.time_limit * 1000, 2**31 - 1))))


def restore_and_check(scratch: str, result: Run) -> None:
    """The copy does not exist yet, so every file comes from the repository. No older backup is tried."""
    began, deadline = time.monotonic(), time.time() + TEST.time_limit
    archive = Archive(scratch)
    backup = archive.backups[0]
    result.update(backup=backup["label"], jobs=min(processes(), 16))
    phase("restore", backup["label"])
    meter = FileMeter()
    try:
        restore_files(backup, [], meter)
    except Damaged:
        raise TestFailure("backup-damaged", "pgBackRest could not restore backup " + backup["label"])
    file_seconds = meter.transfer_seconds()
    phase("replay")
    wal_bytes, wal_seconds = replay(scratch, archive, backup, result, deadline).measured()
    result["rates"] = with_earlier_replay(dict(
        file_bytes=backup["info"]["size"], file_seconds=round(file_seconds, 3), wal_bytes=wal_bytes, wal_seconds=round(wal_seconds, 3),
        other_seconds=round(time.monotonic() - began - file_seconds - wal_seconds, 3), segment_bytes=archive.size))
    result["checks"].append("restore")
    with without_network():
        memory = shared_buffers(backup["info"]["size"])  # the jobs' Bloom filters together get as much again
        server = Server(scratch, watched=True, max_wal_size="256MB", shared_buffers=memory, maintenance_work_mem="%dMB" % min(1024, int(memory[:-2]) // result["jobs"]),
                        **TEST_SETTINGS)
        try:
            if not server.opens():
                raise TestFailure("error", "".join(server.lines[-3:]))
            check_databases(server.socket, result, deadline)
        finally:
            server.stop()
    if not re.search(r"Data page checksum version: *0", output_of(run([program("pg_controldata"), MEMBER.copy]))):
        check("checksums", [program("pg_checksums"), "--check", "-D", MEMBER.copy], result, deadline)
