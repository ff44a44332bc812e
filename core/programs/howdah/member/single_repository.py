"""Archives to one of two repositories. pgBackRest's archive-push always writes to all that its configuration has."""

import fcntl
import os
import re
import subprocess
import time
from contextlib import suppress
from typing import List, Set

from howdah.member.processes import read, replace_file, state_directory

NUMBERS = (1, 2)
PROBE_SECONDS = 5


def read_config() -> str:
    """Empty unless it has two repositories."""
    text = read(os.environ.get("PGBACKREST_CONFIG") or "/etc/pgbackrest.conf")
    return text if "\nrepo2-path=" in text else ""


def separate_directory(stanza: str) -> str:
    """wal_command.sh knows it too."""
    return state_directory(stanza) + "/separate"


def is_separate(stanza: str) -> bool:
    """Whether the member check is archiving to each repository by itself. It holds this lock meanwhile."""
    try:
        with open(separate_directory(stanza) + "/active", "rb") as file:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    except OSError:
        pass
    return False


def silent_repositories(stanza: str) -> Set[int]:
    command = ["pgbackrest", "--log-level-console=off", "--log-level-stderr=off", "repo-ls", "archive/" + stanza]
    probes = {number: subprocess.Popen(command + ["--repo=%d" % number], stdout=subprocess.PIPE) for number in NUMBERS}
    deadline, silent = time.monotonic() + PROBE_SECONDS, set(NUMBERS)
    for number, probe in probes.items():
        with suppress(subprocess.TimeoutExpired):
            if b"archive.info" in probe.communicate(timeout=max(0.1, deadline - time.monotonic()))[0]:
                silent.remove(number)
        probe.kill()  # without waiting: it may hang on a network file system
    return silent


class SingleRepository:
    def __init__(self, stanza: str, number: int, purpose: str = "spool") -> None:
        self.stanza, self.number = stanza, number
        self.directory = "%s/%s-%d" % (separate_directory(stanza), purpose, number)

    def configure(self, config: str) -> None:
        """The file has the repository's secrets."""
        os.makedirs(separate_directory(self.stanza), 0o700, exist_ok=True)
        os.makedirs(self.directory, 0o700, exist_ok=True)
        without_other = re.sub(r"(?m)^repo%d-.*\n" % (3 - self.number), "", config)
        replace_file(self.directory + "/pgbackrest.conf", re.sub(r"(?m)^repo2-", "repo1-", without_other))

    def pgbackrest(self) -> List[str]:
        return ["pgbackrest", "--stanza=" + self.stanza, "--config=%s/pgbackrest.conf" % self.directory]

    def receipt(self, name: str) -> str:
        """pgBackRest's asynchronous process writes it, and removes it once the file is no longer ready."""
        return "%s/archive/%s/out/%s.ok" % (self.directory, self.stanza, name)

    def has(self, name: str) -> bool:
        return os.path.exists(self.receipt(name))
