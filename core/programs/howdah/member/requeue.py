"""A new leader archives what it has received but a repository lacks, because the former leader may never return."""

import json
import os
import re
import subprocess
from contextlib import suppress
from typing import Iterable, List, Set

from howdah.member.processes import read
from howdah.member.wal_directory import Wal
from howdah.wal import SEGMENT, is_history, parse_history, timeline_of

# In a listing of the repository, without temporary files.
ARCHIVED = re.compile(r"(?m)^(\w{8}\.history$|\w{24}(?=-\w{40}(?:\.\w+)?$))")
REQUEUED = "requeued"  # the content of a .ready file that PostgreSQL did not create


def query(wal: Wal, *arguments: str) -> str:
    process = subprocess.Popen(wal.pgbackrest("--log-level-console=off", *arguments), stdout=subprocess.PIPE)
    try:
        return process.communicate(timeout=5)[0].decode()
    finally:
        process.kill()  # without waiting: it may hang on a network file system


def without_status(wal: Wal) -> List[str]:
    """PostgreSQL does not sync its status files, and Patroni deletes them before crash recovery."""
    known = {os.path.splitext(name)[0] for name in os.listdir(wal.status(""))}
    return sorted(set(os.listdir(wal.directory)) - known)


def archived_among(wal: Wal, names: List[str]) -> Set[str]:
    """The files that every repository has or has expired; none if that is unknown. A leader that failed may have left
    gaps.
    """
    found = set(names)
    try:
        stanza = json.loads(query(wal, "--output=json", "info"))[0]
        newest = {archive["database"]["repo-key"]: archive for archive in stanza["archive"]}
        for key in (repository["key"] for repository in stanza["repo"]):
            expected = {name for name in found if name >= (newest[key]["min"] or "")}
            listing = "".join(
                query(wal, "--repo=%d" % key, "repo-ls", "archive/%s/%s%s" % (wal.stanza, newest[key]["id"], directory))
                for directory in {"/" + name[:16] if SEGMENT.match(name) else "" for name in expected}
            )
            found -= expected.difference(ARCHIVED.findall(listing))
    except (ValueError, LookupError, subprocess.TimeoutExpired):
        return set()
    return found


def mark_ready(wal: Wal, names: Iterable[str]) -> None:
    for name in names:
        with suppress(FileNotFoundError):
            with open(wal.status(name + ".done"), "r+") as file:
                file.write(REQUEUED)
            os.rename(file.name, wal.status(name + ".ready"))


def hold_received(wal: Wal, requested: str) -> None:
    """The checkpoint after a promotion can recycle these segments before the archiver starts. The promotion requests
    its parent's history once it has removed the signal file, which is the last chance to hold them.
    """
    is_recovering = any(os.path.exists("%s/%s.signal" % (wal.data, kind)) for kind in ("standby", "recovery"))
    if is_history(requested) and not is_recovering:
        mark_ready(wal, filter(SEGMENT.match, wal.with_status(".done")))


def requeue_received(wal: Wal, history: str) -> None:
    """Once after a promotion, before the new timeline's history file is archived."""
    if read(wal.status(history + ".ready")):
        return
    forks = {fork.timeline: fork.lsn for fork in parse_history(read(wal.file(history)))}

    def is_complete(name: str) -> bool:
        return wal.end_of(name) <= forks.get(timeline_of(name), 0) if SEGMENT.match(name) else is_history(name)

    # All are marked first, because the next checkpoint would recycle them.
    mark_ready(wal, filter(is_complete, wal.with_status(".done")))
    marked = [name for name in wal.with_status(".ready") if read(wal.status(name + ".ready")) == REQUEUED]
    names = list(filter(is_complete, marked))
    for name in set(marked).difference(names):
        os.rename(wal.status(name + ".ready"), wal.status(name + ".done"))
    for name in filter(is_complete, without_status(wal)):
        with suppress(FileNotFoundError):
            if wal.has_valid_content(name):
                with open(wal.status(name + ".ready"), "w") as file:
                    file.write(REQUEUED)
                names.append(name)
    with open(wal.status(history + ".ready"), "r+") as file:
        file.write("promoted")
    for name in archived_among(wal, names) if names else []:
        os.rename(wal.status(name + ".ready"), wal.status(name + ".done"))
