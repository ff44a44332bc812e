"""When a diverged replica is stopped. The scenario `diverged-replica` tests the rewind."""

import unittest
from unittest import mock

from howdah.member.divergence import DivergenceWatch, missed_timeline
from howdah.member.probes import Activity
from howdah.patroni import parse_cluster

KEYS = {
    "sync": {"leader": "pg1"},
    "leader": "pg1",
    "config": {"synchronous_mode": True},
    "history": '[[1, 100, "reason"], [2, 200, "reason", "time", "pg1"]]',
    "members/pg1": {"role": "primary", "timeline": 3},
    "members/pg2": {"role": "replica", "timeline": 2},
}


class Divergence(unittest.TestCase):
    def test_only_past_the_fork_of_its_own_timeline(self):
        self.assertEqual(missed_timeline("pg2", 201, parse_cluster(KEYS)), 3)
        self.assertEqual(missed_timeline("pg2", 200, parse_cluster(KEYS)), 0)
        self.assertEqual(missed_timeline("pg1", 201, parse_cluster(KEYS)), 0)

    def test_only_with_a_patroni_that_does_not_notice_it(self):
        for version, missed in (("3.0.2", 3), ("4.0.7", 3), ("4.0.8", 0), ("4.1.0", 3), ("4.1.1", 0)):
            keys = KEYS | {"members/pg2": KEYS["members/pg2"] | {"version": version}}
            self.assertEqual(missed_timeline("pg2", 201, parse_cluster(keys)), missed, version)

    def test_only_under_a_synchronous_primary(self):
        for change in (
            {"config": {}},
            {"config": {"synchronous_mode": True, "pause": True}},
            {"leader": ""},
            {"history": ""},
            {"members/pg2": {}},
            {"members/pg1": {"role": "standby_leader", "timeline": 3}},
            {"members/pg1": {"role": "primary", "timeline": 2}},
        ):
            self.assertEqual(missed_timeline("pg2", 201, parse_cluster(KEYS | change)), 0, change)

    @mock.patch("howdah.member.divergence.postmaster_pid")
    @mock.patch("howdah.member.divergence.Process")
    @mock.patch("time.monotonic")
    def test_it_must_last_and_causes_one_stop(self, clock, process, _):
        activity = mock.Mock(current=lambda: Activity(standby=True, replayed=201))
        watch = DivergenceWatch(
            mock.Mock(member="pg2", cluster="demo"), activity, mock.Mock(below=lambda directory: KEYS)
        )
        for now, streams, stops in (
            (100, False, 0),
            (110, True, 0),
            (120, False, 0),
            (134, False, 0),
            (135, False, 1),
            (999, False, 1),
        ):
            clock.return_value, activity.is_in_cluster.return_value = now, streams
            watch.run()
            self.assertEqual(process().signal.call_count, stops, now)
