"""Brings up the leader of a paused cluster, and resumes the cluster. Its Patroni has just been started.

Without the pause, Patroni would start the server as a standby and then promote it. That takes longer, and empties the unlogged tables.
"""

import contextlib
import os
import sys
import time
from typing import Any, Callable, Dict, List, Optional

from howdah.order import Order
from howdah.patroni import RUNNING, STARTING, local_api
from howdah.rest import Response
from howdah.server.member import MEMBER, patroni_file
from howdah.upgrade.common import print_report, query_values, run_in_scratch
from howdah.upgrade.logins import keep_logins
from howdah.upgrade.order import UPGRADE


class StartOrder(Order):
    is_rollback: bool
    stopped_file: str
    patience: int  # seconds
    roles: List[str]  # those whose passwords Howdah sets
    pooler_sql: str


START = StartOrder()
ORDERS = [UPGRADE, START]


def call_patroni(method: str, path: str, body: Optional[Dict[str, Any]] = None) -> Response:
    return local_api(patroni_file(), 3600 if path == "/restart" else 20).send(method, path, body)


def read_patroni(path: str) -> Dict[str, Any]:
    return call_patroni("GET", path).json()


def wait_until(condition: Callable[[], Any], failure: str) -> None:
    """Crash recovery does not count toward the limit; the unit's own limit bounds it."""
    deadline = time.monotonic() + START.patience
    while not condition():
        if read_patroni("/patroni").get("state") == STARTING:
            deadline = time.monotonic() + START.patience
        if time.monotonic() > deadline:
            sys.exit(failure)  # the step looks for the cause in Patroni's log
        time.sleep(0.1)


def await_answer(path: str) -> Dict[str, Any]:
    answer: Dict[str, Any] = {}

    def is_answered() -> bool:
        answer.update(read_patroni(path))
        return bool(answer)

    wait_until(is_answered, "Patroni does not respond, or cannot reach etcd")
    return answer


def other_member_leads() -> bool:
    """Patroni 5 lists the holder of the leader lock as promoted until its promotion has ended."""
    return any(member["role"] in ("leader", "promoted") and member["name"] != patroni_file()["name"] for member in await_answer("/cluster")["members"])


def is_primary() -> bool:
    response = call_patroni("GET", "/primary")
    return response.status == 200 and "location" in response.json().get("xlog", {})


def start_as_primary() -> None:
    """A rollback can bring back a replica's data. Patroni could not promote that if the replication password has been rotated since."""
    if await_answer("/patroni")["state"] not in (RUNNING, STARTING):
        print("starting PostgreSQL: " + call_patroni("POST", "/restart", {}).text)
    wait_until(lambda: read_patroni("/patroni").get("state") == RUNNING, "PostgreSQL does not start")
    if START.is_rollback:
        query_values("SELECT pg_promote(true, 3600) WHERE pg_is_in_recovery()")
        keep_logins(START.roles, START.pooler_sql)


def start_leader(_: str) -> None:
    if await_answer("/config").get("pause"):
        if UPGRADE.is_leader and (START.is_rollback or not os.path.exists(MEMBER.data + "/standby.signal")) and not other_member_leads():
            start_as_primary()
        wait_until(lambda: call_patroni("PATCH", "/config", {"pause": None}).status == 200, "the cluster could not be resumed")
    wait_until(lambda: is_primary() or other_member_leads(), "no member has become the leader")
    with contextlib.suppress(FileNotFoundError):
        print_report(downtime_seconds=time.time() - os.stat(START.stopped_file).st_mtime)
        os.unlink(START.stopped_file)


def main() -> None:
    run_in_scratch(start_leader)
