"""Writes settings to the dynamic configuration and to a member, without a running server or Patroni."""

import copy
import json
import os
import signal
import time
from typing import Any, Callable, Dict, Optional

from howdah.patroni import configured_etcd, keys_directory, local_api
from howdah.process import Stop
from howdah.settings.config import AUTO_FILE, CLUSTER, RULES, SYSTEM, Member, Patch
from howdah.settings.config import (
    cached_section,
    parse_line,
    part_of,
    patroni_document,
    read_text,
    with_lines,
    write_text,
)
from howdah.settings.host_limits import postmaster_of
from howdah.settings.live import login_error

Dynamic = Dict[str, Any]


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def edit_dynamic(member: Member, edit: Callable[[Dynamic], None]) -> Optional[Dynamic]:
    """Returns the result. None if the DCS has no configuration: the first leader then writes its own copy."""
    document = patroni_document(member)
    if "etcd3" not in document:
        raise Stop("settings-store", "cannot read the address of etcd from " + member.patroni_file)
    etcd, key = configured_etcd(document, 5), keys_directory(member.cluster) + "/config"
    try:
        for _ in range(10):
            text = etcd.get(key)
            if not text:
                return None
            old = json.loads(text)
            new: Dynamic = copy.deepcopy(old)
            edit(new)
            if new == old or etcd.replace(key, text, json.dumps(new, separators=(",", ":"))):
                return new
    except ConnectionError as error:
        raise Stop("settings-store", str(error)) from None
    raise Stop("settings-store", "something else keeps changing the dynamic configuration")


def apply_to_dynamic(dynamic: Dynamic, patch: Patch) -> None:
    values = part_of(patch, CLUSTER)
    if values:
        parameters = dynamic.setdefault("postgresql", {}).setdefault("parameters", {})
        spelled = {name.lower(): name for name in parameters}
        for name, value in values.items():
            if value is None:
                parameters.pop(spelled.get(name), None)
            elif str(parameters.get(spelled.get(name))) != value:
                parameters[spelled.get(name, name)] = value
    rules = patch.get(RULES)
    if rules:
        dynamic.setdefault("postgresql", {})["pg_hba"] = rules.split("\n")


def missing_values(text: str, values: Dict[str, Optional[str]], adds: bool) -> Dict[str, Optional[str]]:
    """Without `adds`, only the parameters that the text has are considered."""
    present = dict(filter(None, map(parse_line, text.splitlines())))
    return {name: value for name, value in values.items() if present.get(name) != value and (adds or name in present)}


def rewrite(path: str, values: Dict[str, Optional[str]], adds: bool) -> bool:
    """False if the file has these values already."""
    text = read_text(path)
    values = missing_values(text, values, adds)
    if values:
        write_text(path, with_lines(text, values))
    return bool(values)


def signal_server(member: Member, number: int) -> None:
    pid = postmaster_of(member)
    if pid:
        os.kill(pid, number)


def unlock(member: Member, patch: Patch, may_stop: bool) -> bool:
    """Patroni applies a change through a session, so a server that accepts no login must get it directly.

    With `may_stop`, one that needs a restart for it is stopped, and Patroni starts it. False if logins work.
    """
    if not postmaster_of(member) or not login_error(member):
        return False
    # Patroni leaves out a parameter that the server does not know, so none is added.
    has_changed = rewrite(member.data + "/postgresql.conf", part_of(patch, CLUSTER), False)
    if patch.get(RULES):
        write_text(member.data + "/pg_hba.conf", "%s\n" % patch[RULES])
    signal_server(member, signal.SIGHUP)
    if has_changed and not wait_until(lambda: not login_error(member), 5) and may_stop:
        if "the database system is" not in login_error(member):
            signal_server(member, signal.SIGINT)
            wait_until(lambda: not postmaster_of(member), 30)
    return True


def apply_to_member(member: Member, patch: Patch, dynamic: Optional[Dynamic], may_stop: bool) -> None:
    """`dynamic` is what the DCS has now."""
    if rewrite(member.data + AUTO_FILE, part_of(patch, SYSTEM), True):
        signal_server(member, signal.SIGHUP)
    was_locked_out = unlock(member, patch, may_stop)
    patroni = local_api(patroni_document(member), 5)
    if dynamic is None or not postmaster_of(member) or not patroni.status().state:
        return
    # Until Patroni has read the change, it can write the former values again.
    section = dynamic.get("postgresql")
    wait_until(lambda: cached_section(member) == section, int(dynamic.get("loop_wait", 10)) + 5)
    if unlock(member, patch, may_stop) or was_locked_out:
        patroni.send("POST", "/reload")  # it does not repeat a reload that has failed


def await_logins(member: Member, patch: Patch, dynamic: Optional[Dynamic], may_stop: bool, seconds: int) -> None:
    """Follows apply_to_member(), and repeats it if Patroni has written the former values again."""

    def accepts_logins() -> bool:
        if not login_error(member):
            return True
        if missing_values(read_text(member.data + "/postgresql.conf"), part_of(patch, CLUSTER), False):
            apply_to_member(member, patch, dynamic, may_stop)
        return False

    if seconds and not wait_until(accepts_logins, seconds):
        raise Stop("member-down", login_error(member))
