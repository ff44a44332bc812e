"""When restore_command waits for a repository that does not respond."""

import fcntl
import os
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from howdah.member import lost_leader
from wal_fixture import MIB, WalFixture, segment


class LostLeader(WalFixture):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, HOWDAH_RUN=str(self.root)))
        self.position = self.put("member_check_demo/lost-leader", str(6 * MIB + 1))
        self.put("data/postmaster.pid", "1\n" * 7 + "ready   \n")
        self.put("repository/" + segment(5), "WAL")
        self.add_wal(segment(4), "done")
        fcntl.flock(self.outage, fcntl.LOCK_EX)

    def start_waiting(self):
        request = self.enterContext(ThreadPoolExecutor()).submit(self.get, segment(5))
        deadline = time.monotonic() + 60
        while not lost_leader.awaits_archive("demo"):
            self.assertFalse(request.done() or time.monotonic() > deadline)
            time.sleep(0.05)
        return request

    def test_only_complete_segments_that_the_member_lacks_are_awaited(self):
        names = [segment(4), segment(4, timeline=2), segment(5), segment(6), "00000002.history"]
        self.assertEqual([name for name in names if lost_leader.must_await(self.wal, name)], names[1:3])
        lost_leader.set_needed_position("demo", 0)
        self.assertFalse(lost_leader.must_await(self.wal, segment(5)) or lost_leader.awaits_archive("demo"))

    def test_a_running_standby_waits_until_the_repository_responds(self):
        self.put("member_check_demo/given-up", str(2 * MIB))  # in an earlier failover
        request = self.start_waiting()
        self.outage.close()
        self.assertEqual(request.result(), "WAL")

    def test_a_start_does_not_wait(self):
        self.put("data/postmaster.pid", "1\n" * 7 + "starting\n")
        self.assertEqual(self.get(segment(5)), 1)

    def test_a_confirmed_failover_ends_the_wait(self):
        request = self.start_waiting()
        shutil.copy(self.position, self.position.with_name("given-up"))
        self.assertEqual(request.result(), 1)
