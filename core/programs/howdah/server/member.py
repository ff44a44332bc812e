"""The part of the order that every program has: where the member's data, its copy and PostgreSQL's programs are."""

import os
import subprocess
from typing import Any, Dict

from howdah.order import Order
from howdah.process import run
from howdah.server.settings import major_version, session_options


class MemberOrder(Order):
    copy: str  # the data directory that the program works on; "" = the member's own
    bin: str  # "" = that of the copy's version
    port: int
    live_socket: str = ""  # the socket directory of the running member
    patroni_config: str = ""  # "" = there is no member, and the program keeps its user
    only_copy: bool = True  # the copy will not replace the member's data
    own_disk: bool = False  # the copy's tablespaces and WAL are next to it, wherever the member has its own
    # For a host without a data directory; by default, as in the backup.
    wal: str = ""
    tablespaces: Dict[str, str] = {}  # the location of each, by name

    def derive(self) -> None:
        self.data: str = patroni_settings()["data_dir"].rstrip("/") if self.patroni_config else ""
        self.copy = self.copy or self.data
        is_beside = self.data and (self.copy + ".").startswith(self.data + ".")
        self.suffix = self.copy[len(self.data):] if is_beside else "." + os.path.basename(self.copy)  # "" = the copy is the data directory


MEMBER = MemberOrder()


def patroni_file() -> Dict[str, Any]:
    import yaml  # type: ignore  # a dependency of Patroni, whose interpreter runs this program

    with open(MEMBER.patroni_config, encoding="utf-8") as file:
        return dict(yaml.safe_load(file))


def patroni_settings() -> Dict[str, Any]:
    return dict(patroni_file()["postgresql"])


def program(name: str) -> str:
    if MEMBER.bin and os.access(MEMBER.bin + "/" + name, os.X_OK):
        return "%s/%s" % (MEMBER.bin, name)
    version = major_version(MEMBER.copy)
    folders = ["/usr/lib/postgresql/%d/bin" % version, "/usr/pgsql-%d/bin" % version]
    return next((folder + "/" + name for folder in folders if os.access(folder + "/" + name, os.X_OK)), name)


def session(socket: str, **settings: str) -> Dict[str, str]:
    """The environment of a maintenance session on the server with this socket directory."""
    try:
        with open("%s/.s.PGSQL.%d.lock" % (socket, MEMBER.port), "rb") as lock:
            version = major_version(os.fsdecode(lock.read().split(b"\n")[1]))
    except (OSError, IndexError):
        version = 0  # the connection will fail, and say why
    return dict(PGHOST=socket, PGPORT=str(MEMBER.port), PGUSER="postgres", PGOPTIONS=session_options(version, True, **settings))


def psql(socket: str, statements: str, database: str = "postgres") -> "subprocess.CompletedProcess[str]":
    """The statements can contain passwords, and are not logged."""
    unlogged = {"log_statement": "none", "log_min_messages": "panic", "log_min_error_statement": "panic", "pg_stat_statements.track_utility": "off"}
    return run([program("psql"), "-XAtqw0z", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse"], statements, PGDATABASE=database,
               PGCLIENTENCODING="SQL_ASCII", PGCONNECT_TIMEOUT="60", **session(socket, search_path="pg_catalog", **unlogged))
