"""Runs an isolated PostgreSQL server on a restored data directory."""

import glob
import os
import re
import signal
import subprocess
import threading
import time
from contextlib import suppress
from typing import Any, Callable, Dict, List, Optional

from howdah.process import output_of, run, values_of
from howdah.server.layout import copy_directories, refuse_shared_parts, remove_unlinked_parts
from howdah.server.limits import EXCEEDED, origin_limit, replay_limits
from howdah.server.member import MEMBER, program, psql
from howdah.server.redirect import Redirects
from howdah.server.settings import major_version, private_server_settings
from howdah.server.space import SpaceWatch

# TimescaleDB's Apache 2 Edition returns incomplete results from compressed chunks. core/facts/member/community_library.sh has the same query.
COMMUNITY_LIBRARY_SQL = """SELECT '$libdir/timescaledb-tsl-' || extversion FROM pg_extension WHERE extname = 'timescaledb'
    AND (EXISTS (SELECT FROM pg_class WHERE relname ~ '^_materialized_hypertable_') OR EXISTS (SELECT FROM pg_attribute WHERE attname = '_ts_meta_count'))"""


def end_prefetch(scratch: str) -> None:
    """An asynchronous archive-get outlives the server, and would write into the directory while it is removed."""
    for path in glob.glob("/proc/[0-9]*/cmdline"):
        with suppress(OSError), open(path, "rb") as file:
            words = file.read().decode(errors="replace").split("\0")
            if "--lock-path=" + scratch in words and any(word.startswith("archive-get:") for word in words):
                os.kill(int(path.split("/")[2]), signal.SIGKILL)


def added_libraries() -> Dict[str, str]:
    """The copy has the configuration of its backup, but its WAL can create an extension that was preloaded later."""
    if not os.path.exists(MEMBER.data + "/PG_VERSION") or major_version(MEMBER.data) != major_version(MEMBER.copy):
        return {}
    own, live = ([name.strip() for name in run([program("postgres"), "-D", folder, "-C", "shared_preload_libraries"]).stdout.split(",") if name.strip()]
                 for folder in (MEMBER.copy, MEMBER.data))
    return {"shared_preload_libraries": ",".join(live + [name for name in own if name not in live])} if set(live) - set(own) else {}


class Server:
    """PostgreSQL on the copy, reachable only through a socket in the private scratch directory.

    While it replays WAL, or with `watched`, the copy is stopped and removed before it fills a disk.
    """

    def __init__(self, scratch: str, *options: str, watched: bool = False, **settings: str) -> None:
        self.socket = scratch
        self.lines: List[str] = []
        self.limits: Dict[str, int] = {}
        self.segment = ""  # the last one from the archive
        version = major_version(MEMBER.copy)
        settings = dict(private_server_settings(scratch, version), data_directory=MEMBER.copy, log_min_messages="warning", archive_mode="on",
                        **origin_limit(version), **added_libraries(), **settings)
        self.argv = [program("postgres"), "-D", MEMBER.copy, "-p", str(MEMBER.port), *options] + ["--%s=%s" % pair for pair in settings.items()]
        if MEMBER.suffix:
            refuse_shared_parts()
        self.parts = copy_directories()[1:]
        is_replay = MEMBER.suffix and not MEMBER.suffix.startswith(".before-") and os.path.exists(MEMBER.copy + "/recovery.signal")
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
            if re.search("the database system is (starting up|not .*accepting)|Hot standby mode is disabled|waiting for WAL to", line):  # repeated
                continue
            print(line, end="")
            restored = re.search(r'restored log file "([0-9A-F]{24})"', line)
            if restored:
                self.segment = restored.group(1)
            if "restored log file" not in line:
                self.lines.append(line)

    def opens(self, follow: Callable[[str], None] = lambda segment: None) -> bool:
        """Waits for the end of recovery. The unit is stopped if the replay no longer advances."""
        while self.process.poll() is None or self.restarts():
            follow(self.segment)
            if run([program("pg_isready"), "-h", self.socket, "-p", str(MEMBER.port), "-U", "postgres"]).returncode == 0:
                return True
            if self.redirects:
                self.redirects.correct_links()
            time.sleep(0.2)
        return False

    def restarts(self) -> bool:
        """Starts the server again if it has exited at a new tablespace, or at a limit that the primary had raised."""
        self.reader.join()
        log = "".join(self.lines[self.first_line:])
        if self.watch.full or not (self.redirects and self.redirects.add_from(log) or EXCEEDED.search(log) and self.raise_limits()):
            return False
        self.watch.end()
        self.start()
        return True

    def raise_limits(self) -> bool:
        """The replay starts again at the last restartpoint, so a limit that was lowered since must stay as high as it was."""
        former = dict(self.limits)
        for name, value in replay_limits(program("pg_controldata"), MEMBER.copy).items():
            self.limits[name] = max(int(value), former.get(name, 0))
        self.argv += ["--%s=%d" % pair for pair in self.limits.items()]
        return self.limits != former

    def stop(self) -> None:
        if self.process.poll() is None and not self.watch.full:
            self.process.send_signal(signal.SIGINT)  # pg_ctl would give up on a long checkpoint
        self.process.wait()
        end_prefetch(self.socket)
        self.reader.join()
        if self.redirects:
            self.redirects.correct_links()
            remove_unlinked_parts([*self.parts, *self.redirects.parts.values()])  # of tablespaces that the replay has dropped
        self.watch.end()
        if MEMBER.suffix:
            refuse_shared_parts()

    def logged(self, pattern: str) -> Optional[Any]:
        return re.search(pattern, "".join(self.lines))


def unusable_databases(socket: str) -> Dict[str, str]:
    """The error of each database that does not open. Empty if the server itself does not answer."""
    errors, probe = {}, "SELECT count(*) FROM pg_class; " + COMMUNITY_LIBRARY_SQL
    for name in values_of(psql(socket, "SELECT datname FROM pg_database WHERE datallowconn OR datconnlimit = -2").stdout):  # -2: partly dropped
        result = psql(socket, probe, name)
        if "timescaledb-" in result.stderr and socket != MEMBER.live_socket:  # this host has only a newer version of its library
            psql(socket, "ALTER EXTENSION timescaledb UPDATE", name)
            result = psql(socket, probe, name)
        if result.returncode != 0:
            errors[name] = re.split(r"(?:FATAL|ERROR):\s+", result.stderr)[-1].split("\n")[0]
        for library in values_of(result.stdout)[1:]:
            directory = values_of(output_of(psql(socket, "SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'")))[0]
            if not os.path.exists(library.replace("$libdir", directory) + ".so"):
                errors[name] = "its data requires TimescaleDB Community Edition, but %s is not installed" % library
    return errors
