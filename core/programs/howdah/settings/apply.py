"""Gives the cluster and this member the settings of the request, even if the server is down or accepts no login.

The request has the keys of patch_in(), `reset` (ALTER SYSTEM settings to remove), `may_stop` (see unlock())
and `wait`, the seconds after which the member must accept logins. `keys` has top-level keys of the dynamic
configuration; null removes one. With `hold`, the member is first watched for that many seconds, or until a login fails.
"""

import json
from typing import List, Tuple

from howdah.settings.config import CLUSTER, SYSTEM, Config, Patch
from howdah.settings.config import describe, differences, from_patroni, patched, read_config
from howdah.settings.live import login_error
from howdah.settings.request import PLACES, patch_in, read_request
from howdah.settings.store import Dynamic, apply_to_dynamic, apply_to_member, await_logins, edit_dynamic, wait_until

ORDERS = [PLACES]


def report_way_back(config: Config, restored: Patch, by_hand: Patch, message: str = "") -> None:
    """Each entry has the setting that failed, its name, and its former value or null. See core/workflow/way_back.h."""
    report = {
        kind: [[describe(key, config), key[1], value if key[1] else None] for key, value in patch.items()]
        for kind, patch in (("restored", restored), ("by_hand", by_hand))
    }
    print("howdah-way-back " + json.dumps({**report, "message": message}))


def main() -> None:
    member, request = PLACES.member(), read_request()
    wait_until(lambda: bool(login_error(member)), request.get("hold", 0))
    own = read_config(member)
    # Another member may have changed the DCS already, and Patroni's copy can be newer than the server's file.
    patch: Patch = {(CLUSTER, entry.partition("=")[0]): None for entry in request.get("unset", [])}
    reports: List[Tuple[Config, Patch]] = []

    def edit(dynamic: Dynamic) -> None:
        current = from_patroni(dynamic.get("postgresql") or {}, CLUSTER)
        wanted = patch_in(request, current)
        apply_to_dynamic(dynamic, wanted)
        patch.update({key: current[key] for key in patch if key in current})
        patch.update(wanted)
        changed = differences(current, patched(current, wanted))
        restored = {key: wanted[key] for key in changed}
        for name, value in request.get("keys", {}).items():
            if dynamic.get(name) != value:
                current.update({(CLUSTER, name): str(dynamic.pop(name)).lower()} if name in dynamic else {})
                dynamic.update({} if value is None else {name: value})
                restored[CLUSTER, name] = None if value is None else str(value)
        reports[:] = [(current, restored)]

    dynamic = edit_dynamic(member, edit)
    if dynamic is None:
        return
    report_way_back(*reports[0], by_hand={})
    patch.update({(SYSTEM, name): None for name in request.get("reset", []) if (SYSTEM, name) in own})
    apply_to_member(member, patch, dynamic, request.get("may_stop", False))
    await_logins(member, patch, dynamic, request.get("may_stop", False), request.get("wait", 0))
