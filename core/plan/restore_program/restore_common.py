"""The order, errors and process helpers of the restore programs. They run as postgres, with Python 3.6 or later."""

import datetime
import json
import os
import subprocess
import sys
import time
from typing import Any, Dict, List, Optional

from restore_settings import major_version, session_options

ORDER: Dict[str, Any] = json.loads(sys.argv[1])
COPY: str = ORDER["copy"]
TIME = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(?:\.(\d+))?"

# Every pgBackRest that this program or its server starts reads only this repository. With a fallback to the other one, an outage would look
# like the end of the archive. archive-push writes to both, and repository 0 stands for either.
if ORDER.get("mode") != "publish" and ORDER.get("repository", 1):
    os.environ["PGBACKREST_REPO"] = str(ORDER.get("repository", 1))

Backup = Dict[str, Any]  # an entry of "pgbackrest info"


class Stop(Exception):
    """The arguments are an error code and its detail."""


class Damaged(Exception):
    """This backup cannot be restored; an older one may be intact."""


class Unsuitable(Exception):
    """This backup ends after the target."""


def parse_lsn(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def parse_time(seconds: str, fraction: Optional[str]) -> float:
    whole = datetime.datetime.strptime(seconds + " +0000", "%Y-%m-%d %H:%M:%S %z")
    return whole.timestamp() + float("0." + (fraction or "0"))


def time_text(seconds: float) -> str:
    """Rounded up to a millisecond, so that the text is a recovery target that includes the commit."""
    whole, milliseconds = divmod(-(-round(seconds * 1e6) // 1000), 1000)
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(whole)) + ".%03dZ" % milliseconds


def run(argv: List[str], stdin: str = "", **variables: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(argv, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8", errors="surrogateescape",
                          env=dict(os.environ, TZ="UTC", LC_ALL="C", **variables))


def output_of(result: "subprocess.CompletedProcess[str]") -> str:
    if result.returncode != 0:
        sys.exit(result.stderr.strip() or "%s exited with code %d" % (result.args[0], result.returncode))
    return result.stdout


def pgbackrest(*words: str) -> List[str]:
    return ["pgbackrest", "--log-level-console=off", "--log-level-stderr=warn", *words]


def program(name: str) -> str:
    if ORDER["bin"] and os.access(ORDER["bin"] + "/" + name, os.X_OK):
        return "%s/%s" % (ORDER["bin"], name)
    version = major_version(COPY)
    folders = ["/usr/lib/postgresql/%d/bin" % version, "/usr/pgsql-%d/bin" % version]
    return next((folder + "/" + name for folder in folders if os.access(folder + "/" + name, os.X_OK)), name)


def session(socket: str, **settings: str) -> Dict[str, str]:
    """The environment of a maintenance session on the server with this socket directory."""
    try:
        with open("%s/.s.PGSQL.%d.lock" % (socket, ORDER["port"]), "rb") as lock:
            version = major_version(os.fsdecode(lock.read().split(b"\n")[1]))
    except (OSError, IndexError):
        version = 0  # the connection will fail, and say why
    return dict(PGHOST=socket, PGPORT=str(ORDER["port"]), PGUSER="postgres", PGOPTIONS=session_options(version, **settings))


def psql(socket: str, statements: str, database: str = "postgres") -> "subprocess.CompletedProcess[str]":
    """The statements can contain passwords, and are not logged."""
    unlogged = {"log_statement": "none", "log_min_messages": "panic", "log_min_error_statement": "panic", "pg_stat_statements.track_utility": "off"}
    return run([program("psql"), "-XAtqw0z", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse"], statements, PGDATABASE=database,
               PGCLIENTENCODING="SQL_ASCII", PGCONNECT_TIMEOUT="60", **session(socket, search_path="pg_catalog", **unlogged))


def values_of(text: str) -> List[str]:
    return text.split("\0")[:-1]


def write_synced(path: str, content: bytes) -> None:
    with open(path, "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
