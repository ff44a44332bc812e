"""archive_command and restore_command."""

import fcntl
import os
import struct
import subprocess
import unittest.mock

from howdah.member import timelines
from howdah.member.wal_directory import Wal
from wal_fixture import WalFixture, segment


class FakeEtcd(dict):
    def put(self, key, value):
        self[key] = value


class WalTransfer(WalFixture):
    def test_python_starts_only_for_the_first_segment_and_the_end_of_the_archive(self):
        self.put("data/postmaster.pid", "1\n" * 7 + "ready   \n")
        for number in range(1, 6):
            self.add_wal(segment(number), "done", f"WAL {number}")
            self.assertEqual(self.call("archive-push", "pg_wal/" + segment(number)), 0)
        self.assertEqual([self.get(segment(number)) for number in range(1, 7)], [f"WAL {n}" for n in range(1, 6)] + [1])
        self.assertEqual((self.root / "python-calls").read_text(), f"{[segment(1)]}\n{[segment(6)]}\n")

    def test_the_archive_is_skipped_only_while_this_server_has_a_current_mark(self):
        self.enterContext(unittest.mock.patch.dict(os.environ, HOWDAH_RUN=str(self.root)))
        self.put("data/postmaster.pid", "77\n")
        self.put("repository/" + segment(1), "WAL")
        for mark, expected in (("77 9999999999\n", 1), ("77 1\n", "WAL"), ("78 9999999999\n", "WAL"), ("", "WAL")):
            self.put("member_check_demo/streaming", mark)
            self.assertEqual(self.get(segment(1)), expected, mark)

    def test_a_marked_standby_still_looks_up_a_history_file_that_it_lacks(self):
        self.enterContext(unittest.mock.patch.dict(os.environ, HOWDAH_RUN=str(self.root)))
        self.put("data/postmaster.pid", "77\n")
        self.put("member_check_demo/streaming", "77 9999999999\n")
        self.put("data/pg_wal/00000002.history", "two")
        self.put("repository/00000003.history", "three")
        signal_file = self.put("data/standby.signal", "")
        statuses = [self.call("archive-get", f"0000000{n}.history", "pg_wal/RECOVERYHISTORY") for n in (2, 3)]
        signal_file.unlink()  # the promotion's request makes Python hold the received WAL
        self.call("archive-get", "00000002.history", "pg_wal/RECOVERYHISTORY")
        self.assertEqual(statuses, [1, 0])
        self.assertEqual((self.root / "python-calls").read_text(), "['00000003.history']\n['00000002.history']\n")

    def test_without_python_pgbackrest_is_called_directly(self):
        self.assertEqual(self.call("check"), 0)
        self.add_wal("00000002.history", "ready", "two")
        for name, text in (("program.py", "import missing"), ("bin/patroni", "#!/missing/python3\n")):
            self.put(name, text).chmod(0o755)
            self.assertEqual(self.call("archive-push", "pg_wal/00000002.history"), 0)
            self.assertEqual([self.get("00000002.history"), self.get(segment(1)), self.call("check")], ["two", 1, 1])

    def test_a_failed_prefetch_is_repeated_synchronously(self):
        for number in (1, 2):
            self.put("repository/" + segment(number), "WAL")
            self.assertEqual(self.get(segment(number)), "WAL")
            self.put("prefetch-fails", "")

    def test_a_repository_that_hangs_during_a_replay_is_not_awaited(self):
        for number in (1, 2):
            self.put("repository/" + segment(number), "WAL")
        self.assertEqual(self.get(segment(1)), "WAL")
        fcntl.flock(self.outage, fcntl.LOCK_EX)
        self.assertEqual(self.get(segment(2)), 1)

    def test_an_ancestor_is_not_read_in_place_of_a_missing_segment(self):
        for number in (1, 2, 3):
            self.put("repository/" + segment(number), "WAL")
        names = [segment(1), segment(2), segment(3, timeline=2), segment(3)]
        self.assertEqual(list(map(self.get, names)), ["WAL", "WAL", 1, 1])

    def test_a_slow_download_is_awaited(self):
        self.assertEqual(self.get(segment(2)), 1)
        self.put("repository/" + segment(1), "WAL")
        self.put("slow", "")
        self.assertEqual(self.get(segment(1)), "WAL")

    def test_a_stalled_download_continues_alone_and_serves_a_later_call(self):
        self.put("repository/" + segment(1), "WAL")
        fcntl.flock(self.outage, fcntl.LOCK_EX)
        self.assertEqual([self.get(segment(1)), self.get("00000002.history"), self.get(segment(1))], [1, 1, 1])
        self.outage.close()
        subprocess.check_call(["flock", "-w", "60", self.wal.work + "/lock", "true"])
        self.assertEqual(self.get(segment(1)), "WAL")
        self.assertEqual((self.root / "calls").read_text(), "archive-get\n")

    def test_history_files_outlast_the_repository_and_a_signal_does_not_abort_recovery(self):
        self.put("repository/00000002.history", "two")
        timelines.cache_archived_histories(self.wal)
        (self.root / "repository").rename(self.root / "gone")
        self.assertEqual(
            [self.get(segment(1)), self.get("00000002.history"), self.get("00000003.history")], [1, "two", 1]
        )

    def test_a_cached_history_file_counts_when_the_repository_that_answers_lacks_it(self):
        self.put("repository/00000002.history", "two")
        timelines.cache_archived_histories(self.wal)
        (self.root / "repository/00000002.history").unlink()
        self.assertEqual(self.get("00000002.history"), 1, "not at the start of recovery")
        self.assertEqual(
            [self.get(segment(1)), self.get("00000002.history"), self.get("00000002.history")], [1, "two", "two"]
        )

    def test_a_standby_does_not_follow_a_cached_timeline_but_skips_it_when_promoted(self):
        self.put("wal_transfer_demo/history-7/00000002.history", "two")
        self.get(segment(1))
        search, promotion = (2, 3, 2), (2, 3)
        self.assertEqual(
            [self.get("0000000%d.history" % timeline) for timeline in search + promotion], ["two", 1, 1, "two", 1]
        )
        self.add_wal("00000003.history", "ready", "1\t0/1000100\tpromoted\n")
        self.assertEqual(self.call("archive-push", "pg_wal/00000003.history"), 0)
        self.assertEqual((self.root / "data/pg_wal/00000002.history").read_text(), "two")
        self.assertIn("00000002.history", self.wal.with_status(".ready"))

    def test_a_member_learns_from_etcd_of_timelines_that_it_never_saw(self):
        etcd = FakeEtcd()
        self.put("leader/data/global/pg_control", struct.pack("=Q", 7))
        self.put("leader/wal_transfer_demo/history-7/00000002.history", "skipped")
        self.put("leader/data/pg_wal/00000003.history", "three")
        timelines.SharedHistories(etcd).run(Wal("demo", f"{self.root}/leader/data"), True, True)
        timelines.SharedHistories(etcd).run(self.wal, False, False)
        (self.root / "repository").rmdir()
        self.get(segment(1))
        self.assertEqual([self.get("0000000%d.history" % timeline) for timeline in (2, 3, 4)], ["skipped", "three", 1])

    def test_only_the_primary_replaces_a_history_file_in_etcd(self):
        key = "/howdah/demo/timelines/7/00000002.history"
        etcd = FakeEtcd({key: "abandoned"})
        self.put("data/pg_wal/00000002.history", "restored")
        for is_primary, expected in ((False, "abandoned"), (True, "restored")):
            timelines.SharedHistories(etcd).run(self.wal, True, is_primary)
            self.assertEqual(etcd, {key: expected})

    def test_a_shutdown_leaves_the_file_unarchived(self):
        self.add_wal(segment(1), "ready")
        self.put("data/postmaster.pid", "1\n" * 7 + "stopping\n")
        fcntl.flock(self.outage, fcntl.LOCK_EX)
        self.assertEqual(self.call("archive-push", "pg_wal/" + segment(1)), 126)
        self.assertEqual(self.wal.with_status(".ready"), [segment(1)])
