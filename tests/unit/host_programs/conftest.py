"""Temporary PostgreSQL servers, on which the tests run the restore and upgrade programs as Howdah does. They listen only on Unix sockets."""

import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

import pytest

pytest.register_assert_rewrite("migration_tools")
CORE = pathlib.Path(__file__).parents[3] / "core"
sys.path.insert(0, str(CORE / "programs"))
BIN = os.environ.get("HOWDAH_BIN") or max(glob.glob("/usr/lib/postgresql/*/bin/pg_upgrade")).rpartition("/")[0]
VERSION = int(BIN.split("/")[-2])
ACCOUNT = dict(user="postgres", group="postgres", extra_groups=[]) if os.getuid() == 0 else {}
ENVIRONMENT = {"PATH": BIN + ":/usr/bin:/bin", "LC_ALL": "C.UTF-8", "PGUSER": "postgres"}
# The tests' own sessions must work under the settings with which they disturb the programs.
SESSION = "-c statement_timeout=0 -c default_transaction_read_only=off -c role=none -c idle_session_timeout=0"


def call(*argv, stdin="", **variables):
    result = subprocess.run(list(map(str, argv)), input=stdin, capture_output=True, text=True, cwd="/", timeout=240,
                            env=dict(ENVIRONMENT, **variables), **ACCOUNT)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def await_true(condition, seconds=60):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def host_script(path, included=None):
    """With the files that it includes, each once, as hostScript() loads it."""
    included = set() if included is None else included
    if path in included:
        return ""
    included.add(path)
    return re.sub(r"(?m)^\. core/(\S+)$", lambda line: host_script(line[1], included), (CORE / path).read_text())


def install_wal_command(root):
    """Next to the copy of the package. Returns the command."""
    (root / "program.py").write_text("import runpy\nrunpy.run_module('howdah.member.wal_transfer', run_name='__main__')\n")
    script, library = ((CORE / name).read_text() for name in ("plan/member_check/wal_command.sh", "tools/scripts/patroni_python.sh"))
    (root / "pgbackrest-wal").write_text(f"program={root}/program.py\n" + script.replace(". core/tools/scripts/patroni_python.sh", library))
    return f"sh {root}/pgbackrest-wal"


class Result:
    def __init__(self, process):
        self.output = process.stdout + process.stderr
        marked = dict(line.split(" ", 1) for line in self.output.splitlines() if line.startswith("howdah-"))
        self.error, _, self.detail = marked.get("howdah-error", "").partition(" ")
        self.report = json.loads(marked.get("howdah-extracted") or marked.get("howdah-upgrade") or marked.get("howdah-restored") or "{}")
        assert (process.returncode == 0) == (not self.error), self.output


class Member:
    def __init__(self, home, template, settings):
        self.home, self.data = home, home / "data"
        call("mkdir", home)
        call("cp", "-a", template, self.data)
        with open(self.data / "postgresql.conf", "a") as file:
            file.write(f"listen_addresses = ''\nunix_socket_directories = '{home}'\nfsync = off\nwal_level = logical\n{settings}\n")
        (home / "patroni.yml").write_text(json.dumps({"scope": "test-" + home.parent.name, "postgresql": {"data_dir": str(self.data), "authentication": {"replication": {"username": "replicator", "password": "test"}}}}))
        self.start()

    def start(self):
        call("pg_ctl", "-D", self.data, "-l", self.home / "log", "-w", "start")

    def stop(self, mode="fast"):
        call("pg_ctl", "-D", self.data, "-m", mode, "-w", "stop")

    def call(self, *argv, **options):
        return call(*argv, PGHOST=str(self.home), PGOPTIONS=SESSION, PGBACKREST_CONFIG=f"{self.home}/pgbackrest.conf", **options)

    def sql(self, statements, database="postgres"):
        return self.call("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", database, stdin=statements).strip()

    def await_value(self, query, expected):
        deadline = time.monotonic() + 60
        while self.sql(query) != expected and time.monotonic() < deadline:
            time.sleep(0.1)
        assert self.sql(query) == expected

    def dump(self, *options, database="postgres"):
        return [line for line in self.call("pg_dump", *options, database).splitlines() if not line.startswith(("\\restrict", "\\unrestrict"))]

    def run(self, program, suffix, stdin="", **order):
        order = dict(copy=f"{self.data}{suffix}", bin=BIN, port=5432, live_socket=str(self.home), patroni_config=f"{self.home}/patroni.yml") | order
        return Result(subprocess.run([sys.executable, "-B", "-m", "howdah", program, json.dumps(order)], input=stdin, capture_output=True, text=True, cwd="/",
                                     timeout=240, env=dict(ENVIRONMENT, PYTHONPATH=str(self.home.parent), PGBACKREST_CONFIG=f"{self.home}/pgbackrest.conf")))

    def imitate_compressed_timescaledb(self):
        """The catalog rows by which the programs recognize data that requires the Community Edition."""
        self.sql("CREATE TABLE compressed (_ts_meta_count int); INSERT INTO pg_extension VALUES (99999, 'timescaledb', 10, 2200, false, '0.0.1')")

    def create_repository(self):
        """Archives to the pgBackRest stanza "test"."""
        home = self.home
        (home / "pgbackrest.conf").write_text(f"[global]\nrepo1-path={home}/repo\nlock-path={home}\nlog-level-file=off\ncompress-type=none\nstart-fast=y\n"
                                              f"repo1-bundle=y\n[test]\npg1-path={self.data}\npg1-socket-path={home}\n")
        self.sql("ALTER SYSTEM SET archive_mode = on; ALTER SYSTEM SET wal_level = replica;"
                 f"ALTER SYSTEM SET archive_command = 'pgbackrest --config={home}/pgbackrest.conf --stanza=test archive-push %p'")
        self.stop()
        self.start()
        self.call("pgbackrest", "--stanza=test", "stanza-create")

    def back_up(self):
        self.stop()
        call("cp", "-a", self.data, self.home / "backup")
        self.start()

    def recover(self, table, new_name, database="postgres", mode="load"):
        call("rm", "-rf", f"{self.data}.restored")
        call("cp", "-a", self.home / "backup", f"{self.data}.restored")
        return self.run("extract.main", ".restored", mode=mode, database=database, schema="public", table=table, new_schema="public",
                        new_name=new_name, replica_space={})

    def upgrade(self, program, mode, **order):
        """pg_upgrade accepts the same major version on both sides."""
        common = dict(old_version=VERSION, new_version=VERSION, mode=mode, old_bin=BIN, jobs=2, is_leader=True, hard_links=False)
        return self.run("upgrade." + program, ".upgrading", **common | order)


def memory_file_system():
    """The tests copy and sync many small files. None if it is too small, as in most containers, or if TMPDIR is set."""
    state = os.statvfs("/dev/shm")
    is_usable = state.f_bavail * state.f_frsize > 4 << 30 and not state.f_flag & os.ST_NOEXEC
    return "/dev/shm" if is_usable and "TMPDIR" not in os.environ else None


def temporary_directory():
    directory = tempfile.TemporaryDirectory(prefix="howdah-test.", dir=memory_file_system())
    if ACCOUNT:
        shutil.chown(directory.name, "postgres")
    return directory


@pytest.fixture(scope="session")
def template():
    with temporary_directory() as directory:
        call("initdb", "-U", "postgres", "-A", "trust", "--no-sync", "--wal-segsize=1", directory + "/data")
        yield directory + "/data"


@pytest.fixture
def start_member(template):
    """The programs continue as postgres, which may be unable to read the checkout, so they are copied. HOWDAH_PROGRAMS names those of another release."""
    members = []
    with temporary_directory() as directory:
        shutil.copytree(os.environ.get("HOWDAH_PROGRAMS") or CORE / "programs/howdah", directory + "/howdah")

        def start(settings=""):
            members.append(Member(pathlib.Path(directory, str(len(members))), template, settings))
            return members[-1]

        yield start
        for member in members:
            if (member.data / "postmaster.pid").exists():
                member.stop("immediate")


@pytest.fixture
def member(start_member):
    return start_member()


@pytest.fixture
def odd_settings():
    return "".join(f"ALTER ROLE postgres SET {setting};"
                   for setting in ("statement_timeout = 1", "default_transaction_read_only = on", "role = pg_monitor", "temp_file_limit = 0"))


@pytest.fixture
def empty_migration(member, template):
    from migration_tools import Migration, Source

    source = Source(member.home.with_name("source"), template)
    yield Migration(source, member)
    source.stop("immediate")


@pytest.fixture
def migration(empty_migration):
    empty_migration.source.create_shop()
    return empty_migration
