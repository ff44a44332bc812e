"""Builds the copy that is upgraded. The member's own data directory is only read.

The copy becomes the new data directory, and old_copy() inside it is the old one that pg_upgrade reads. A tablespace's copy holds the files of both versions.
So both names of every hard link are on one filesystem.
"""

import glob
import os
import re
import shutil
from typing import Dict, List, Optional, Set

from howdah.process import Stop, output_of, run
from howdah.server.layout import copy_directories, create_copy_directory, create_part, links_of, refuse_shared_parts, remove_own_directory
from howdah.server.member import MEMBER
from howdah.upgrade.common import database_names, old_control_data, query_values
from howdah.upgrade.order import UPGRADE

SERVER_FILES = re.compile(r"base$|global$|PG_VERSION$|pg_(?!log$|upgrade_)[a-z_]+$")
LEFT_BEHIND = re.compile(r"postmaster\.|.*\.signal$|backup_(label|manifest)|tablespace_map|current_logfiles|(pg_)?log$|lost\+found$|old-version$|\.")


def old_copy() -> str:
    return MEMBER.copy + "/old-version"


def is_configuration(name: str) -> bool:
    """Besides the .conf files, a data directory can hold included files, certificates and keys."""
    return not SERVER_FILES.match(name) and not LEFT_BEHIND.match(name)


def copy_configuration(directory: str, overrides: Optional[Dict[str, str]] = None) -> None:
    """Gives the directory this member's configuration. Links are followed, so that nothing can be written through them."""
    for name in filter(is_configuration, os.listdir(directory)):
        output_of(run(["rm", "-rf", "--", directory + "/" + name]))
    names = [MEMBER.data + "/" + name for name in os.listdir(MEMBER.data) if is_configuration(name)]
    output_of(run(["cp", "-R", "--preserve=mode", "--reflink=auto", "-L" if overrides else "-P", "-t", directory, *filter(os.path.exists, names)]))
    if overrides:  # data_directory is ignored in postgresql.auto.conf
        for name, settings in (("postgresql.conf", {"data_directory": directory}), ("postgresql.auto.conf", overrides)):
            with open(directory + "/" + name, "a", encoding="utf-8") as file:
                file.write("".join("\n%s = '%s'" % (key, value.replace("'", "''")) for key, value in settings.items()) + "\n")


def create_new_directories() -> str:
    """Returns where the new WAL is stored, or "" if that is in the data directory."""
    create_copy_directory(MEMBER.data, MEMBER.copy)
    wal = links_of(MEMBER.data).get("pg_wal")
    return create_part(wal) if wal else ""


def user_relation_files() -> List[str]:
    """The first file of each relation that pg_upgrade links without reading it. 2613 and 2683 are pg_largeobject and its index."""
    statement = "SELECT pg_relation_filepath(oid) FROM pg_class WHERE relkind IN ('r', 'm', 'i', 't') AND (oid >= 16384 OR oid IN (2613, 2683))"
    return [path for database in database_names() for path in query_values(statement, database)]


def relation_of(path: str) -> str:
    """Without the fork and the segment number."""
    return re.sub(r"(_fsm|_vm|_init)?(\.\d+)?$", "", path)


def old_tablespace_directories() -> List[str]:
    return glob.glob("%s/pg_tblspc/[0-9]*/PG_%d_*" % (glob.escape(old_copy()), UPGRADE.old_version))


def unshare_files(source: str, kept: Set[str]) -> None:
    """Replaces the hard links with real copies, except those of the kept relations: a server runs on the copy, and writes to its catalogs."""
    for top in [old_copy(), *old_tablespace_directories()]:
        for directory, _, names in os.walk(top):
            for path in (directory + "/" + name for name in names):
                relative = path[len(old_copy()) + 1:]
                if relation_of(relative) not in kept and os.lstat(path).st_nlink > 1:
                    os.unlink(path)
                    shutil.copy2(source + "/" + relative, path)


def copy_old_data(source: str, *, hard_links: bool) -> None:
    """Copies a stopped data directory with its tablespaces to old_copy(), without WAL and configuration."""
    copy = ["cp", "-a", "--link" if hard_links else "--reflink=auto", "-t"]
    os.mkdir(old_copy(), 0o700)
    names = [name for name in os.listdir(source) if SERVER_FILES.match(name) and name not in ("pg_wal", "pg_tblspc")]
    output_of(run([*copy, old_copy(), *(source + "/" + name for name in names)]))
    shutil.copy(source + "/global/pg_control", old_copy() + "/original_control")  # shows whether the original has been started since
    os.mkdir(old_copy() + "/pg_tblspc", 0o700)
    tablespaces = {}
    for link, location in links_of(source).items():
        if link != "pg_wal":
            tablespaces[link] = create_part(location[:len(location) - len(source) + len(MEMBER.data)])
            output_of(run([*copy, tablespaces[link], *glob.glob("%s/PG_%d_*" % (glob.escape(location), UPGRADE.old_version))]))
    for top in [old_copy(), *tablespaces.values()]:
        for path in output_of(run(["find", top, "-type", "l"])).splitlines():
            raise Stop("shared-part", path)
    for link, part in tablespaces.items():
        os.symlink(part, old_copy() + "/" + link)
    refuse_shared_parts()


def copy_last_wal(source: str, first: str) -> None:
    """The segment with the shutdown checkpoint, the next one, into which that record may extend, and those from `first` on."""
    last = old_control_data(source)["Latest checkpoint's REDO WAL file"]
    names = sorted(os.listdir(source + "/pg_wal"))
    segments = [name for name in names if re.fullmatch("[0-9A-F]{24}", name)]
    wanted = [name for name in segments if (first or last)[8:] <= name[8:] <= last[8:]] + [name for name in segments if name > last][:1]
    wanted += [name for name in names if name.endswith(".history")]
    os.makedirs(old_copy() + "/pg_wal/archive_status", 0o700)
    output_of(run(["cp", "-p", "--reflink=auto", "-t", old_copy() + "/pg_wal", *(source + "/pg_wal/" + name for name in wanted)]))


def sync_copy() -> None:
    output_of(run(["sync", "-f", *copy_directories()]))


def remove_copy() -> None:
    for directory in {*copy_directories()[1:], *links_of(old_copy()).values(), *(part + MEMBER.suffix for part in links_of(MEMBER.data).values())}:
        remove_own_directory(directory)
    remove_own_directory(MEMBER.copy)
