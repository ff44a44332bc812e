"""Keeps the number of a timeline from being used twice.

A promotion takes the first number for which restore_command finds no history file. So each member caches the history
files of later timelines, from the repository and from etcd. The repository can be down during a promotion, but etcd
cannot.
"""

import os
import subprocess
import time
from typing import Callable, Dict

from howdah.etcd import Etcd
from howdah.member.processes import read, replace_file
from howdah.member.wal_directory import Wal, sync
from howdah.wal import history_name, is_history

SHARE_SECONDS = 60  # while a member stays in the cluster and on its timeline


def histories_in(directory: str) -> Dict[str, str]:
    return {name: "%s/%s" % (directory, name) for name in os.listdir(directory) if is_history(name)}


def cache_later_histories(wal: Wal, fetch: Callable[[str, str], bool]) -> None:
    """`fetch` writes the named history file to a path."""
    os.makedirs(wal.histories, exist_ok=True)
    own = wal.newest_timeline()
    for timeline in range(own + 1, own + 1000):
        name = history_name(timeline)
        path = "%s/%s" % (wal.histories, name)
        if not os.path.exists(path):
            part = "%s.%s" % (path, fetch.__name__)  # the two sources run in different threads
            if not fetch(name, part):
                return
            sync(part)
            os.rename(part, path)


def cache_archived_histories(wal: Wal) -> None:
    def download(name: str, path: str) -> bool:
        options = ("--no-archive-async", "--io-timeout=15", "--log-level-console=off", "--log-level-stderr=off")
        return not subprocess.call(wal.pgbackrest(*options, "archive-get", name, path))

    cache_later_histories(wal, download)


class SharedHistories:
    """The history files in etcd."""

    def __init__(self, etcd: Etcd) -> None:
        self.etcd = etcd
        self.newest, self.shared = "", 0.0

    def run(self, wal: Wal, is_in_cluster: bool, is_primary: bool) -> None:
        os.makedirs(wal.histories, exist_ok=True)
        directory = "/howdah/%s/timelines/%d/" % (wal.stanza, wal.system)
        files = {**histories_in(wal.histories), **histories_in(wal.directory)}
        newest = directory + max(files, default="")
        if is_in_cluster and newest == self.newest and time.monotonic() - self.shared < SHARE_SECONDS:
            return

        def receive(name: str, path: str) -> bool:
            text = self.etcd.get(directory + name)
            if text:
                replace_file(path, text, durable=True)
            return bool(text)

        missing = []
        for name in sorted(files, reverse=True):
            known = self.etcd.get(directory + name)
            # A restore chooses its timeline from the repository alone, so the primary's file replaces an abandoned one.
            if known and (not is_primary or known == read(files[name])):
                break
            missing.append(name)
        for name in reversed(missing):  # an interruption leaves no gap
            self.etcd.put(directory + name, read(files[name]))
        cache_later_histories(wal, receive)
        self.newest, self.shared = newest, time.monotonic()
