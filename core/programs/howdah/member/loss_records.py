"""Keeps a record of each loss of commits in etcd, and its acknowledgment. Every member reports all records, so a loss
outlasts the former leader and its report.
"""

import glob
import json
import os
import time
from typing import Any, Dict, List, Optional

from howdah.etcd import Etcd, encoded
from howdah.member.losses import Report
from howdah.member.processes import read
from howdah.member.settings import Settings
from howdah.member.wal_directory import Wal
from howdah.patroni import keys_directory, parse_cluster
from howdah.rest import Json
from howdah.wal import history_name, parse_history

# The states of a record. Read by core/cluster/journal/failover_loss.cpp.
OPEN, ACKNOWLEDGED, UNCONFIRMED = "open", "acknowledged", "unconfirmed"
REQUEST_PREFIX = "/acknowledge-"  # and the ID of a record, in the state directory
READ_SECONDS = 5
ELECTION_SECONDS = 30  # for which a report waits for the new leader's note on the election
REPORTED_CLOSED_RECORDS = 30


def loss_id(system: int, timeline: int, fork: int) -> str:
    return "%d-%d-%d" % (system, timeline, fork)


def keys_at_election(etcd: Etcd, cluster: str) -> Dict[str, Any]:
    """Patroni's keys at the revision in which the leader took the lock. It changes `sync` and `failover` afterward."""
    directory = keys_directory(cluster)
    lock = etcd.call("kv/range", encoded(key=directory + "/leader")).get("kvs")
    if not lock:
        return {}
    try:
        return etcd.below(directory, lock[0]["create_revision"])
    except ConnectionError as error:
        if "compacted" in str(error):
            return {}
        raise


def covered_leader(keys: Dict[str, Any], member: str) -> str:
    """The former leader, if Patroni guarantees that `member` has every commit that standbys had confirmed to it.

    A manual failover does not compare the members of a quorum, so another one may have confirmed more.
    """
    cluster = parse_cluster(keys)
    is_manual = bool(keys.get("failover")) or cluster.is_paused()
    was_synchronous = cluster.is_synchronous() and member.lower() in cluster.sync_members[1:]
    if cluster.leader != member or not was_synchronous or is_manual and cluster.quorum > 0:
        return ""
    return str(keys["sync"].get("leader") or "")


class LossRecords:
    def __init__(self, settings: Settings, etcd: Etcd, records: List[Json]) -> None:
        self.settings, self.etcd = settings, etcd
        self.records = records  # as last read, oldest first
        self.directory = "/howdah/%s/losses" % settings.cluster
        self.elections = "/howdah/%s/elections/" % settings.cluster
        self.noted = ""
        self.first_seen: Dict[str, float] = {}
        self.due = 0.0

    def note_election(self, wal: Wal) -> None:
        """On the primary, once for each timeline. etcd keeps past revisions for only an hour."""
        forks = parse_history(read(wal.file(history_name(wal.newest_timeline()))))
        name = loss_id(wal.system, forks[-1].timeline, forks[-1].lsn) if forks else ""
        if name and name != self.noted:
            covered = covered_leader(keys_at_election(self.etcd, self.settings.cluster), self.settings.member)
            self.etcd.create(self.elections + name, json.dumps({"covered_leader": covered}), "0")
            self.noted = name

    def state_of(self, name: str, report: Report) -> Optional[str]:
        """None while the new leader may still note its election."""
        if not report.waited:
            return OPEN
        election = self.etcd.get(self.elections + name)
        if election:
            return UNCONFIRMED if json.loads(election)["covered_leader"] == self.settings.member else OPEN
        now = time.monotonic()
        return OPEN if now - self.first_seen.setdefault(name, now) >= ELECTION_SECONDS else None

    def run(self, system: int, reports: List[Report]) -> None:
        """`reports` are this member's."""
        requests = glob.glob(glob.escape(self.settings.state_directory + REQUEST_PREFIX) + "*")
        if not requests and time.monotonic() < self.due:
            return
        self.due = time.monotonic() + READ_SECONDS
        stored = self.etcd.below(self.directory)
        for report in reports:
            name = loss_id(system, report.timeline, report.fork)
            state = self.state_of(name, report) if report.lost and name not in stored else None
            if state:
                record = dict(report.summary(), id=name, member=self.settings.member, at=int(time.time()), state=state)
                if self.etcd.create("%s/%s" % (self.directory, name), json.dumps(record), "0"):
                    stored[name] = record
        for request in requests:
            name = request.rpartition(REQUEST_PREFIX)[2]
            if name in stored and stored[name]["state"] == OPEN:
                stored[name]["state"] = ACKNOWLEDGED
                self.etcd.put("%s/%s" % (self.directory, name), json.dumps(stored[name]))
            os.unlink(request)
        records = sorted(stored.values(), key=lambda record: int(record["at"]))
        omitted = [record for record in records if record["state"] != OPEN][:-REPORTED_CLOSED_RECORDS]
        self.records = [record for record in records if record not in omitted]
