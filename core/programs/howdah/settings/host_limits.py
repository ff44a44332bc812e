"""What a scratch server cannot find out: whether the real one would get its memory and its files."""

import glob
import os
import re
from typing import Dict, List, Optional

from howdah.settings.config import Member, read_text

MIB = 1 << 20
TRUE = ("on", "true", "yes", "1")


def meminfo() -> Dict[str, int]:
    return {name: int(size) << 10 for name, size in re.findall(r"(\w+): +(\d+) kB", read_text("/proc/meminfo"))}


def host_memory() -> int:
    """It respects the limit of a container."""
    limits = [read_text(path).strip() for path in glob.glob("/sys/fs/cgroup/memory.max")]
    limits += [read_text(path).strip() for path in glob.glob("/sys/fs/cgroup/memory/memory.limit_in_bytes")]
    return min([meminfo()["MemTotal"]] + [int(limit) for limit in limits if limit.isdigit()])


def postmaster_of(member: Member) -> int:
    """0 if it is not running."""
    try:
        pid = int(read_text(member.data + "/postmaster.pid").partition("\n")[0])
        return pid if os.path.samefile("/proc/%d/cwd" % pid, member.data) else 0
    except (OSError, ValueError):
        return 0


def obtainable_huge_pages(member: Member, page_size: int) -> int:
    """In bytes, after the running server has released its own."""
    directory = "/sys/kernel/mm/hugepages/hugepages-%dkB/" % (page_size >> 10)
    free, reserved, extra, surplus = (
        int(read_text(directory + name + "_hugepages") or 0) for name in ("free", "resv", "nr_overcommit", "surplus")
    )
    maps = read_text("/proc/%d/maps" % postmaster_of(member))
    own = re.findall(r"(?m)^(\w+)-(\w+) .*/(?:anon_hugepage|SYSV\w+) ", maps)
    return (free - reserved + max(0, extra - surplus)) * page_size + sum(int(b, 16) - int(a, 16) for a, b in own)


def memory_error(member: Member, needed: int, huge_pages: str, page_size: int) -> Optional[str]:
    """`page_size` 0 is the kernel's default."""
    memory, info = host_memory(), meminfo()
    uses_huge_pages = huge_pages in TRUE
    if not uses_huge_pages and not info.get("Hugetlb") and read_text("/proc/sys/vm/overcommit_memory").strip() == "2":
        memory = min(memory, info["CommitLimit"])
    if needed >= memory:
        text = "the server needs %d MB of shared memory, but the host has only %d MB"
        return text % (needed // MIB, memory // MIB)
    pages = obtainable_huge_pages(member, page_size or info.get("Hugepagesize", 0)) if uses_huge_pages else needed
    if needed > pages:
        text = "huge_pages requires %d MB of huge pages, but the host provides only %d MB"
        return text % (needed // MIB, pages // MIB)
    return None


def file_error(member: Member) -> Optional[str]:
    """Patroni rewrites the configuration files at each start."""
    if os.stat(member.data).st_uid != os.getuid():
        return 'data directory "%s" is not owned by postgres' % member.data
    if os.stat(member.data).st_mode & 0o027:  # `postgres -C` checks this only from PostgreSQL 15 on
        return 'data directory "%s" has invalid permissions: its mode must be 0700 or 0750' % member.data
    written: List[str] = ["", "postgresql.conf", "pg_hba.conf", "global/pg_control", "postmaster.opts"]
    written += ["base/", "global/", "pg_wal/", "pg_xact/", "pg_subtrans/", "pg_multixact/", "pg_notify/", "pg_logical/"]
    needs = [(os.path.join(member.data, name), os.R_OK | os.W_OK) for name in written]
    needs += [(os.path.join(member.data, name), os.R_OK) for name in ("PG_VERSION", "postgresql.auto.conf")]
    for path, mode in needs + [(member.socket + "/", os.W_OK)]:
        if os.path.lexists(path.rstrip("/")) and not os.access(path, mode | (os.X_OK if path.endswith("/") else 0)):
            return 'postgres cannot %s "%s"' % ("write" if mode & os.W_OK else "read", path.rstrip("/"))
    return None
