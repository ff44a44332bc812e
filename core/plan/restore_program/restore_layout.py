"""The tablespaces and pg_wal of a copy. They follow the convention of core/tools/scripts/data_layout.sh: part P of the original is P + SUFFIX.

Optional keys of the order, which apply if the host has no data directory:
  wal          where pg_wal is to be stored; default: as in the backup
  tablespaces  the location of each tablespace, by name; default: as in the backup
"""

import glob
import json
import os
import re
import shutil
from typing import Any, Dict, Iterable, List

from restore_common import COPY, ORDER, Stop
from restore_sandbox import as_root


def patroni_file() -> Dict[str, Any]:
    import yaml  # type: ignore  # a dependency of Patroni, whose interpreter runs this script

    with open(ORDER["patroni_config"], encoding="utf-8") as file:
        return dict(yaml.safe_load(file))


def patroni_settings() -> Dict[str, Any]:
    return dict(patroni_file()["postgresql"])


LIVE: str = patroni_settings()["data_dir"].rstrip("/") if "patroni_config" in ORDER else ""
SUFFIX = COPY[len(LIVE):] if LIVE and (COPY + ".").startswith(LIVE + ".") else "." + os.path.basename(COPY)  # empty: COPY is the data directory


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
    return bool(LIVE) and os.path.exists(LIVE + "/PG_VERSION")


def live_directories() -> List[str]:
    return [path for path in [LIVE, *links_of(LIVE).values()] if os.path.isdir(path)]


def resolves_into(path: str, directory: str) -> bool:
    return (os.path.realpath(path) + "/").startswith(os.path.realpath(directory) + "/")


def is_own_part(path: str) -> bool:
    return bool(SUFFIX) and os.path.realpath(path).endswith(SUFFIX) and not any(resolves_into(path, live) for live in live_directories())


def copy_directories() -> List[str]:
    return [COPY] + [part for part in links_of(COPY).values() if is_own_part(part) and os.path.isdir(part)]


def refuse_shared_parts() -> None:
    """Nothing may be started on a copy through which it could write to the original."""
    if any(resolves_into(COPY, live) for live in live_directories()):
        raise Stop("shared-part", COPY)
    for link, part in links_of(COPY).items():
        if not is_own_part(part):
            raise Stop("shared-part", COPY + "/" + link)


def sync_directory(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def point_link(link: str, part: str) -> None:
    temporary = COPY + "/.howdah-link"
    if os.path.lexists(temporary):
        os.unlink(temporary)
    os.symlink(part, temporary)
    os.rename(temporary, COPY + "/" + link)
    sync_directory(os.path.dirname(COPY + "/" + link))


def create_copy_directory(location: str, directory: str) -> None:
    """Root creates it only next to a directory that postgres owns, because the location may come from a backup or from WAL."""
    try:
        os.makedirs(directory, 0o700, exist_ok=True)
    except PermissionError:
        if not os.path.isdir(location) or os.lstat(location).st_uid != os.getuid():
            raise Stop("restore-directory", location)
        try:
            with as_root():
                os.mkdir(directory, 0o700)
                os.chown(directory, os.getuid(), os.getgid(), follow_symlinks=False)
        except PermissionError:
            raise Stop("restore-directory", location)


def is_vacant(location: str) -> bool:
    """Whether a part of the copy can be renamed to this path once the original has been moved aside."""
    if os.path.ismount(location) or os.path.islink(location):
        return False
    if location in links_of(LIVE).values() or not os.path.lexists(location):
        return True
    return os.path.isdir(location) and os.access(location, os.R_OK) and not os.listdir(location)


def create_part(location: str) -> str:
    """Returns the copy's directory for the part that belongs at this location."""
    part = location + SUFFIX
    if not is_own_part(part):
        raise Stop("data-part", "%s (nested)" % location)
    if os.path.ismount(location):  # the directory next to it would be on another disk
        raise Stop("data-part", "%s (mount-point)" % location)
    if not ORDER.get("only_copy", True) and not is_vacant(location):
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
    if os.path.isdir(directory) and (directory == COPY or is_own_part(directory)):
        clear_directory(directory)
        with as_root():
            os.rmdir(directory)


def remove_unlinked_parts(parts: Iterable[str]) -> None:
    for part in set(parts) - set(links_of(COPY).values()):
        remove_own_directory(part)


def unsuffixed(part: str) -> str:
    return part[:-len(SUFFIX)] if part.endswith(SUFFIX) else part


def manifest_links(manifest: str) -> Dict[str, Dict[str, str]]:
    """The targets of a backup's links, by the name of the link."""
    section = manifest.partition("\n[backup:target]\n")[2].partition("\n[")[0]
    return {link: json.loads(target) for link, target in re.findall(r"(?m)^(?:pg_data/)?(pg_wal|pg_tblspc/\d+)=(.*)$", section)}


def part_locations(backed_up: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """Where each part of the restored data belongs on this host. A member keeps the paths that it has."""
    known = {link: unsuffixed(part) for link, part in links_of(COPY).items()}
    known.update(links_of(LIVE))
    locations = {link: known.get(link) or ORDER.get("tablespaces", {}).get(target["tablespace-name"]) or target["path"].rstrip("/")
                 for link, target in backed_up.items() if link != "pg_wal"}
    wal = links_of(LIVE).get("pg_wal") if has_live_data() else known.get("pg_wal") or ORDER.get("wal")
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
    for link, part in links_of(COPY).items():
        if parts.get(link) != part:
            if unsuffixed(part) + SUFFIX not in parts.values():
                remove_own_directory(unsuffixed(part) + SUFFIX)
            os.unlink(COPY + "/" + link)
    os.makedirs(COPY + "/pg_tblspc", 0o700, exist_ok=True)
    for link, part in parts.items():
        link_part(link, part)
    return parts


def link_part(link: str, part: str) -> None:
    """Replaces a directory of that name. It has no files that a restore needs."""
    if os.path.isdir(COPY + "/" + link) and not os.path.islink(COPY + "/" + link):
        shutil.rmtree(COPY + "/" + link)
    point_link(link, part)
