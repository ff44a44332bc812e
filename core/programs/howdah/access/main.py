"""Runs on a member's own server. To apply, it reads two lines of JSON from stdin: the wanted state, and the verifiers of passwords by login.

To try, it reads only the first.
"""

import json
import sys
import time
from typing import List

from howdah.access.apply import apply_access, deployed_state, repair_access
from howdah.access.catalog import Catalog, execute
from howdah.access.inspect import inspect_access
from howdah.access.roles import items_after
from howdah.access.trial import try_settings
from howdah.order import Order
from howdah.server.member import MEMBER
from howdah.server.sql import sql_string


class AccessOrder(Order):
    mode: str
    names: List[str] = []  # of logins to disconnect, of what to repair, or of databases to inspect


ACCESS = AccessOrder()
ORDERS = [ACCESS]


def disconnect(socket: str, logins: List[str]) -> None:
    """A replica must have replayed the change first, or the client would connect again. One that lags for long is not awaited."""
    wanted = (deployed_state() or {}).get("roles", {})
    for _ in range(100):
        recorded = Catalog(socket).record["roles"]
        if all(entry["items"] == items_after(entry["items"], wanted.get(name, {})) for name, entry in recorded.items()):
            break
        time.sleep(0.3)
    execute(socket, "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE %s::jsonb ? usename" % sql_string(json.dumps(logins)))


def main() -> None:
    socket = MEMBER.live_socket
    if ACCESS.mode == "apply":
        wanted, passwords = (json.loads(line.decode("utf-8")) for line in sys.stdin.buffer)
        apply_access(socket, wanted, passwords)
    elif ACCESS.mode == "try":
        try_settings(socket, json.loads(sys.stdin.buffer.read().decode("utf-8")))
    elif ACCESS.mode == "disconnect":
        disconnect(socket, ACCESS.names)
    elif ACCESS.mode == "repair":
        repair_access(socket, ACCESS.names[0])
    else:
        print(json.dumps(inspect_access(socket, json.dumps(ACCESS.names))))
