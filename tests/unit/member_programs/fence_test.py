"""When a leader fences itself. The scenario `outages` tests the fence."""

import os
import tempfile
import time
import unittest

from howdah.member.fence import fatal_fault, obstacle
from howdah.member.probes import Activity, Fault, stalls
from howdah.member.processes import is_leased
from howdah.patroni import parse_cluster, parse_status


class Faults(unittest.TestCase):
    def test_a_fault_must_last_and_stop_the_wal(self):
        disk = [Fault("disk", "/data", 0)]
        self.assertIsNone(fatal_fault(disk, flushed=0, now=39))
        self.assertEqual(fatal_fault(disk, flushed=0, now=40), disk[0])
        self.assertIsNone(fatal_fault(disk, flushed=280, now=299))
        self.assertEqual(fatal_fault(disk, flushed=280, now=300), disk[0])

    def test_waiting_for_a_standby_or_for_replay_is_never_fatal(self):
        self.assertIsNone(fatal_fault([Fault("standby", "", 0), Fault("promotion", "", 0)], flushed=0, now=9999))

    def test_waits_with_progress_are_no_stall(self):
        busy = Activity(
            standby=False, wal_wait="WALWrite", flushed="0/1", sync_wait="10:00", confirmed="0/1", synchronous="pg2"
        )
        self.assertEqual(stalls(busy, busy._replace(flushed="0/2", sync_wait="10:01", confirmed="0/2")), {})
        self.assertEqual(stalls(busy, busy._replace(flushed="0/2", sync_wait="10:01")), {"standby": "pg2"})
        self.assertEqual(stalls(busy, busy._replace(sync_wait="")), {"wal": "WALWrite"})

    def test_a_lease_ends_with_its_process_or_its_time(self):
        with tempfile.NamedTemporaryFile("w") as lease:
            print(os.getpid(), file=lease, flush=True)
            self.assertTrue(is_leased(lease.name))
            os.utime(lease.name, (0, time.time() - 901))
            self.assertFalse(is_leased(lease.name))
            lease.seek(0)
            print(99999999, file=lease, flush=True)
            self.assertFalse(is_leased(lease.name))


class Obstacles(unittest.TestCase):
    def setUp(self):
        self.keys = {
            "leader": "pg1",
            "config": {},
            "status": {"optime": 1 << 30},
            "members/pg1": {"timeline": 2},
            "members/pg2": {"api_url": ""},
        }
        self.check = {"healthy": True, "fenced": False, "fences": [], "time": time.time()}
        self.replica = {"state": "running", "role": "replica", "timeline": 2, "xlog": {"received_location": 1 << 30}}

    def obstacle(self, served=999, keys={}, check={}, replica={}):
        return obstacle(
            "pg1",
            served,
            parse_cluster(self.keys | keys),
            {"pg2": self.check | check},
            lambda url: parse_status(self.replica | replica, False),
        )

    def test_only_the_leader_of_a_cluster_that_is_not_paused(self):
        self.assertEqual(self.obstacle(), "")
        self.assertEqual(self.obstacle(keys={"leader": "pg2"}), "not-leader")
        self.assertEqual(self.obstacle(keys={"config": {"pause": True}}), "paused")

    def test_a_replica_must_be_healthy_and_eligible(self):
        for replica in (
            {"state": "starting"},
            {"timeline": 1},
            {"xlog": {"received_location": 1}},
            {"tags": {"nofailover": True}},
            {"tags": {"failover_priority": 0}},
            {"watchdog_failed": True},
        ):
            self.assertEqual(self.obstacle(replica=replica), "no-candidate", replica)
        for check in ({"healthy": False}, {"time": time.time() - 200}):
            self.assertEqual(self.obstacle(check=check), "no-candidate", check)

    def test_synchronous_modes(self):
        for mode, sync, expected in (
            (True, {"sync_standby": "pg2"}, ""),
            (True, {"sync_standby": "pg3"}, "no-candidate"),
            (True, {"sync_standby": None}, "no-candidate"),
            ("quorum", {"sync_standby": "pg2,pg3", "quorum": 1}, "no-candidate"),
        ):
            self.assertEqual(self.obstacle(keys={"config": {"synchronous_mode": mode}, "sync": sync}), expected, sync)

    def test_no_chain_of_failovers(self):
        recent, old = time.time() - 600, time.time() - 4000
        self.assertEqual(self.obstacle(check={"fences": [old, recent]}), "")
        self.assertEqual(self.obstacle(check={"fences": [recent]}, served=30), "recent-fence")
        self.assertEqual(self.obstacle(check={"fences": [recent], "fenced": True}), "recent-fence")
        self.assertEqual(self.obstacle(check={"fences": [recent, recent + 300]}), "recent-fence")
