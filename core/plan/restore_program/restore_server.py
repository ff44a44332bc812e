"""Runs an isolated PostgreSQL server on a restored data directory."""

import re
import subprocess
import threading
import time
from typing import Any, Dict, List, Optional

from restore_common import COPY, ORDER, output_of, program, psql, run, values_of, write_synced

# Keeps the copy away from the server that runs on the same host: no port, little memory, no jobs, no subscriptions.
ISOLATION = dict(listen_addresses="", ssl="off", hot_standby="off", huge_pages="off", shared_buffers="128MB", max_worker_processes="0",
                 max_logical_replication_workers="0", synchronous_standby_names="", logging_collector="off", log_destination="stderr",
                 log_timezone="UTC", timezone="UTC", lc_messages="C", ident_file=COPY + "/pg_ident.conf")


class Server:
    """PostgreSQL on the copy, reachable only through a socket in the private scratch directory."""

    def __init__(self, scratch: str, **settings: str) -> None:
        self.socket = scratch
        self.lines: List[str] = []
        write_synced(scratch + "/hba", b"local all postgres trust\n")
        settings = dict(ISOLATION, data_directory=COPY, unix_socket_directories=scratch, hba_file=scratch + "/hba", log_min_messages="warning",
                        archive_mode="on", **settings)
        argv = [program("postgres"), "-D", COPY, "-p", str(ORDER["port"])] + ["--%s=%s" % pair for pair in settings.items()]
        self.process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
        self.reader = threading.Thread(target=self.read_log)
        self.reader.start()

    def read_log(self) -> None:
        for line in self.process.stdout or []:
            print(line, end="")
            if "restored log file" not in line:
                self.lines.append(line)

    def opens(self) -> bool:
        """Waits for the end of recovery. The unit's time limit bounds the wait."""
        while self.process.poll() is None:
            if run([program("pg_isready"), "-h", self.socket, "-p", str(ORDER["port"]), "-U", "postgres"]).returncode == 0:
                return True
            time.sleep(0.5)
        return False

    def stop(self) -> None:
        if self.process.poll() is None:
            output_of(run([program("pg_ctl"), "-D", COPY, "-m", "fast", "-w", "-t", "3600", "stop"]))
        self.process.wait()
        self.reader.join()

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


def apply_passwords(server: Server) -> None:
    """The backup may predate a rotation. The running member's verifiers are preferred; Patroni's file has the passwords of its own roles."""
    import yaml  # type: ignore  # a dependency of Patroni, whose interpreter runs this script

    with open(ORDER["patroni_config"], encoding="utf-8") as file:
        passwords = {account["username"]: account["password"] for account in yaml.safe_load(file)["postgresql"]["authentication"].values()}
    live = values_of(psql(ORDER["live_socket"], "SELECT rolname, rolpassword FROM pg_authid WHERE rolpassword IS NOT NULL").stdout)
    passwords.update((role, verifier) for role, verifier in zip(live[::2], live[1::2]) if role in ORDER["roles"])

    def literal(text: str) -> str:
        return "convert_from(decode('%s', 'hex'), 'UTF8')" % str(text).encode("utf-8", "surrogateescape").hex()

    change = "SELECT format('ALTER ROLE %%I PASSWORD %%L', rolname, %s) FROM pg_roles WHERE rolname = %s \\gexec\n"
    output_of(psql(server.socket, "".join(change % (literal(password), literal(role)) for role, password in passwords.items())))
