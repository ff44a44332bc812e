"""The member check's part in keeping two sites from accepting writes. Every member runs it, so that none is needed."""

import json
import os
import signal
import time
from typing import Dict, List, NamedTuple, Optional

from howdah.member.processes import Process, is_in_operation, log, replace_file
from howdah.member.probes import ActivityProbe, is_unconfirmed, postmaster_pid
from howdah.member.settings import Settings
from howdah.patroni import Config, Status, keys_directory, parse_cluster
from howdah.site.state import CONDITIONS, Peer, conditions, deployment_of, is_standby, is_superseded, maintain, state_of
from howdah.site.store import Site

DEMOTION_SECONDS = 15  # that Patroni gets to demote the leader of a fenced site


class SiteReport(NamedTuple):
    """Read by core/facts/member/site_facts.cpp."""

    conditions: List[str]
    lag_seconds: Optional[int]
    detached: str  # for Howdah, which cannot read the configuration while Patroni is stopped
    peer_role: str
    peer_leader: str
    peer_knows: str
    peer_members: Dict[str, str]


class Lag:
    """The age of the standby's data. The time of its last commit alone would grow while the primary is idle."""

    def __init__(self) -> None:
        self.written: Optional[int] = None  # at the previous poll
        self.polled = self.caught_up = 0.0

    def update(self, writer: Status, follower: Status, now: float) -> Optional[int]:
        written, polled = self.written, self.polled
        self.written, self.polled = writer.written_lsn, now
        if self.written is None or not follower.replayed_lsn:
            return None
        if follower.replayed_lsn >= min(self.written, written or self.written):
            self.caught_up = polled
            return 0
        current = max(self.caught_up, follower.replayed_time)
        return max(0, int(now - current)) if current else None


class SiteWatch:
    def __init__(self, settings: Settings, activity: ActivityProbe) -> None:
        self.settings, self.site, self.activity, self.lag = settings, Site(settings), activity, Lag()
        self.config: Config = {}  # the last one, also while etcd is down
        self.report: Optional[SiteReport] = None
        self.superseded = 0.0  # monotonic

    def run(self) -> None:
        peer = self.site.ask_peer(7)
        try:
            cluster = self.site.cluster()
        except ConnectionError:
            cluster = parse_cluster({})
        self.config = cluster.config or self.config
        if not self.config:
            return
        url = cluster.member(cluster.leader).url
        own = self.settings.patroni(url).status() if url else Status()
        own = own if own.is_leader() else Status()
        if own.role == "standby_leader" and cluster.sync_members and is_standby(cluster.config):
            # It dates from the time as the primary site. With quorum commit, Patroni's elections would still use it.
            self.site.etcd.update([keys_directory(self.settings.cluster) + "/sync"], {})
        self.stop_superseded_primary(peer)
        self.describe(own, self.site.with_servers(peer))
        if not self.site.fence_if_superseded(self.config, peer) and cluster.config:
            if own.role == "primary":
                self.site.confirm()
                self.site.settle_promotion_by_hand(self.config, peer, has_written=True)  # it has bypassed pre_promote
            self.site.edit_if_needed(
                self.config, lambda config: maintain(config, peer, self.site.peer_settings, is_in_operation())
            )

    def answer_challenge(self) -> None:
        """Vouches for a member that has rebooted, and is about to be promoted."""
        if self.site.is_confirmed() and not self.activity.is_in_cluster():
            keys = self.site.etcd.below(self.site.directory)
            if keys.get("challenge") != keys.get("answer"):
                self.site.etcd.put(self.site.directory + "/answer", json.dumps(keys["challenge"]))

    def stop_superseded_primary(self, peer: Peer) -> None:
        """For a Patroni that hangs, or continues without etcd in failsafe mode."""
        is_fenced = state_of(self.config).detached or is_superseded(self.config, peer)
        if not (is_fenced and self.activity.is_primary()):
            self.superseded = 0
        elif not self.superseded:
            self.superseded = time.monotonic()
        elif time.monotonic() - self.superseded > DEMOTION_SECONDS and postmaster_pid(self.settings):
            log("stopping PostgreSQL, because this site is fenced and Patroni has not demoted it")
            Process(postmaster_pid(self.settings)).signal(signal.SIGINT)

    def describe(self, own: Status, peer: Peer) -> None:
        standby = is_standby(self.config)
        other = peer.leader_in("primary" if standby else "standby_leader") or Status()
        writer, follower = (other, own) if standby else (own, other)
        found = conditions(self.config, own, peer, is_unconfirmed(self.settings))
        self.report = SiteReport(
            conditions=found,
            lag_seconds=None if "detached" in found else self.lag.update(writer, follower, time.time()),
            detached=state_of(self.config).detached,
            peer_role=("standby" if is_standby(peer.config) else "primary")
            if peer.config
            else "primary"
            if peer.writer()
            else "",
            peer_leader=peer.leader or peer.writer(),
            peer_knows=deployment_of(peer.config).peer,
            peer_members={name: status.replication_state or status.state for name, status in peer.members.items()},
        )
        marker = self.settings.state_directory + "/primary-site"  # a condition of the restore tests
        if not standby:
            replace_file(marker, "")
        elif os.path.exists(marker):
            os.unlink(marker)

    def metrics(self) -> str:
        report = self.report
        if not report:
            return ""
        lines = ['condition{condition="%s"} %d' % (name, name in report.conditions) for name in CONDITIONS]
        lines.append("standby %d" % is_standby(self.config))
        if report.lag_seconds is not None:
            lines.append("lag_seconds %d" % report.lag_seconds)
        return "".join("howdah_site_%s\n" % line for line in lines)
