"""Drops root privileges, and confines a process to the directories of a copy.

The program is started as root and continues as postgres. It keeps root as its saved user ID, which child processes do not inherit.
"""

import contextlib
import ctypes
import errno
import os
import pwd
import re
import subprocess
from typing import Callable, Dict, Iterator, List

CLONE_NEWNS, MS_RDONLY, MS_REMOUNT, MS_BIND, MS_REC, MS_PRIVATE = 0x20000, 1, 32, 0x1000, 0x4000, 0x40000
MOUNT_FLAGS = {"nosuid": 2, "nodev": 4, "noexec": 8}  # a remount would clear them


def become_postgres() -> None:
    if os.getuid() != 0:
        return
    account = pwd.getpwnam("postgres")
    os.initgroups(account.pw_name, account.pw_gid)
    os.setresgid(account.pw_gid, account.pw_gid, account.pw_gid)
    os.setresuid(account.pw_uid, account.pw_uid, 0)
    os.environ.update(HOME=account.pw_dir, USER=account.pw_name, LOGNAME=account.pw_name)


def has_root() -> bool:
    """Whether root privileges can be regained."""
    return os.getuid() != 0 and os.getresuid()[2] == 0


def regain_root() -> None:
    """A preexec_fn for a child that needs root privileges."""
    if has_root():
        os.setresuid(0, 0, 0)
        os.setresgid(0, 0, 0)


@contextlib.contextmanager
def as_root() -> Iterator[None]:
    """Without root privileges, the block runs as postgres."""
    if has_root():
        os.seteuid(0)
    try:
        yield
    finally:
        os.seteuid(os.getuid())


def create_as_root(path: str, sibling: str = "") -> None:
    """Creates a directory for postgres, or gives it an empty one that an interrupted call has left.

    postgres can replace a name in the path with a link at any moment, so the parent is opened first. It must contain `sibling`, a directory
    of postgres. Without one, the path comes from the project, and its last name must be one that only Howdah uses.
    """
    name = os.path.basename(path)
    with as_root(), contextlib.ExitStack() as opened:
        parent = os.open(os.path.dirname(path), os.O_RDONLY | os.O_DIRECTORY)
        opened.callback(os.close, parent)
        if sibling and os.stat(os.path.basename(sibling), dir_fd=parent).st_uid != os.getuid():
            raise PermissionError(errno.EPERM, "not a directory of postgres", sibling)
        with contextlib.suppress(FileExistsError):
            os.mkdir(name, 0o700, dir_fd=parent)
        directory = os.open(name, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=parent)
        opened.callback(os.close, directory)
        if not os.listdir(directory):
            os.fchown(directory, os.getuid(), os.getgid())


def mount_table() -> Dict[str, int]:
    """The flags of each mount point that can hold data."""
    table = {}
    with open("/proc/self/mountinfo", encoding="utf-8", errors="surrogateescape") as file:
        for fields in (line.split() for line in file):
            path = re.sub(r"\\([0-7]{3})", lambda match: chr(int(match.group(1), 8)), fields[4])
            if not re.match(r"/(proc|sys|dev)(/|$)", path) and fields[fields.index("-") + 1] != "autofs":
                table[path] = sum(MOUNT_FLAGS.get(option, 0) for option in fields[5].split(","))
    return table


def confinement(binds: Dict[str, str], protected: List[str]) -> Callable[[], None]:
    """A preexec_fn. It makes every filesystem read-only for the child, except the keys of `binds`, which show the directories in its values.

    Some mounts cannot be changed, for example hidden ones. That is an error only if a path in `protected` stays writable.
    """
    libc, mounts = ctypes.CDLL(None, use_errno=True), mount_table()
    binds = {os.path.realpath(place): directory for place, directory in binds.items()}

    def mount(source: str, target: str, flags: int) -> bool:
        return bool(libc.mount(os.fsencode(source), os.fsencode(target), None, ctypes.c_ulong(flags), None) == 0)

    def confine() -> None:
        os.seteuid(0)
        if libc.unshare(CLONE_NEWNS) != 0 or not mount("none", "/", MS_REC | MS_PRIVATE) \
                or not all(mount(directory, place, MS_BIND) for place, directory in binds.items()):
            raise OSError(ctypes.get_errno(), "cannot create a mount namespace")
        for path in set(mounts) - set(binds):
            mount("none", path, MS_REMOUNT | MS_BIND | MS_RDONLY | mounts[path])
        if any(os.path.realpath(path) not in binds and not os.statvfs(path).f_flag & os.ST_RDONLY for path in protected):
            raise OSError("the original is still writable")
        os.setresuid(os.getuid(), os.getuid(), os.getuid())

    return confine


def can_confine(protected: List[str]) -> bool:
    """False without root privileges, and in a container that allows no mounts."""
    try:
        return has_root() and subprocess.call(["true"], preexec_fn=confinement({}, protected)) == 0
    except subprocess.SubprocessError:
        return False


def confined_environment(scratch: str) -> Dict[str, str]:
    """A confined archive-get cannot write to pgBackRest's own directories, which it would also share with the running member."""
    return dict(os.environ, PGBACKREST_SPOOL_PATH=scratch, PGBACKREST_LOCK_PATH=scratch, PGBACKREST_LOG_PATH=scratch)
