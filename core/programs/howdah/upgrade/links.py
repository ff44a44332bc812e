"""Repeats pg_upgrade's hard links on a replica.

At the same checkpoint, a replica's own user files are valid whatever their size. A bulk load extends a table by empty pages that are not in
the WAL, so "rsync --size-only", which pg_upgrade's manual describes, would send such a table again.
"""

import os
import re
import sys
from typing import Callable, Dict, Iterator, List, Tuple

from howdah.server.layout import links_of
from howdah.server.member import MEMBER
from howdah.upgrade.copy import old_copy, old_tablespace_directories, relation_of
from howdah.upgrade.order import UPGRADE


def entries_below(directory: str, skipped: str) -> Iterator[Tuple[str, os.stat_result]]:
    """Relative to the directory. Paths that match the pattern are left out with their contents."""
    pending = [""]
    while pending:
        parent = pending.pop()
        for entry in os.scandir(directory + "/" + parent):
            if not re.match(skipped, parent + entry.name):
                yield parent + entry.name, entry.stat(follow_symlinks=False)
                if entry.is_dir(follow_symlinks=False):
                    pending.append(parent + entry.name + "/")


def new_parts() -> List[str]:
    """The directories of the new version that can be on different disks, as prefixes below the copy."""
    return ["", "pg_wal/"] + [link + "/" for link in sorted(links_of(MEMBER.copy)) if link != "pg_wal"]


def old_relation_files() -> Iterator[Tuple[str, os.stat_result]]:
    """Relative to the old data directory."""
    for top in [old_copy() + "/base", *old_tablespace_directories()]:
        for name, status in entries_below(top, "pgsql_tmp"):
            if "/" in name:
                yield top[len(old_copy()) + 1:] + "/" + name, status


class NewFiles:
    """Divides the leader's new data directory into what must be sent, and what a replica links."""

    def __init__(self, after_each_file: Callable[[], None] = lambda: None) -> None:
        old = {}
        for name, status in old_relation_files():
            old[status.st_dev, status.st_ino] = name
            after_each_file()
        self.names: Dict[str, List[str]] = {}  # by part
        self.relations: Dict[str, str] = {}  # the new path of each, by its old one
        self.size = 0  # of the files to send
        for part in new_parts():
            skipped = "(old-version|pg_wal)$|pg_(tblspc|replslot)/" if not part else "PG_%d_" % UPGRADE.old_version
            names = self.names.setdefault(part, [])
            for name, status in entries_below(MEMBER.copy + "/" + part, skipped):
                after_each_file()
                source = old.get((status.st_dev, status.st_ino))
                if source:
                    self.relations[relation_of(source)] = relation_of(part + name)
                else:
                    names.append(name)
                    self.size += status.st_size


def link_relations(relations: Dict[str, str]) -> None:
    """A file that the leader has sent is replaced. Of an unlogged relation, a replica may have only the init fork."""
    missing = set(relations)
    for name, _ in list(old_relation_files()):
        relation = relation_of(name)
        if relation in relations:
            new = "%s/%s%s" % (MEMBER.copy, relations[relation], name[len(relation):])
            if os.path.lexists(new):
                os.unlink(new)
            os.link(old_copy() + "/" + name, new)
            if name in (relation, relation + "_init"):
                missing.discard(relation)
    if missing:
        sys.exit("this replica lacks the file %s/%s, which the leader has; reinitialize the replica" % (MEMBER.data, min(missing)))
