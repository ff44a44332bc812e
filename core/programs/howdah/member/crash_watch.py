"""Wakes Patroni when the primary's postmaster has died. Patroni would notice that only in its next cycle."""

from howdah.member.probes import ActivityProbe, postmaster_pid
from howdah.member.processes import Process
from howdah.member.settings import Settings
from howdah.patroni import api_login


class CrashWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe) -> None:
        self.settings, self.activity = settings, activity
        self.reported = 0

    def run(self) -> None:
        """A clean shutdown removes the lock file, and a postmaster outlives the crash of a backend."""
        pid, sample = postmaster_pid(self.settings), self.activity.sample
        if pid not in (0, self.reported) and sample and not sample.standby and not Process(pid).is_alive():
            self.reported = pid
            self.settings.patroni(login=api_login(self.settings.patroni_file())).wake()
