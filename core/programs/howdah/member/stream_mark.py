"""Tells restore_command (wal_command.sh) that this server needs no WAL from the archive at present.

Around a promotion, each standby asks for about eight files that do not exist, while commits wait for it.
"""

import os
from contextlib import suppress

from howdah.member.probes import ActivityProbe, postmaster_pid
from howdah.member.processes import read, replace_file
from howdah.member.settings import Settings
from howdah.patroni import Cluster, read_cluster

MARK_PERIOD = 5
MARK_SECONDS = 15  # outlasts a switchover, during which nothing streams


def gets_all_by_streaming(cluster: Cluster, member: str) -> bool:
    """The archive can matter to any other member, after a blocked election, and where a limit on lag is in effect."""
    is_standby = cluster.is_synchronous() and member.lower() in cluster.sync_members[1:]
    return is_standby and bool(cluster.leader) and cluster.lowest_eligible_lsn() <= 0


class StreamMark:
    def __init__(self, settings: Settings, activity: ActivityProbe) -> None:
        self.settings, self.activity, self.etcd = settings, activity, settings.etcd()
        self.path = settings.state_directory + "/streaming"

    def run(self) -> None:
        """The mark has the postmaster's PID, and the uptime at which it expires."""
        sample = self.activity.current()
        if not sample or not sample.standby:
            return
        with suppress(ConnectionError, FileNotFoundError):
            if not gets_all_by_streaming(read_cluster(self.etcd, self.settings.cluster), self.settings.member):
                os.unlink(self.path)
            elif sample.streams:
                expires = float(read("/proc/uptime").split()[0]) + MARK_SECONDS
                replace_file(self.path, "%d %d\n" % (postmaster_pid(self.settings), expires))
