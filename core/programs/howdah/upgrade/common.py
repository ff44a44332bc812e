"""The report and the queries of the upgrade programs."""

import json
import re
import tempfile
from typing import Any, Callable, Dict, List

from howdah.process import output_of, run, unwind_on_sigterm, values_of
from howdah.server.member import MEMBER, psql
from howdah.upgrade.order import UPGRADE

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
    return "%s/%s" % (UPGRADE.old_bin, name)


def query_values(statement: str, database: str = "postgres", socket: str = "") -> List[str]:
    """By default, of the running member."""
    return values_of(output_of(psql(socket or MEMBER.live_socket, statement, database)))


def query_rows(columns: int, statement: str, database: str = "postgres", socket: str = "") -> List[List[str]]:
    values = query_values(statement, database, socket)
    return [values[start:start + columns] for start in range(0, len(values), columns)]


def database_names(socket: str = "") -> List[str]:
    """template1 comes first, because the others are created while connected to it."""
    return query_values("SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname <> 'template1', 1", socket=socket)


def old_control_data(directory: str) -> Dict[str, str]:
    return dict(re.findall(r"(?m)^(.*?): +(.*)$", output_of(run([old_program("pg_controldata"), directory]))))


def run_in_scratch(step: Callable[[str], None]) -> None:
    unwind_on_sigterm()
    with tempfile.TemporaryDirectory(prefix="howdah-upgrade.") as scratch:
        step(scratch)
