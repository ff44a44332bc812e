"""Archives the backlog (backlog.py), whether or not PostgreSQL is running."""

import glob
import os
import shutil
import struct
import subprocess
import tempfile
import time
from typing import Dict, List, Optional, Set

from howdah.member.backlog import NO_END, Ends, ends_in, is_in_history, keep_unarchived
from howdah.member.probes import ActivityProbe
from howdah.member.processes import is_in_operation, processes
from howdah.member.requeue import archived_among, without_status
from howdah.member.settings import Settings
from howdah.member.single_repository import NUMBERS, SingleRepository, read_config, silent_repositories
from howdah.member.wal_directory import Wal, copy, is_almost_full, sync, waiting_in, with_status, work_directory
from howdah.patroni import Cluster, read_cluster
from howdah.rest import Json
from howdah.wal import DIFFERENT_COPY, SEGMENT, history_name, is_valid_segment


SET_ASIDE = ".orphaned-"  # see templates/replica-layout


def system_of(backlog: str) -> int:
    return int(backlog.rpartition("-")[2])


def adopt_orphaned(directory: str, backlog: str, ends: Ends) -> None:
    """`directory` is a pg_wal whose data directory was lost. Unless it was set aside, its server may yet return and
    overwrite a file.
    """
    for name in with_status(directory, ".ready"):
        source, target = "%s/%s" % (directory, name), "%s/%s" % (backlog, name)
        if is_in_history(source, system_of(backlog), ends):
            os.makedirs(backlog, mode=0o700, exist_ok=True)
            if SET_ASIDE in directory and not os.path.exists(target):
                os.link(source, target)
            elif not os.path.exists(target) and not copy(source, target):
                return
            sync(backlog)
            os.rename(*("%s/archive_status/%s.%s" % (directory, name, status) for status in ("ready", "done")))


def push(pgbackrest: List[str], path: str) -> int:
    return subprocess.call(pgbackrest + ["--no-archive-async", "--io-timeout=15", "archive-push", path])


class EarlyDelivery:
    """Gives the backlog to each of two repositories that accepts it. The files stay until both have them."""

    def __init__(self, stanza: str) -> None:
        self.stanza = stanza
        self.delivered: Dict[int, Set[str]] = {number: set() for number in NUMBERS}

    def run(self, paths: List[str], has_failed: bool) -> None:
        config = read_config()
        silent = silent_repositories(self.stanza) if config and paths else set()
        for number in sorted(set(NUMBERS) - silent) if config and (silent or has_failed) else []:
            repository, delivered = SingleRepository(self.stanza, number, "backlog"), self.delivered[number]
            delivered.intersection_update(paths)
            repository.configure(config)
            for path in (path for path in paths if path not in delivered):
                if push(repository.pgbackrest() + ["--reset-pg1-path"], path) not in (0, DIFFERENT_COPY):
                    break
                delivered.add(path)
            shutil.rmtree(repository.directory)


def archive_backlog(
    pgbackrest: List[str], backlog: str, ends: Ends, failed: Set[str], early: Optional[EarlyDelivery] = None
) -> None:
    """Stops at a failure. The next call tries the other files first."""
    verdicts = {
        name: is_in_history("%s/%s" % (backlog, name), system_of(backlog), ends) for name in waiting_in(backlog)
    }
    for name in sorted(verdicts, reverse=True):  # a history file after the segments that are judged by it
        if verdicts[name] is False or verdicts[name] is None and NO_END in ends.values():
            os.rename("%s/%s" % (backlog, name), "%s/%s.diverged" % (backlog, name))
    names = [name for name in sorted(verdicts) if verdicts[name]]
    if early:
        early.run(["%s/%s" % (backlog, name) for name in names], bool(failed.intersection(names)))
    if failed.issuperset(names):
        failed.clear()
    for name in sorted(names, key=failed.__contains__):
        path = "%s/%s" % (backlog, name)
        status = push(pgbackrest, path)
        if status == DIFFERENT_COPY:
            os.rename(path, path + ".diverged")
        elif status == 0:
            os.unlink(path)
        else:
            failed.add(name)
            return


def archive_without_status(wal: Wal, ends: Ends, archived: Set[str]) -> None:
    """On a full disk, a primary cannot create .ready files. Nothing else would archive those segments before pg_rewind
    deletes them.
    """
    names = [name for name in without_status(wal) if SEGMENT.match(name)]
    written = [name for name in names if is_valid_segment(wal.file(name), wal.system)]
    names = [name for name in written[:-1] if name not in archived and is_in_history(wal.file(name), wal.system, ends)]
    archived.update(archived_among(wal, names) if names else ())
    for name in sorted(set(names) - archived):
        # A copy in memory, because pg_rewind can start to overwrite the file.
        with tempfile.TemporaryDirectory(dir="/dev/shm") as directory:
            modified = os.stat(wal.file(name)).st_mtime_ns
            path = shutil.copy(wal.file(name), directory)
            if os.stat(wal.file(name)).st_mtime_ns != modified or not is_valid_segment(path, wal.system):
                return
            if push(wal.pgbackrest(), path) not in (0, DIFFERENT_COPY):
                return
        archived.add(name)


def is_in_use(data: str) -> bool:
    """By a server, by pg_rewind or by a restore."""
    return any(
        process.name in ("postgres", "postmaster", "pg_rewind", "pg_basebackup", "pgbackrest")
        and (process.directory() == os.path.realpath(data) or data in process.file("cmdline").split("\0"))
        for process in processes()
    )


class BacklogWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe, report: Json) -> None:
        self.settings, self.activity, self.report = settings, activity, report
        self.directory: str = report.get("directory", "")  # it outlasts the data directory
        self.failed: Set[str] = set()
        self.early = EarlyDelivery(settings.cluster)
        self.archived: Set[str] = set()  # among the segments without a status file

    def wal(self) -> Optional[Wal]:
        """None without a data directory that can be read."""
        try:
            return Wal(self.settings.cluster, self.settings.data)
        except (OSError, struct.error):
            return None

    def count(self) -> None:
        wal = self.wal()
        self.directory = wal.backlog if wal else self.directory
        files, since = len(waiting_in(self.directory)), self.report.get("since", int(time.time()))
        self.report = {"files": files, "directory": self.directory, "since": since} if files else {}

    def orphaned(self, has_data: bool) -> List[str]:
        declared = self.settings.wal
        found = glob.glob(glob.escape(declared) + SET_ASIDE + "*") if declared else []
        if declared and not has_data and not is_in_use(self.settings.data):
            found.append(declared)
        return [path for path in found if os.path.isdir(path + "/archive_status") and with_status(path, ".ready")]

    def ends_of(self, wal: Wal, cluster: Cluster) -> Ends:
        """With NO_END for the leader's timeline, if the history is known to be complete."""
        timeline = cluster.member(cluster.leader).timeline  # that of a standby leader can lag
        name = history_name(timeline)
        if self.activity.is_in_cluster() and (wal.newest_timeline() == timeline or self.activity.is_primary()):
            own = ends_in(wal.file(name))
            return {**own, timeline: NO_END} if own or timeline == 1 else cluster.forks
        if cluster.config.get("standby_cluster"):  # only a primary records the history in the DCS
            return ends_in(wal.file(name)) or ends_in("%s/%s" % (wal.histories, name))
        return cluster.forks

    def run(self) -> None:
        settings, wal = self.settings, self.wal()
        orphaned = self.orphaned(has_data=bool(wal))
        is_full = wal and is_almost_full(wal.directory, 0) and not os.path.exists(wal.data + "/standby.signal")
        if self.activity.current() and not self.report and not orphaned and not is_full:
            return
        cluster = read_cluster(settings.etcd(), settings.cluster)
        if not cluster.system or wal and wal.system != cluster.system:
            return
        ends = self.ends_of(wal, cluster) if wal else cluster.forks
        if wal and is_full and not is_in_operation():
            archive_without_status(wal, ends, self.archived)
        if (
            wal
            and ends.get(wal.newest_timeline(), NO_END) < NO_END
            and not is_in_use(settings.data)
            and not is_in_operation()
        ):
            keep_unarchived(wal)
        if not wal and not waiting_in(self.directory):
            work = work_directory(settings.cluster, settings.wal or settings.data)
            self.directory = "%s/backlog-%d" % (work, cluster.system)
        backlog = wal.backlog if wal else self.directory
        for directory in orphaned:
            adopt_orphaned(directory, backlog, ends)
        # Without a data directory, pgBackRest can check the files only against the first repository.
        pgbackrest = wal.pgbackrest() if wal else ["pgbackrest", "--stanza=" + settings.cluster, "--reset-pg1-path"]
        archive_backlog(pgbackrest, backlog, ends, self.failed, self.early)
