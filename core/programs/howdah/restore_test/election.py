"""Chooses the one member that runs a scheduled restore test. The timers of all members start together, and meet in the cluster's etcd.

Below /howdah/CLUSTER/restore-test/REPOSITORY/:
  candidate/MEMBER  its rank; leased, so a member that fails is no longer a candidate
  lock              the member that is testing; leased
  result            the last finished test, and the end of the schedule's period that it covers
"""

import json
import re
import subprocess
import sys
import threading
import time
from typing import Any, Dict, Optional

from howdah.etcd import Etcd
from howdah.patroni import configured_etcd
from howdah.restore.order import RESTORE
from howdah.restore_test.order import TEST
from howdah.restore_test.record import Run
from howdah.server.member import patroni_file

LEASE_SECONDS = 40
ROLL_CALL_SECONDS = 30  # how long the others wait for a member that does not announce itself
OUTAGE_SECONDS = 600


def next_elapse(schedule: str) -> float:
    """In the host's time zone, as for the timer."""
    shown = subprocess.run(["systemd-analyze", "calendar", schedule], stdout=subprocess.PIPE, encoding="utf-8", errors="replace").stdout
    found = re.search(r"Next elapse: \S+ (\S+ \S+)", shown)
    return time.mktime(time.strptime(found.group(1), "%Y-%m-%d %H:%M:%S")) if found else time.time() + 3600


class Election:
    def __init__(self) -> None:
        self.started = time.time()
        self.period_end = next_elapse(TEST.shared_schedule)
        self.lease = ""
        threading.Thread(target=self.keep_lease, daemon=True).start()

    def etcd(self) -> Etcd:
        """Uses Patroni's settings, read each time because a deployment may change members and certificates during a test."""
        return configured_etcd(patroni_file(), 5)

    def keep_lease(self) -> None:
        while True:
            time.sleep(LEASE_SECONDS / 8)
            try:
                if self.lease and not self.etcd().renew_lease(self.lease):
                    self.lease = ""
            except OSError:
                pass  # at worst, another member repeats the test

    def key(self, name: str) -> str:
        return "/howdah/%s/restore-test/%d/%s" % (RESTORE.stanza, RESTORE.repository, name)

    def values(self) -> Dict[str, Any]:
        found = self.etcd().below(self.key("").rstrip("/"))
        return {name: json.loads(value) if isinstance(value, str) else value for name, value in found.items()}

    def await_turn(self, rank: int) -> Optional[Run]:
        """Returns the result if another member has run the test, or None when this member holds the lock."""
        me = TEST.host
        began = answered = time.monotonic()
        while time.monotonic() < answered + OUTAGE_SECONDS:
            try:
                values = self.values()
                result = values.get("result", {})
                if result.get("schedule") == TEST.shared_schedule and result["period_end"] > self.started:
                    return dict(result["run"])
                if values.get("lock") == [me, self.lease]:
                    return None
                ranks = sorted((value, name[len("candidate/"):]) for name, value in values.items() if name.startswith("candidate/"))
                is_complete = len(ranks) >= TEST.members or time.monotonic() > began + ROLL_CALL_SECONDS
                if not self.lease or (rank, me) not in ranks:
                    self.lease = self.lease or self.etcd().grant_lease(LEASE_SECONDS)
                    self.etcd().put(self.key("candidate/" + me), json.dumps(rank), self.lease)
                elif is_complete and ranks[0] == (rank, me) and "lock" not in values:
                    self.etcd().create(self.key("lock"), json.dumps([me, self.lease]), self.lease)
                answered = time.monotonic()
            except OSError as error:
                print("etcd is not available: %s" % error)
            time.sleep(2)
        sys.exit("no restore test was run: the members cannot choose one without etcd")

    def finish(self, result: Optional[Run]) -> None:
        """Publishes the result, if there is one, and releases the lock."""
        written = {}
        if result:
            value = dict(schedule=TEST.shared_schedule, period_end=self.period_end, run=dict(result, detail=result["detail"][:400]))
            written[self.key("result")] = json.dumps(value)
        try:
            self.etcd().update([self.key("lock"), self.key("candidate/" + TEST.host)], written)
        except OSError as error:
            print("the result was not sent to the other members: %s" % error)
