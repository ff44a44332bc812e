"""The results of restore tests on this host: one JSON file for each repository, which core/cluster/status/restore_tests.cpp reads."""

import contextlib
import fcntl
import json
import os
import time
from typing import IO, Any, Dict, Iterator, Optional

from howdah.process import write_synced
from howdah.restore.order import RESTORE
from howdah.restore_test.order import TEST
from howdah.server.sandbox import as_root

VERIFIABLE = ("no-backup", "backup-damaged", "repository-damaged", "repository-unreadable")  # pgbackrest verify can clear these failures
REPRESENTATIVE_WAL = 256 << 20

Run = Dict[str, Any]


def running_file() -> str:
    """It exists from the start of a test until its files are removed."""
    return TEST.state + "/running.json"


def new_run() -> Run:
    """What is recorded if the test never finishes. It is dated at its start, so it does not hide the result of a member that took over."""
    return dict(repository=RESTORE.repository, host=TEST.host, result="skipped", reason="interrupted", detail="", finished=round(time.time()),
                seconds=0, backup="", recovered_to=0, checks=[], omitted=[])


@contextlib.contextmanager
def lock_state(wait: bool) -> Iterator[bool]:
    """The scheduled and the manual test share one directory."""
    with as_root():
        file = open(TEST.state + "/lock", "w")
    with file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | (0 if wait else fcntl.LOCK_NB))
            is_locked = True
        except BlockingIOError:
            is_locked = False
        yield is_locked


def read_state(path: str) -> Dict[str, Any]:
    """The last line counts."""
    try:
        with as_root(), open(path, "rb") as file:
            return dict(json.loads(file.read(65536).splitlines()[-1].decode()))
    except (OSError, ValueError, TypeError, IndexError):
        return {}


def record_file(repository: int) -> str:
    return "%s/repo%d.json" % (TEST.state, repository)


def read_record(repository: int) -> Dict[str, Any]:
    """Without the results of a repository that was elsewhere."""
    location, earlier = TEST.locations[str(repository)], read_state(record_file(repository))
    return dict(earlier if earlier.get("location") == location else {}, version=1, repository=repository, location=location)


def with_earlier_replay(rates: Dict[str, float]) -> Dict[str, float]:
    """A test soon after a backup has too little WAL to measure."""
    with contextlib.suppress(KeyError, TypeError):
        earlier = read_record(RESTORE.repository)["last_passed"]["rates"]
        if rates["wal_bytes"] < min(REPRESENTATIVE_WAL, earlier["wal_bytes"]):
            return dict(rates, wal_bytes=earlier["wal_bytes"], wal_seconds=earlier["wal_seconds"])
    return rates


def leaves_standing(result: Run, reason: Any) -> bool:
    """Whether the test has not checked again what had failed."""
    if result["result"] == "skipped":
        return result["reason"] != "no-space" or reason not in VERIFIABLE
    return result["result"] == "passed" and reason in result.get("omitted", [])


def save_run(result: Run) -> None:
    path, record = record_file(result["repository"]), read_record(result["repository"])
    last = record.get("last")
    if isinstance(last, dict) and isinstance(last.get("finished"), int) and result["finished"] < last["finished"] <= time.time():
        return  # another member's result, which a later test on this host has superseded
    record["last"] = dict(result, detail=" ".join(result["detail"].split())[:400].encode("utf-8", "replace").decode())
    failure = record.pop("last_failed", None)
    if result["result"] != "skipped":
        record["last_" + result["result"]] = record["last"]
    if isinstance(failure, dict) and leaves_standing(result, failure.get("reason")):
        record["last_failed"] = failure
    with as_root():
        write_synced(path + ".new", json.dumps(record, sort_keys=True).encode() + b"\n")
        os.rename(path + ".new", path)


def start_run(result: Run) -> IO[str]:
    with as_root():
        write_synced(running_file(), json.dumps(result).encode() + b"\n")
        return open(running_file(), "r+")


def note_interruption(marker: IO[str], **outcome: Any) -> None:
    """Uses the open file, because only the main thread may change the user ID."""
    print("stopping the test: " + outcome["detail"])
    marker.write(json.dumps(dict(json.loads(marker.read()), **outcome)) + "\n")
    marker.flush()


def unfinished_run() -> Run:
    return read_state(running_file())


def end_run(result: Optional[Run]) -> None:
    if result:
        save_run(result)
        print("repository %(repository)d: %(result)s %(reason)s" % result)
    with as_root():
        os.unlink(running_file())
