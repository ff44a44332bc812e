"""Runs an isolated PostgreSQL server on a restored data directory."""

import json
import os
import re
import signal
import subprocess
import sys
import threading
import time
from typing import Any, Dict, List, Optional

from restore_common import COPY, ORDER, output_of, program, psql, run, values_of, write_synced
from restore_layout import LIVE, SUFFIX, copy_directories, patroni_settings, refuse_shared_parts, remove_unlinked_parts
from restore_redirect import Redirects
from restore_settings import major_version, private_server_settings
from restore_space import SpaceWatch

SAVED_STATE = LIVE + ".saved-state"


class Server:
    """PostgreSQL on the copy, reachable only through a socket in the private scratch directory.

    While it replays WAL, or with `watched`, the copy is stopped and removed before it fills a disk.
    """

    def __init__(self, scratch: str, *options: str, watched: bool = False, **settings: str) -> None:
        self.socket = scratch
        self.lines: List[str] = []
        settings = dict(private_server_settings(scratch, major_version(COPY)), data_directory=COPY, log_min_messages="warning", archive_mode="on", **settings)
        self.argv = [program("postgres"), "-D", COPY, "-p", str(ORDER["port"]), *options] + ["--%s=%s" % pair for pair in settings.items()]
        if SUFFIX:
            refuse_shared_parts()
        self.parts = copy_directories()[1:]
        is_replay = SUFFIX and not SUFFIX.startswith(".before-") and os.path.exists(COPY + "/recovery.signal")
        self.redirects = Redirects(scratch) if is_replay else None
        self.is_watched = watched or bool(is_replay)
        self.start()

    def start(self) -> None:
        options = self.redirects.process_options() if self.redirects else {}
        self.first_line = len(self.lines)
        self.process = subprocess.Popen(self.argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace", **options)
        self.reader = threading.Thread(target=self.read_log)
        self.reader.start()
        growing = [*copy_directories(), *(self.redirects.parts.values() if self.redirects else [])] if self.is_watched else []
        self.watch = SpaceWatch(growing, lambda: self.process.send_signal(signal.SIGQUIT))

    def read_log(self) -> None:
        for line in self.process.stdout or []:
            if re.search("the database system is (starting up|not .*accepting)|Hot standby mode is disabled", line):  # the answers to opens()
                continue
            print(line, end="")
            if "restored log file" not in line:
                self.lines.append(line)

    def opens(self) -> bool:
        """Waits for the end of recovery. The unit's time limit bounds the wait."""
        while self.process.poll() is None or self.restarts():
            if run([program("pg_isready"), "-h", self.socket, "-p", str(ORDER["port"]), "-U", "postgres"]).returncode == 0:
                return True
            if self.redirects:
                self.redirects.correct_links()
            time.sleep(0.2)
        return False

    def restarts(self) -> bool:
        """Starts the server again if it has exited at a new tablespace."""
        self.reader.join()
        if not self.redirects or self.watch.full or not self.redirects.add_from("".join(self.lines[self.first_line:])):
            return False
        self.watch.end()
        self.start()
        return True

    def stop(self) -> None:
        if self.process.poll() is None and not self.watch.full:
            output_of(run([program("pg_ctl"), "-D", COPY, "-m", "fast", "-w", "-t", "3600", "stop"]))
        self.process.wait()
        self.reader.join()
        if self.redirects:
            self.redirects.correct_links()
            remove_unlinked_parts([*self.parts, *self.redirects.parts.values()])  # of tablespaces that the replay has dropped
        self.watch.end()
        if SUFFIX:
            refuse_shared_parts()

    def logged(self, pattern: str) -> Optional[Any]:
        return re.search(pattern, "".join(self.lines))


def unusable_databases(socket: str) -> Dict[str, str]:
    """The error of each database that does not open. Empty if the server itself does not answer."""
    errors = {}
    for name in values_of(psql(socket, "SELECT datname FROM pg_database WHERE datallowconn OR datconnlimit = -2").stdout):  # -2: partly dropped
        result = psql(socket, "SELECT count(*) FROM pg_class", name)
        if "timescaledb-" in result.stderr and socket != ORDER["live_socket"]:  # this host has only a newer version of its library
            psql(socket, "ALTER EXTENSION timescaledb UPDATE", name)
            result = psql(socket, "SELECT count(*) FROM pg_class", name)
        if result.returncode != 0:
            errors[name] = re.split(r"(?:FATAL|ERROR):\s+", result.stderr)[-1].split("\n")[0]
    return errors


def live_state() -> Dict[str, List[str]]:
    """What a restore needs to know of the running member. An in-place restore has stopped that member, and reads the saved state."""
    if SUFFIX == ".restoring" and os.path.exists(SAVED_STATE):
        with open(SAVED_STATE) as file:
            return dict(json.load(file))
    verifiers = psql(ORDER["live_socket"], "SELECT rolname, rolpassword FROM pg_authid WHERE rolpassword IS NOT NULL")
    return {"verifiers": values_of(verifiers.stdout), "unusable": sorted(unusable_databases(ORDER["live_socket"]))}


def save_live_state() -> None:
    state = live_state()
    if not state["verifiers"]:
        sys.exit("could not read the roles of the running member; start it, or choose another one")
    os.umask(0o077)
    write_synced(SAVED_STATE, json.dumps(state).encode())
    output_of(run(["sync", os.path.dirname(SAVED_STATE)]))


def patroni_passwords() -> Dict[str, str]:
    return {account["username"]: account["password"] for account in patroni_settings()["authentication"].values()}


def set_passwords(socket: str, passwords: Dict[str, str]) -> None:
    def literal(text: str) -> str:
        return "convert_from(decode('%s', 'hex'), 'UTF8')" % str(text).encode("utf-8", "surrogateescape").hex()

    change = "SELECT format('ALTER ROLE %%I PASSWORD %%L', rolname, %s) FROM pg_roles WHERE rolname = %s \\gexec\n"
    output_of(psql(socket, "SET synchronous_commit = local;\n" + "".join(change % (literal(password), literal(role)) for role, password in passwords.items())))


def apply_passwords(server: Server) -> None:
    """The backup may predate a rotation. The running member's verifiers are preferred; Patroni's file has the passwords of its own roles."""
    passwords = patroni_passwords()
    live = live_state()["verifiers"]
    passwords.update((role, verifier) for role, verifier in zip(live[::2], live[1::2]) if role in ORDER["roles"])
    # The backup may also predate the pooler, or come from a cluster that had one: pg_hba.conf would no longer restrict that role.
    output_of(psql(server.socket, ORDER.get("pooler_sql") or
                   "SELECT 'ALTER ROLE howdah_pooler NOLOGIN' FROM pg_roles WHERE rolname = 'howdah_pooler' \\gexec\n"))
    set_passwords(server.socket, passwords)
