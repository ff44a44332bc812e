"""The order and the report of the upgrade programs. They share the modules of core/plan/restore_program, and run as postgres like those.

The only argument is the JSON object that upgrade_commands.cpp builds. COPY is the new data directory, and the key "bin" names the new programs.
"""

import json
import re
import signal
import sys
import tempfile
from typing import Any, Callable, Dict, List

from restore_common import ORDER, Stop, output_of, psql, run, values_of

LIVE_SOCKET: str = ORDER["live_socket"]
OLD_VERSION: int = ORDER["from"]
NEW_VERSION: int = ORDER["to"]
FINDINGS: List[Dict[str, str]] = []
MOST_FINDINGS = 10  # of one kind


def add_finding(code: str, subject: str = "", detail: str = "", database: str = "") -> None:
    """upgrade_findings.cpp has a message for each code."""
    finding = {"code": code, "object": subject[:200], "detail": " ".join(detail.split())[:500], "database": database}
    if finding not in FINDINGS and sum(other["code"] == code for other in FINDINGS) < MOST_FINDINGS:
        FINDINGS.append(finding)


def has_finding(*codes: str) -> bool:
    return any(finding["code"] in codes for finding in FINDINGS)


def print_report(**figures: Any) -> None:
    print("howdah-upgrade " + json.dumps(dict(figures, findings=FINDINGS)))


def old_program(name: str) -> str:
    return "%s/%s" % (ORDER["old_bin"], name)


def query_values(statement: str, database: str = "postgres", socket: str = LIVE_SOCKET) -> List[str]:
    return values_of(output_of(psql(socket, statement, database)))


def query_rows(columns: int, statement: str, database: str = "postgres", socket: str = LIVE_SOCKET) -> List[List[str]]:
    values = query_values(statement, database, socket)
    return [values[start:start + columns] for start in range(0, len(values), columns)]


def database_names(socket: str = LIVE_SOCKET) -> List[str]:
    """template1 comes first, because the others are created while connected to it."""
    return query_values("SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname <> 'template1', 1", socket=socket)


def old_control_data(directory: str) -> Dict[str, str]:
    return dict(re.findall(r"(?m)^(.*?): +(.*)$", output_of(run([old_program("pg_controldata"), directory]))))


def run_upgrade_program(main: Callable[[str], None]) -> None:
    """Calls `main` with a private scratch directory. A request to stop unwinds it, so that it can clean up."""
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    with tempfile.TemporaryDirectory(prefix="howdah-upgrade.") as scratch:
        try:
            main(scratch)
        except Stop as stop:
            sys.exit("howdah-error %s %s" % stop.args)
