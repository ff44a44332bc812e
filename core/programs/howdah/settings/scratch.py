"""Lets PostgreSQL judge a configuration in a scratch directory."""

import glob
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from contextlib import contextmanager, suppress
from typing import Dict, Iterator, List, NamedTuple, Optional

from howdah.settings.config import BASE, CLUSTER, LINE, LOCAL, RULES, SYSTEM, Config, Member
from howdah.settings.config import read_text, setting_line
from howdah.settings.host_limits import MIB, file_error, memory_error

PREFIX = "howdah-trial-"
SECONDS = 20  # for each program; a scratch server ends by itself after three times as long
MEMBER_SESSIONS = 4  # of Patroni, the member check and a backup
MOST_MEMORY = 256 * MIB
ENVIRONMENT = {"PATH": os.environ.get("PATH", "/usr/bin:/bin"), "LC_ALL": "C.UTF-8"}

# The server still validates the values in the files that these override.
MESSAGES = dict(lc_messages="C", log_line_prefix="", log_destination="stderr", log_min_messages="warning")
ISOLATION = dict(
    listen_addresses="",
    cluster_name="howdah-trial",
    archive_mode="off",
    synchronous_standby_names="",
    autovacuum="off",
    max_worker_processes="0",
    max_logical_replication_workers="0",
    fsync="off",
    huge_pages="off",
    shared_buffers="2MB",
    wal_buffers="256kB",
    min_dynamic_shared_memory="0",
    max_connections="20",
    superuser_reserved_connections="0",
    max_locks_per_transaction="64",
    max_pred_locks_per_transaction="10",
    max_prepared_transactions="0",
)
# Files that would make the scratch server recover, replicate, or take another server for itself.
NOT_COPIED = re.compile(
    r"postmaster\.|.*\.signal$|backup_|tablespace_map|recovery\.|current_logfiles|PG_VERSION|patroni\.|howdah\."
    r"|postgresql\.(auto\.)?conf|pg_hba\.conf"
)
PROGRESS = re.compile(r"LOG: +(starting Postgre|listening on|database system|redirecting log|ending log output)")
SUMMARY = re.compile(r"contains errors|could not load (pg_hba|\S+\.conf)|no socket created")
# An ordinary transaction takes a moment, and so does its client between two statements.
TRANSACTION = (
    "\\! sleep 0.03\nBEGIN;\nINSERT INTO public.trial SELECT 1 FROM pg_sleep(0.03);\n\\! sleep 0.03\nCOMMIT;\n"
)
# Without pg_settings, Patroni applies no change, and restarts a replica in every cycle. It has its own statement_timeout.
PATRONI_QUERY = "SELECT pg_catalog.count(*) FROM pg_catalog.pg_settings"
PATRONI_SESSION = {"PGOPTIONS": "-c statement_timeout=0"}
NOT_APPLIED = """SELECT min(name) FROM pg_file_settings JOIN pg_settings USING (name)
    WHERE error IS NOT NULL AND context = 'user' AND source = 'override'"""


class CannotRun(Exception):
    """The trial says nothing about the configuration."""


class Failure(NamedTuple):
    message: str
    is_fatal: bool = True  # False: clients can log in, but not work

    def is_like(self, other: Optional["Failure"]) -> bool:
        """Line numbers and sizes change with unrelated settings."""
        return other is not None and re.sub(r"\d+", "", self.message) == re.sub(r"\d+", "", other.message)


def call(argv: List[str], stdin: str = "", **variables: str) -> "subprocess.CompletedProcess[str]":
    try:
        return subprocess.run(
            argv,
            input=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
            errors="replace",
            env=dict(ENVIRONMENT, **variables),
            cwd="/",
            timeout=SECONDS,
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise CannotRun(str(error)) from None


def decisive_message(log: str) -> str:
    """The FATAL message, or the one that it sums up, with its detail."""
    entries = re.sub(r"(?m)^(LOG|WARNING|ERROR|FATAL|PANIC|postgres):", "\0\\g<0>", log).split("\0")
    entries = [entry for entry in entries if entry.strip() and not PROGRESS.match(entry)]
    fatal = next((entry for entry in entries if re.match("FATAL|PANIC|ERROR|postgres", entry)), "")
    chosen = fatal if fatal and not SUMMARY.search(fatal) else "".join(entries[:1])
    lines = [line for line in chosen.splitlines() if not line.startswith(("HINT:", "STATEMENT:"))]
    return " ".join(re.sub(r"^(LOG|WARNING|ERROR|FATAL|PANIC|postgres): +", "", " ".join(lines)).split())


class Scratch:
    def __init__(self, member: Member, directory: str, dropped_slots: List[str]) -> None:
        self.member, self.directory, self.dropped_slots = member, directory, dropped_slots
        self.data = directory + "/data"
        self.skipped = ""  # why the server could not be started

    @property
    def version(self) -> int:
        return int(read_text(self.member.data + "/PG_VERSION").partition(".")[0] or 0)

    def use_empty_data(self) -> None:
        """For a member that has no data directory yet."""
        self.member = self.member._replace(data=self.empty_cluster())

    def program(self, name: str) -> str:
        return os.path.join(self.member.bin, name)

    def judge(self, config: Config) -> Optional[Failure]:
        failure = self.judge_files(config)
        if failure is None and not self.skipped:
            try:
                failure = self.judge_start(config)
            except (CannotRun, OSError) as error:
                self.skipped = str(error)
        return failure and Failure(failure.message.replace(self.data, self.member.data), failure.is_fatal)

    def write_files(self, config: Config) -> None:
        for name in os.listdir(self.member.data):  # for relative paths, such as server.crt
            path = os.path.join(self.member.data, name)
            with suppress(OSError):
                if os.path.isfile(path) and os.path.getsize(path) < MIB and not NOT_COPIED.match(name):
                    shutil.copy(path, self.data)
        lines = ["include " + setting_line("", config[BASE, ""]).partition("= ")[2]] if (BASE, "") in config else []
        lines += [setting_line(key[1], config[key]) for part in (CLUSTER, LOCAL) for key in config if key[0] == part]
        own = [setting_line(name, value) for (source, name), value in config.items() if source == SYSTEM]
        own += [value for (source, _), value in config.items() if source == LINE]
        # Patroni's file has a header of two lines, so errors have the same line numbers.
        rules = "local all howdah_trial,postgres trust\n\n%s\n" % config.get(RULES, "")
        files = {"postgresql.conf": "\n".join(lines), "postgresql.auto.conf": "\n".join(own), "pg_hba.conf": rules}
        for name, text in files.items():
            with open(os.path.join(self.data, name), "w", encoding="utf-8", errors="surrogateescape") as file:
                file.write(text + "\n")

    def postgres(self, **settings: str) -> List[str]:
        places = dict(
            data_directory=self.data,
            hba_file=self.data + "/pg_hba.conf",
            external_pid_file=self.directory + "/pid",
            unix_socket_directories=self.directory,
            port="5432",
        )
        options = ["--%s=%s" % pair for pair in {**MESSAGES, **places, **settings}.items()]
        return [self.program("postgres"), "-D", self.data] + options

    def show(self, name: str, **settings: str) -> "subprocess.CompletedProcess[str]":
        """The server exits before it allocates memory or opens a socket."""
        return call(self.postgres(**settings) + ["-C", name])

    def client_connections(self) -> int:
        """Of the files that were written last. Sessions of superusers count against these too."""
        reserved = ["superuser_reserved_connections"] + ["reserved_connections"] * (self.version >= 16)
        return int(self.show("max_connections").stdout) - sum(int(self.show(name).stdout) for name in reserved)

    def wal_size_error(self) -> Optional[str]:
        """`postgres -C` reads the control file, and so checks this, only from PostgreSQL 15 on."""
        control = call([self.program("pg_controldata"), self.data]).stdout
        for segment in re.findall(r"Bytes per WAL segment: +(\d+)", control):
            for name in ("min_wal_size", "max_wal_size"):
                if int(self.show(name).stdout) * MIB < 2 * int(segment):
                    return '"%s" must be at least twice "wal_segment_size"' % name
        return None

    def renew(self) -> None:
        shutil.rmtree(self.data, ignore_errors=True)

    def judge_files(self, config: Config) -> Optional[Failure]:
        """With the real values and the real control file."""
        error = file_error(self.member)
        if error:
            return Failure(error)
        self.renew()
        os.makedirs(self.data + "/global")
        for name in ("PG_VERSION", "global/pg_control"):
            shutil.copy(os.path.join(self.member.data, name), os.path.join(self.data, name))
        self.write_files(config)
        os.chmod(self.data, 0o700)
        size = self.show("shared_memory_size" if self.version >= 15 else "shared_buffers")
        if size.returncode != 0:
            return Failure(decisive_message(size.stderr))
        error = self.wal_size_error() if self.version < 15 else None
        if error:
            return Failure(error)
        connections = self.client_connections()
        if connections <= MEMBER_SESSIONS:
            text = "max_connections, less the reserved_connections and superuser_reserved_connections, leaves %d"
            return Failure(text % connections + " connections, which the cluster's own sessions need")
        needed = int(size.stdout.split()[-1]) * (MIB if self.version >= 15 else 8192)
        huge_pages = self.show("huge_pages").stdout.strip()
        page_size = int(self.show("huge_page_size").stdout.strip() or 0) << 10 if huge_pages == "on" else 0
        error = memory_error(self.member, needed, huge_pages, page_size)
        return Failure(error) if error else None

    def empty_cluster(self) -> str:
        """initdb takes longer than the rest of the trial, so its result is kept."""
        built = os.stat(self.program("postgres"))
        name = "trial-%d-%d" % (built.st_ino, built.st_mtime)
        kept, own = os.path.join(self.member.cache, name), os.path.join(self.directory, name)
        if self.member.cache and os.path.isdir(kept):
            return kept
        if os.path.isdir(own):
            return own
        new = own + ".new"
        options = ["-D", new, "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync", "--wal-segsize=1"]
        sql = "CREATE ROLE howdah_trial LOGIN\nCREATE TABLE trial (n int)\nGRANT INSERT ON trial TO howdah_trial\n"
        for argv, stdin in (
            ([self.program("initdb")] + options, ""),
            ([self.program("postgres"), "--single", "-F", "-c", "exit_on_error=on", "-D", new, "postgres"], sql),
        ):
            result = call(argv, stdin)
            if result.returncode != 0:
                raise CannotRun(result.stderr.strip().rpartition("\n")[2])
        for template in sorted(glob.glob(new + "/base/*"), key=lambda path: int(os.path.basename(path)))[:-1]:
            shutil.rmtree(template)
        os.rename(new, own)
        if self.member.cache and os.access(self.member.cache, os.W_OK):
            self.keep(own, kept)
        return own

    def keep(self, directory: str, place: str) -> None:
        for old in glob.glob(glob.escape(self.member.cache) + "/trial-*"):
            if not old.startswith(place):
                shutil.rmtree(old, ignore_errors=True)
        partial = "%s.%d" % (place, os.getpid())
        with suppress(OSError):
            shutil.copytree(directory, partial)
            os.rename(partial, place)
        shutil.rmtree(partial, ignore_errors=True)

    def copy_limited_state(self) -> None:
        """The server refuses to start if its slots or replication origins exceed the limits."""
        for state in glob.glob(glob.escape(self.member.data) + "/pg_replslot/*/state"):
            slot = os.path.basename(os.path.dirname(state))
            if slot not in self.dropped_slots and not slot.endswith(".tmp"):
                with suppress(FileNotFoundError), open(state, "rb") as source:
                    os.mkdir("%s/pg_replslot/%s" % (self.data, slot))
                    with open("%s/pg_replslot/%s/state" % (self.data, slot), "wb") as copy:
                        copy.write(source.read())
        with suppress(FileNotFoundError):
            shutil.copy(self.member.data + "/pg_logical/replorigin_checkpoint", self.data + "/pg_logical")

    def isolation(self) -> Dict[str, str]:
        settings = dict(ISOLATION)
        settings.update({"reserved_connections": "0"} if self.version >= 16 else {})
        settings.update({"stats_temp_directory": "pg_stat_tmp"} if self.version < 15 else {})
        # The server gets the real log directory only to report that it cannot write there.
        logs = os.path.join(self.member.data, self.show("log_directory").stdout.strip())
        if os.access(logs if os.path.exists(logs) else os.path.dirname(logs.rstrip("/")), os.W_OK | os.X_OK):
            logs = self.data + "/log"
        return dict(settings, log_directory=logs)

    def judge_start(self, config: Config) -> Optional[Failure]:
        """On an empty cluster, with little memory and no port."""
        template = self.empty_cluster()
        self.renew()
        shutil.copytree(template, self.data)
        self.write_files(config)
        self.copy_limited_state()
        settings = self.isolation()
        size = self.show("shared_memory_size", **settings).stdout.split() if self.version >= 15 else []
        if size and int(size[-1]) * MIB > MOST_MEMORY:
            raise CannotRun("a scratch server would need %s MB of memory" % size[-1])
        log = self.directory + "/log"
        with open(log, "wb") as output:
            argv = ["timeout", "-s", "QUIT", str(3 * SECONDS)] + self.postgres(**settings)
            server = subprocess.Popen(
                argv, stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=ENVIRONMENT, cwd="/"
            )
        try:
            if self.becomes_ready(server):
                return self.judge_client() or self.judge_patroni() or self.judge_reload()
        finally:
            self.stop(server)
        files = [log] + glob.glob(glob.escape(self.data) + "/log/*")
        message = decisive_message("".join(map(read_text, files)))
        if not message or re.search("No space left|Disk quota|Cannot allocate memory|could not fork", message):
            raise CannotRun(message or "the scratch server exited without a message")
        return Failure(message)

    def becomes_ready(self, server: "subprocess.Popen[bytes]") -> bool:
        deadline = time.monotonic() + SECONDS
        while server.poll() is None:
            if "\nready" in read_text(self.data + "/postmaster.pid"):
                return True
            if time.monotonic() > deadline:
                raise CannotRun("the scratch server did not start within %d s" % SECONDS)
            time.sleep(0.01)
        return False

    def stop(self, server: "subprocess.Popen[bytes]") -> None:
        if server.poll() is None:
            server.send_signal(signal.SIGQUIT)
        server.wait()

    def psql(self, role: str, script: str, **variables: str) -> "subprocess.CompletedProcess[str]":
        argv = [self.program("psql"), "-XAtqw", "-v", "ON_ERROR_STOP=1", "-h", self.directory, "-p", "5432"]
        return call(argv + ["-U", role, "postgres"], script, PGCONNECT_TIMEOUT="10", **variables)

    def judge_patroni(self) -> Optional[Failure]:
        error = re.search(r"ERROR: +(.*)", self.psql("postgres", PATRONI_QUERY, **PATRONI_SESSION).stderr)
        return Failure("Patroni cannot read pg_settings: " + error.group(1)) if error else None

    def judge_reload(self) -> Optional[Failure]:
        """A start ignores some values that a running server rejects, such as those of a single transaction."""
        name = self.psql("postgres", NOT_APPLIED).stdout.strip()
        return Failure("%s cannot be set in the configuration of a running server" % name, False) if name else None

    def judge_client(self) -> Optional[Failure]:
        """The session has the default settings, as an application's has."""
        result = self.psql("howdah_trial", "\\echo in\n" + TRANSACTION)
        if result.returncode == 0:
            return None
        reason = re.search(r"(?:FATAL|ERROR): +(.*)|failed: (.*)", result.stderr.replace("failed: FATAL", "FATAL"))
        message = (reason.group(1) or reason.group(2)) if reason else result.stderr.strip().partition("\n")[0]
        return Failure(message, False) if result.stdout.startswith("in") else Failure("login fails: " + message)


@contextmanager
def scratch_of(member: Member, dropped_slots: Optional[List[str]] = None) -> Iterator[Scratch]:
    """Also removes what a trial that was killed has left."""
    parent = os.environ.get("TMPDIR", "/var/tmp")
    for old in glob.glob(os.path.join(parent, PREFIX + "*")):
        with suppress(OSError):
            if os.lstat(old).st_uid == os.getuid() and time.time() - os.lstat(old).st_mtime > 30 * SECONDS:
                shutil.rmtree(old)
    directory = tempfile.mkdtemp(prefix=PREFIX, dir=parent)
    try:
        yield Scratch(member, directory, dropped_slots or [])
    finally:
        shutil.rmtree(directory, ignore_errors=True)
