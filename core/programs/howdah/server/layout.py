"""The tablespaces and pg_wal of a copy. They follow the convention of core/tools/scripts/data_layout.sh: part P of the original is P + suffix."""

import glob
import json
import os
import re
import shutil
from typing import Dict, Iterable, List

from howdah.process import Stop
from howdah.server.member import MEMBER
from howdah.server.sandbox import as_root, create_as_root


def links_of(directory: str) -> Dict[str, str]:
    """The path of each part, by the name of its link."""
    links = {}
    for link in glob.glob(glob.escape(directory) + "/pg_tblspc/[0-9]*") + [directory + "/pg_wal"]:
        if directory and os.path.islink(link):
            try:
                target = os.readlink(link).rstrip("/")
            except FileNotFoundError:  # a running server has just dropped the tablespace
                continue
            links[link[len(directory) + 1:]] = target if os.path.isabs(target) and not os.path.islink(target) else os.path.realpath(link)
    return links


def has_live_data() -> bool:
    return bool(MEMBER.data) and os.path.exists(MEMBER.data + "/PG_VERSION")


def live_directories() -> List[str]:
    return [path for path in [MEMBER.data, *links_of(MEMBER.data).values()] if os.path.isdir(path)]


def resolves_into(path: str, directory: str) -> bool:
    return (os.path.realpath(path) + "/").startswith(os.path.realpath(directory) + "/")


def is_own_part(path: str) -> bool:
    return bool(MEMBER.suffix) and os.path.realpath(path).endswith(MEMBER.suffix) and not any(resolves_into(path, live) for live in live_directories())


def copy_directories() -> List[str]:
    return [MEMBER.copy] + [part for part in links_of(MEMBER.copy).values() if is_own_part(part) and os.path.isdir(part)]


def refuse_shared_parts() -> None:
    """Nothing may be started on a copy through which it could write to the original."""
    if any(resolves_into(MEMBER.copy, live) for live in live_directories()):
        raise Stop("shared-part", MEMBER.copy)
    for link, part in links_of(MEMBER.copy).items():
        if not is_own_part(part):
            raise Stop("shared-part", MEMBER.copy + "/" + link)


def sync_directory(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def point_link(link: str, part: str) -> None:
    temporary = MEMBER.copy + "/.howdah-link"
    if os.path.lexists(temporary):
        os.unlink(temporary)
    os.symlink(part, temporary)
    os.rename(temporary, MEMBER.copy + "/" + link)
    sync_directory(os.path.dirname(MEMBER.copy + "/" + link))


def create_copy_directory(location: str, directory: str) -> None:
    """Root creates it only next to a directory that postgres owns, because the location may come from a backup or from WAL."""
    try:
        os.makedirs(directory, 0o700, exist_ok=True)
    except PermissionError:
        if not os.path.isdir(location):
            raise Stop("restore-directory", location)
        try:
            create_as_root(directory, location)
        except PermissionError:
            raise Stop("restore-directory", location)


def is_vacant(location: str) -> bool:
    """Whether a part of the copy can be renamed to this path once the original has been moved aside."""
    if os.path.ismount(location) or os.path.islink(location):
        return False
    if location in links_of(MEMBER.data).values() or not os.path.lexists(location):
        return True
    return os.path.isdir(location) and os.access(location, os.R_OK) and not os.listdir(location)


def create_part(location: str) -> str:
    """Returns the copy's directory for the part that belongs at this location."""
    part = location + MEMBER.suffix
    if not is_own_part(part):
        raise Stop("data-part", "%s (nested)" % location)
    if os.path.ismount(location):  # the directory next to it would be on another disk
        raise Stop("data-part", "%s (mount-point)" % location)
    if not MEMBER.only_copy and not is_vacant(location):
        raise Stop("restore-directory", location)
    create_copy_directory(location, part)
    return part


def clear_directory(directory: str) -> None:
    for path in (directory + "/" + name for name in os.listdir(directory)):
        if os.path.isdir(path) and not os.path.islink(path):
            shutil.rmtree(path)
        else:
            os.unlink(path)


def remove_own_directory(directory: str) -> None:
    if os.path.isdir(directory) and (directory == MEMBER.copy or is_own_part(directory)):
        clear_directory(directory)
        with as_root():
            os.rmdir(directory)


def remove_unlinked_parts(parts: Iterable[str]) -> None:
    for part in set(parts) - set(links_of(MEMBER.copy).values()):
        remove_own_directory(part)


def unsuffixed(part: str) -> str:
    return part[:-len(MEMBER.suffix)] if part.endswith(MEMBER.suffix) else part


def manifest_links(manifest: str) -> Dict[str, Dict[str, str]]:
    """The targets of a backup's links, by the name of the link."""
    section = manifest.partition("\n[backup:target]\n")[2].partition("\n[")[0]
    return {link: json.loads(target) for link, target in re.findall(r"(?m)^(?:pg_data/)?(pg_wal|pg_tblspc/\d+)=(.*)$", section)}


def part_locations(backed_up: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """Where each part of the restored data belongs on this host. A member keeps the paths that it has."""
    if MEMBER.own_disk:
        return {link: os.path.dirname(MEMBER.copy) + "/tablespace_" + os.path.basename(link) for link in backed_up if link != "pg_wal"}
    known = {link: unsuffixed(part) for link, part in links_of(MEMBER.copy).items()}
    known.update(links_of(MEMBER.data))
    locations = {link: known.get(link) or MEMBER.tablespaces.get(target["tablespace-name"]) or target["path"].rstrip("/")
                 for link, target in backed_up.items() if link != "pg_wal"}
    wal = links_of(MEMBER.data).get("pg_wal") if has_live_data() else known.get("pg_wal") or MEMBER.wal
    if not wal and not has_live_data() and "pg_wal" in backed_up:
        former = backed_up["pg_wal"]["path"].rstrip("/")
        if os.path.isabs(former) and is_vacant(former) and (os.path.isdir(former) or os.access(os.path.dirname(former), os.W_OK)):
            wal = former
        else:
            print("WAL is stored in the data directory, because %s is not an empty directory of postgres on this host" % former)
    return dict(locations, pg_wal=wal) if wal else locations


def prepare_parts(backed_up: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """Creates the copy's parts and links, and removes those that an earlier attempt has left and this backup does not have."""
    parts = {link: create_part(location) for link, location in part_locations(backed_up).items()}
    for link, part in links_of(MEMBER.copy).items():
        if parts.get(link) != part:
            if unsuffixed(part) + MEMBER.suffix not in parts.values():
                remove_own_directory(unsuffixed(part) + MEMBER.suffix)
            os.unlink(MEMBER.copy + "/" + link)
    os.makedirs(MEMBER.copy + "/pg_tblspc", 0o700, exist_ok=True)
    for link, part in parts.items():
        link_part(link, part)
    return parts


def link_part(link: str, part: str) -> None:
    """Replaces a directory of that name. It has no files that a restore needs."""
    if os.path.isdir(MEMBER.copy + "/" + link) and not os.path.islink(MEMBER.copy + "/" + link):
        shutil.rmtree(MEMBER.copy + "/" + link)
    point_link(link, part)
