"""pg_dump and pg_restore, through a directory next to the member's data."""

import contextlib
import hashlib
import os
import re
import subprocess
import tempfile
from typing import Callable, Iterator, List, Optional, Tuple

from howdah.migrate.order import REQUEST
from howdah.migrate.servers import SOURCE
from howdah.process import Stop, output_of, run
from howdah.server.connection import Server
from howdah.server.member import MEMBER, program
from howdah.server.sandbox import as_root, create_as_root
from howdah.server.space import reserve_of


def spare_space(folder: str) -> int:
    disk = os.statvfs(folder)
    return disk.f_bavail * disk.f_frsize - reserve_of(disk.f_blocks * disk.f_frsize)


def require_spare_space() -> None:
    for folder in (MEMBER.data, MEMBER.data + "/pg_wal/", os.path.dirname(MEMBER.data)):
        if spare_space(folder) < 0:
            raise Stop("migration-space", folder)


def archive_path(purpose: str) -> str:
    """Root creates this directory, and postgres can write the request."""
    return "%s/%s_%s" % (os.path.dirname(MEMBER.data), os.path.basename(REQUEST["prefix"]), purpose)


def remove_archive(path: str) -> None:
    if os.path.isdir(path):
        for name in os.listdir(path):
            os.unlink(os.path.join(path, name))
        with as_root():
            os.rmdir(path)


@contextlib.contextmanager
def new_archive(purpose: str = "dump") -> Iterator[str]:
    path = archive_path(purpose)
    remove_archive(path)
    create_as_root(path, MEMBER.data)
    try:
        yield path
    finally:
        remove_archive(path)


def attempt_tool(server: Server, tool: str, database: str, options: List[str], tick: Optional[Callable[[], None]] = None, stdin: str = "") -> Tuple[int, str]:
    """Returns its exit code and its messages. It is terminated before it fills a disk; the unit's time limit bounds the wait."""
    with tempfile.TemporaryFile() as errors, tempfile.TemporaryFile() as given:
        given.write(stdin.encode("utf-8"))
        given.seek(0)
        process = server.start(tool, database, options, stdin=given, stdout=errors, stderr=errors)
        try:
            while process.poll() is None:
                require_spare_space()
                if tick:
                    tick()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(0.5)
        finally:
            process.terminate()
            process.wait()
        errors.seek(0)
        return process.returncode, errors.read().decode("utf-8", "replace")


def run_tool(server: Server, tool: str, database: str, options: List[str], tick: Optional[Callable[[], None]] = None) -> None:
    code, text = attempt_tool(server, tool, database, options, tick)
    if code != 0:
        print(text, end="")
        raise server.failure(text or "%s exited with code %d" % (tool, code), database)


def dump(database: str, archive: str, options: List[str], tick: Optional[Callable[[], None]] = None) -> None:
    """It does not wait long for a lock, because the source's own sessions would queue behind it."""
    run_tool(SOURCE, "pg_dump", database, ["--format=directory", "--file=" + archive, "--no-sync", "--no-publications", "--no-subscriptions",
                                           "--lock-wait-timeout=60s", *options], tick)


def entries_of(archive: str, *options: str) -> List[str]:
    return [line for line in output_of(run([program("pg_restore"), "--list", *options, archive])).split("\n") if re.match(r"\d+; \d+ \d+ ", line)]


def selection(archive: str, entries: List[str]) -> str:
    """The option of pg_restore that restores these."""
    with open(archive + "/selection", "w", encoding="utf-8", errors="surrogateescape") as file:
        file.writelines(line + "\n" for line in entries)
    return "--use-list=" + file.name


def schema_in(archive: str) -> str:
    """Without the parts that differ between two dumps of the same schema, and without large objects, which are data."""
    text = output_of(run([program("pg_restore"), "--schema-only", "--file=-", archive]))
    return re.sub(r"(?m)^(-- Dumped |\\(un)?restrict ).*\n", "", text)


def fingerprint(schema: str) -> str:
    return hashlib.sha256(schema.encode("utf-8", "surrogateescape")).hexdigest()


def changed_objects(before: str, after: str) -> List[str]:
    one, other = (set(text.split("\n-- Name: ")[1:]) for text in (before, after))
    return sorted({entry.split(";")[0] for entry in one ^ other})
