"""What a restore takes over from the running member."""

import json
import os
import sys
from typing import Dict, List

from howdah.access.apply import apply_deployed_users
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


def apply_logins(server: Server, unusable: Dict[str, str]) -> None:
    logins = apply_deployed_users(server.socket, list(unusable))
    set_current_passwords(server.socket, live_state()["verifiers"], RESTORE.roles + logins, RESTORE.pooler_sql)
