"""Stops a growing copy before it fills a disk."""

import os
import threading
from typing import Callable, List

from howdah.process import Stop
from howdah.server.layout import copy_directories, has_live_data, remove_own_directory
from howdah.server.member import MEMBER


def reserve_of(size: int) -> int:
    """The bytes that stay free on a filesystem of this size. restore_space.cpp plans with the same figure."""
    return min(max(size // 20, 64 << 20), 4 << 30)


def mount_point_of(path: str) -> str:
    path = os.path.realpath(path)
    while not os.path.ismount(path):
        path = os.path.dirname(path)
    return path


class SpaceWatch:
    """Calls `halt` when the filesystem of one of the directories reaches its reserve."""

    def __init__(self, directories: List[str], halt: Callable[[], None]) -> None:
        self.mount_points = {mount_point_of(directory) for directory in directories}
        self.halt = halt
        self.full = ""
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.watch, daemon=True)
        self.thread.start()

    def watch(self) -> None:
        while not self.ended.wait(0.05):
            for path in self.mount_points:
                disk = os.statvfs(path)
                reserve = reserve_of(disk.f_blocks * disk.f_frsize)
                if disk.f_bavail * disk.f_frsize < reserve:
                    self.full = "%d MiB %s" % (reserve >> 20, path)
                    self.halt()
                    return

    def end(self) -> None:
        """Call it once the writer has exited. If the writer was halted, this gives the space back to the member and fails."""
        self.ended.set()
        self.thread.join()
        full, self.full = self.full, ""
        if not full:
            return
        if has_live_data():
            if os.path.exists(MEMBER.copy + "/global/pg_control"):
                os.unlink(MEMBER.copy + "/global/pg_control")
            for directory in reversed(copy_directories()):
                remove_own_directory(directory)
        raise Stop("restore-space", full)
