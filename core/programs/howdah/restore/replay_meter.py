"""Follows a WAL replay, for its progress and its rate."""

import time
from typing import List, Tuple

from howdah.progress import Meter
from howdah.restore.archive import Archive, Backup


class ReplayMeter:
    """`total` is the WAL from the backup's start to the end of the archive. A recovery target can end it sooner."""

    def __init__(self, archive: Archive, timeline: int, backup: Backup) -> None:
        self.archive, self.first = archive, archive.number(backup["archive"]["start"])
        last = max(map(archive.number, archive.path(timeline)[-1:] + [backup["archive"]["stop"]]))
        self.total = (last - self.first + 1) * archive.size
        self.meter = Meter("replay")
        self.marks: List[Tuple[int, float]] = []  # the bytes and the time, at the first and the latest segment

    def take(self, segment: str) -> None:
        done = (self.archive.number(segment) - self.first) * self.archive.size if segment else -1
        if done > (self.marks[-1][0] if self.marks else -1):
            self.marks[1:] = [(done, time.monotonic())]
            self.meter.update(self.total, min(100, 100 * done / self.total))

    def measured(self) -> Tuple[int, float]:
        """Bytes and seconds, without the server's start and its final checkpoint."""
        (start, began), (end, ended) = (self.marks[0], self.marks[-1]) if self.marks else ((0, 0.0), (0, 0.0))
        return end - start, ended - began
