"""Carries the users and passwords that Howdah manages across a rollback.

As a program, it saves the passwords before the server stops. Its input is for the case that the server does not respond: a JSON object
with the verifiers of the passwords that were rotated since the upgrade, or null to keep what an earlier run has saved.
"""

import contextlib
import json
import os
import sys
from typing import List

from howdah.access.apply import apply_deployed_users
from howdah.process import output_of, run, write_synced
from howdah.server.member import MEMBER
from howdah.server.passwords import live_verifiers, patroni_passwords, set_current_passwords
from howdah.server.settings import major_version
from howdah.upgrade.order import UPGRADE

ORDERS = [UPGRADE]


def saved_file() -> str:
    return MEMBER.data + ".saved-passwords"


def keep_logins(roles: List[str], pooler_sql: str) -> None:
    logins = apply_deployed_users(MEMBER.live_socket, [])
    verifiers: List[str] = []
    with contextlib.suppress(FileNotFoundError), open(saved_file()) as file:
        verifiers = json.load(file)
    set_current_passwords(MEMBER.live_socket, verifiers, roles + logins, pooler_sql)
    with contextlib.suppress(FileNotFoundError):
        os.unlink(saved_file())


def main() -> None:
    """In a repeated run, the data may have been swapped already."""
    rotated = json.loads(sys.stdin.buffer.read().decode("utf-8"))
    verifiers = live_verifiers()
    if (verifiers and major_version(MEMBER.data) != UPGRADE.old_version) or (not verifiers and rotated is None):
        return
    if not verifiers:
        print("PostgreSQL does not respond; the passwords that were rotated since the upgrade are taken from the secrets")
        verifiers = [value for entry in rotated.items() if entry[0] not in patroni_passwords() for value in entry]
    os.umask(0o077)
    write_synced(saved_file() + ".new", json.dumps(verifiers).encode())
    os.rename(saved_file() + ".new", saved_file())
    output_of(run(["sync", os.path.dirname(saved_file())]))
