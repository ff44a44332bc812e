"""What a restore takes over from the running member."""

import json
import os
import sys
from typing import Dict, List

from howdah.access.apply import apply_access, deployed_state
from howdah.process import output_of, run, write_synced
from howdah.restore.order import RESTORE
from howdah.server.member import MEMBER
from howdah.server.passwords import live_verifiers, set_current_passwords
from howdah.server.private import Server, unusable_databases


def saved_state_file() -> str:
    return MEMBER.data + ".saved-state"


def live_state() -> Dict[str, List[str]]:
    """What a restore needs to know of the running member. An in-place restore has stopped that member, and reads the saved state."""
    if MEMBER.suffix == ".restoring" and os.path.exists(saved_state_file()):
        with open(saved_state_file()) as file:
            return dict(json.load(file))
    return {"verifiers": live_verifiers(), "unusable": sorted(unusable_databases(MEMBER.live_socket))}


def save_live_state() -> None:
    state = live_state()
    if not state["verifiers"]:
        sys.exit("could not read the roles of the running member; start it, or choose another one")
    os.umask(0o077)
    write_synced(saved_state_file(), json.dumps(state).encode())
    output_of(run(["sync", os.path.dirname(saved_state_file())]))


def apply_users(server: Server, unusable: Dict[str, str]) -> List[str]:
    """The backup may predate the addition or removal of a user. Returns the logins that Howdah has enabled."""
    state = deployed_state()
    if state is None:
        return []
    state["databases"] = {name: items for name, items in state["databases"].items() if name not in unusable}
    apply_access(server.socket, state, {})
    return [name for name, items in state["roles"].items() if items.get("login") == "on"]


def apply_passwords(server: Server, logins: List[str]) -> None:
    set_current_passwords(server.socket, live_state()["verifiers"], RESTORE.roles + logins, RESTORE.pooler_sql)
