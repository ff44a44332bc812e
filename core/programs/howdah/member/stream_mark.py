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
SMALLEST_SEGMENT = 1 << 20


def gets_all_by_streaming(cluster: Cluster, member: str) -> bool:
    """The archive can matter to any other member, after a blocked election, and where a limit on lag is in effect."""
    is_standby = cluster.is_synchronous() and member.lower() in cluster.sync_members[1:]
    return is_standby and bool(cluster.leader) and cluster.lowest_eligible_lsn() <= 0


def has_complete_segments(received: int, written: int) -> bool:
    """Otherwise the archive can have commits that waited for no standby, and that this one lacks."""
    return received >= written - written % SMALLEST_SEGMENT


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
            cluster = read_cluster(self.etcd, self.settings.cluster)
            if not gets_all_by_streaming(cluster, self.settings.member):
                os.unlink(self.path)
            elif sample.streams:
                self.compare_with(cluster.member(cluster.leader).url)

    def compare_with(self, leader_url: str) -> None:
        """If the leader does not respond, the mark is left to expire, because a switchover may be in progress."""
        expires = float(read("/proc/uptime").split()[0]) + MARK_SECONDS
        written = self.settings.patroni(leader_url).status().written_lsn if leader_url else None
        if written is None:
            return
        if has_complete_segments(self.settings.patroni().status().received_lsn, written):
            replace_file(self.path, "%d %d\n" % (postmaster_pid(self.settings), expires))
        else:
            os.unlink(self.path)
