"""Carries the users and passwords that Howdah manages across a rollback. As a program, it saves the passwords before the server stops."""

import contextlib
import json
import os
from typing import List

from howdah.access.apply import apply_access, deployed_state
from howdah.process import output_of, run, write_synced
from howdah.server.member import MEMBER
from howdah.server.passwords import live_verifiers, set_current_passwords
from howdah.server.settings import major_version
from howdah.upgrade.order import UPGRADE

ORDERS = [UPGRADE]


def saved_file() -> str:
    return MEMBER.data + ".saved-passwords"


def keep_logins(roles: List[str], pooler_sql: str) -> None:
    users = deployed_state()
    if users is not None:
        apply_access(MEMBER.live_socket, users, {})
        roles = roles + [name for name, items in users["roles"].items() if items.get("login") == "on"]
    verifiers: List[str] = []
    with contextlib.suppress(FileNotFoundError), open(saved_file()) as file:
        verifiers = json.load(file)
    set_current_passwords(MEMBER.live_socket, verifiers, roles, pooler_sql)
    with contextlib.suppress(FileNotFoundError):
        os.unlink(saved_file())


def main() -> None:
    """A server that is down must not prevent the rollback. In a repeated run, the data may have been swapped already."""
    verifiers = live_verifiers()
    if verifiers and major_version(MEMBER.data) == UPGRADE.old_version:
        os.umask(0o077)
        write_synced(saved_file() + ".new", json.dumps(verifiers).encode())
        os.rename(saved_file() + ".new", saved_file())
        output_of(run(["sync", os.path.dirname(saved_file())]))
