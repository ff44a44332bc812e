"""Prints Prometheus metrics for collect_metrics.sh.

backup NUMBER STATE LOCATION: from the output of `pgbackrest info --output=json` on stdin, and the rates of the last restore test.
restore-test STATE LOCATION...: from the records that howdah.restore_test.record keeps in the directory STATE.
"""

import json
import sys
import time
from typing import Any


def report_estimate(stanza: Any, repository: str, record: Any, location: str) -> None:
    """As restoreEstimate() in restore_estimate.cpp."""
    try:
        rates = record["last_passed"]["rates"] if record["location"] == location else {}
        backup = [backup for backup in stanza["backup"] if not backup.get("error")][-1]
        start, end = (int(name[8:16], 16) * 2 ** 32 + int(name[16:], 16) * rates["segment_bytes"] for name in (backup["archive"]["start"], stanza["archive"][-1]["max"]))
        seconds = rates["other_seconds"] + backup["info"]["size"] * rates["file_seconds"] / rates["file_bytes"]
        seconds += (max(0, end - start) + rates["segment_bytes"]) * rates["wal_seconds"] / rates["wal_bytes"] if rates["wal_bytes"] else 0
    except (LookupError, TypeError, ValueError, ArithmeticError):
        return
    print("# HELP howdah_restore_estimate_seconds How long a restore to the present would take.")
    print('howdah_restore_estimate_seconds{repo="%s"} %d' % (repository, seconds))


def report_backups(repository: str, state: str, location: str) -> None:
    try:
        stanza = json.loads(sys.stdin.buffer.read().decode("utf-8", "replace"))[0]
        status = stanza["status"]
        is_readable = status["code"] in (0, 2)  # 2: no backup yet
    except (ValueError, LookupError, TypeError):
        is_readable = False
    print("# HELP howdah_backup_repository_readable Whether pgbackrest info can read the repository.")
    print('howdah_backup_repository_readable{repo="%s"} %d' % (repository, is_readable))
    if not is_readable:
        return
    print("# HELP howdah_backup_running Whether this host is taking a backup.")
    print('howdah_backup_running{repo="%s"} %d' % (repository, status.get("lock", {}).get("backup", {}).get("held", False)))
    print("# HELP howdah_backup_damaged Whether the newest backup has pages with checksum errors.")
    print('howdah_backup_damaged{repo="%s"} %d' % (repository, any(backup.get("error") for backup in stanza.get("backup", [])[-1:])))
    print("# HELP howdah_backup_timestamp_seconds When the newest backup ended, or 0.")
    for kind in ("full", "any"):
        ends = [backup["timestamp"]["stop"] for backup in stanza.get("backup", []) if kind in ("any", backup["type"])]
        print('howdah_backup_timestamp_seconds{repo="%s",type="%s"} %d' % (repository, kind, max(ends, default=0)))
    report_estimate(stanza, repository, read_file("%s/repo%s.json" % (state, repository)), location)


def read_file(path: str) -> object:
    """A file that is missing or damaged has no result."""
    try:
        with open(path, "rb") as file:
            return json.loads(file.read(65536).decode())
    except (FileNotFoundError, ValueError):
        return None


def past_time(value: object) -> int:
    return value if isinstance(value, int) and 0 < value <= time.time() + 3600 else 0


def report_tests(state: str, repository: int, location: str) -> None:
    record = read_file("%s/repo%d.json" % (state, repository))
    runs = [run for run in record.values() if isinstance(run, dict)] if isinstance(record, dict) and record.get("location") == location else []
    for result in ("passed", "failed", "skipped"):
        finished, reason = max(((past_time(run.get("finished")), str(run.get("reason", ""))) for run in runs if run.get("result") == result),
                               default=(0, ""))
        reason = "".join(letter for letter in reason[:32] if letter in "abcdefghijklmnopqrstuvwxyz-")
        print('howdah_restore_test_timestamp_seconds{repo="%d",result="%s",reason="%s"} %d' % (repository, result, reason, finished))


def main() -> None:
    if sys.argv[1] == "backup":
        report_backups(*sys.argv[2:5])
        return
    state = sys.argv[2]
    for repository, location in enumerate(sys.argv[3:], 1):
        if location:
            report_tests(state, repository, location)
    print("howdah_restore_test_scheduled_timestamp_seconds %d" % past_time(read_file(state + ".scheduled")))


main()
