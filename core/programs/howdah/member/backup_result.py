"""Remembers a backup that has failed, until a later one replaces it. systemd would forget it at a reboot."""

import glob
import json
import os
import re
import subprocess
import time
from contextlib import suppress
from typing import List

from howdah.member.processes import Process, read, replace_file
from howdah.member.settings import Settings
from howdah.member.wal_directory import work_directory
from howdah.rest import Json

INFO_SECONDS = 60


def result_files(settings: Settings, repository: str = "?", kind: str = "*") -> str:
    return "%s/failed-backup-%s-%s" % (work_directory(settings.cluster, settings.data), repository, kind)


def replaces(later: str, failed: str) -> bool:
    return later == "full" or failed != "full"


class BackupResult:
    """A disk that is too full for the record must not prevent the backup."""

    def __init__(self, settings: Settings, command: List[str]) -> None:
        options = dict(re.findall(r"--(repo|type)=(\w+)", " ".join(command)))
        self.settings, self.repository, self.kind = settings, options.get("repo", "1"), options.get("type", "incr")
        self.store("the backup was interrupted")

    def store(self, error: str) -> None:
        path = result_files(self.settings, self.repository, self.kind)
        record = {"repository": int(self.repository), "type": self.kind, "error": error, "time": int(time.time())}
        with suppress(OSError):
            os.makedirs(os.path.dirname(path), 0o700, exist_ok=True)
            replace_file(path, json.dumps(dict(record, process=Process(os.getpid()).identity)), durable=True)

    def succeed(self) -> None:
        for kind in ("full", "diff", "incr"):
            if replaces(self.kind, kind):
                with suppress(OSError):
                    os.unlink(result_files(self.settings, self.repository, kind))


class BackupResultWatch:
    def __init__(self, settings: Settings) -> None:
        self.settings, self.info_due = settings, 0.0
        self.report: List[Json] = []

    def is_replaced(self, record: Json) -> bool:
        """By a backup that another member has taken since."""
        command = ["pgbackrest", "--stanza=" + self.settings.cluster, "--repo=%d" % record["repository"]]
        with suppress(subprocess.SubprocessError, ValueError, LookupError):
            info = subprocess.check_output(command + ["--log-level-console=off", "--output=json", "info"], timeout=30)
            return any(
                backup["timestamp"]["stop"] > record["time"] and replaces(backup["type"], record["type"])
                for backup in json.loads(info)[0]["backup"]
            )
        return False

    def run(self) -> None:
        failed = {}
        for path in sorted(glob.glob(result_files(self.settings, kind="????"))):
            record = json.loads(read(path) or "{}")
            process = record.pop("process", "0:")
            if record and Process(int(process.partition(":")[0])).identity != process:
                failed[path] = record
        self.report = list(failed.values())
        if failed and time.monotonic() >= self.info_due:
            self.info_due = time.monotonic() + INFO_SECONDS
            for path, record in failed.items():
                if self.is_replaced(record) and json.loads(read(path) or "{}").get("time") == record["time"]:
                    os.unlink(path)
