"""Creates a named restore point on the leader, waits for its WAL, and records it in each repository that has it.

The record is an annotation of the newest full backup, so it survives the loss of all hosts, and expires with that backup.
The result is one line, "howdah-point JSON".
"""

import json
import re
import subprocess
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any, Dict, List, Set

from howdah.member.wal_directory import with_status
from howdah.order import Order
from howdah.process import output_of, values_of
from howdah.server.member import MEMBER, psql
from howdah.wal import SEGMENT


class PointOrder(Order):
    stanza: str
    name: str
    repositories: List[int]
    seconds: int
    backup_lock: str  # of the backup units


POINT = PointOrder()
ORDERS = [POINT]
CREATE_SQL = """SET synchronous_commit = local;
SELECT pg_create_restore_point(convert_from(decode('%s', 'hex'), 'UTF8')) AS lsn \\gset
SELECT :'lsn', pg_walfile_name(:'lsn'), (extract(epoch FROM clock_timestamp()) * 1000)::bigint, pg_switch_wal()"""
ANNOTATE_SECONDS = 15


def pgbackrest(number: int, *words: str) -> List[str]:
    return ["pgbackrest", "--stanza=" + POINT.stanza, "--repo=%d" % number, "--log-level-console=off", *words]


def query(number: int, deadline: float, *words: str) -> str:
    seconds = max(5, deadline - time.monotonic())
    result = subprocess.run(pgbackrest(number, *words), stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=seconds)
    if result.returncode != 0:
        raise OSError(result.stderr.decode("utf-8", "replace").strip().partition("\n")[0])
    return result.stdout.decode("utf-8", "replace")


def newest_full_backup(number: int, deadline: float) -> Dict[str, str]:
    """Its label, and the folder of its WAL."""
    stanza = json.loads(query(number, deadline, "--output=json", "info"))[0]
    if stanza["status"]["code"] == 99:
        raise OSError(stanza["repo"][0]["status"]["message"].partition("\n")[0])
    current = max((database["id"] for database in stanza["db"]), default=0)
    labels = [each["label"] for each in stanza["backup"] if (each["type"], each["database"]["id"]) == ("full", current)]
    if not labels:
        raise LookupError("it has no full backup")
    archive = next(each["id"] for each in stanza["archive"] if each["database"]["id"] == current)
    return {"label": labels[-1], "folder": "archive/%s/%s" % (POINT.stanza, archive)}


def annotate(number: int, label: str, point: Dict[str, Any]) -> bool:
    """False if a running backup holds pgBackRest's lock. The process then outlives this one, and annotates afterward."""
    note = "--annotation=howdah-point-%d=%s" % (point["time"], urllib.parse.quote(POINT.name, safe=""))
    command = ["flock", POINT.backup_lock, *pgbackrest(number, "--set=" + label, note, "annotate")]
    nothing = subprocess.DEVNULL
    process = subprocess.Popen(command, stdin=nothing, stdout=nothing, stderr=nothing, start_new_session=True)
    with suppress(subprocess.TimeoutExpired):
        return process.wait(ANNOTATE_SECONDS) == 0
    return False


def verify(number: int, needed: Set[str], point: Dict[str, Any], deadline: float) -> Dict[str, Any]:
    """Segments are archived in parallel, so the one with the point can arrive before an earlier one."""
    missing, backup, error = set(needed), None, ""
    while missing:
        try:
            backup = backup or newest_full_backup(number, deadline)
            for directory in {name[:16] for name in missing}:
                listing = query(number, deadline, "repo-ls", "%s/%s" % (backup["folder"], directory))
                missing -= set(re.findall(r"(?m)^(\w{24})-\w{40}(?:\.\w+)?$", listing))
            error = "WAL segment %s has not arrived" % min(missing, default="")
        except subprocess.TimeoutExpired:
            error = error or "it does not respond"
        except (OSError, ValueError) as failure:
            error = str(failure)
        except LookupError as failure:
            error, deadline = str(failure), 0
        if missing and time.monotonic() >= deadline:
            return {"repository": number, "archived": False, "recorded": False, "error": error}
        time.sleep(0.3 * bool(missing))
    return {
        "repository": number,
        "archived": True,
        "recorded": bool(backup and annotate(number, backup["label"], point)),
    }


def main() -> None:
    name = POINT.name.encode("utf-8", "surrogateescape")  # Python 3.6 reads arguments as ASCII
    POINT.name = name.decode("utf-8")
    lsn, segment, milliseconds, _ = values_of(output_of(psql(MEMBER.live_socket, CREATE_SQL % name.hex())))
    point = {"name": POINT.name, "lsn": lsn, "wal": segment, "time": int(milliseconds)}
    waiting = with_status(MEMBER.data + "/pg_wal", ".ready")
    needed = {each for each in waiting if SEGMENT.match(each) and each < segment} | {segment}
    deadline = time.monotonic() + POINT.seconds
    with ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda number: verify(number, needed, point, deadline), POINT.repositories))
    print("howdah-point " + json.dumps(dict(point, repositories=results)))
