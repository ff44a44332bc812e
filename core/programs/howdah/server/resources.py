"""How much of the host a restore can use. A member that runs there keeps the larger part."""

import glob
import os
import re
from contextlib import suppress
from typing import Dict

from howdah.server.member import MEMBER

MIB = 1 << 20


def member_runs() -> bool:
    return bool(MEMBER.data) and os.path.exists(MEMBER.data + "/postmaster.pid")


def process_count(cores: int, load: float, is_shared: bool) -> int:
    """Downloads also wait for the network, so even a small host gets several."""
    return max(2, min(32, int((cores - load) * 3 / 4))) if is_shared else max(4, min(64, cores))


def processes() -> int:
    return process_count(len(os.sched_getaffinity(0)), os.getloadavg()[0], member_runs())


def free_memory() -> int:
    """It includes the page cache, and respects strict overcommit and the limit of a container."""
    with open("/proc/meminfo") as file:
        memory: Dict[str, int] = {name: int(size) << 10 for name, size in re.findall(r"(\w+): +(\d+) kB", file.read())}
    limits = [memory["MemAvailable"]]
    with suppress(OSError), open("/proc/sys/vm/overcommit_memory") as file:
        limits += [memory["CommitLimit"] - memory["Committed_AS"]] * (file.read().strip() == "2")
    for path in glob.glob("/sys/fs/cgroup/memory.max") + glob.glob("/sys/fs/cgroup/memory/memory.limit_in_bytes"):
        with suppress(OSError, ValueError), open(path) as file:
            limits.append(int(file.read()) // 2)
    return min(limits)


def buffer_bytes(free: int, data_bytes: int, is_shared: bool) -> int:
    return max(128 * MIB, min(free // (8 if is_shared else 4), data_bytes))


def shared_buffers(data_bytes: int) -> str:
    """For a server that works on this much data."""
    return "%dMB" % (buffer_bytes(free_memory(), data_bytes, member_runs()) // MIB)
