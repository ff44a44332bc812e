"""The unarchived WAL of a former leader: how it is kept, read and archived."""

import os
import shutil
import struct
from unittest import mock

from howdah.member.backlog import keep_unarchived, restore_kept
from howdah.member.backlog_watch import BacklogWatch
from howdah.member.wal_directory import waiting_in
from wal_fixture import MIB, WalFixture, content, segment

HISTORY = "1\t0/900100\tpromoted\n"  # the fork is in segment 9


class Backlog(WalFixture):
    def setUp(self):
        super().setUp()
        self.keys = {"initialize": "7", "leader": "pg2", "members/pg2": {"timeline": 2}}
        self.keys["history"] = f'[[1, {9 * MIB + 256}, "promoted"]]'
        self.activity = mock.Mock(current=lambda: None, is_in_cluster=lambda: False)
        settings = mock.Mock(cluster="demo", data=self.wal.data, wal=f"{self.root}/wal_demo")
        settings.etcd().below = lambda _: self.keys
        self.watch = BacklogWatch(settings, self.activity, {})

    def add_unarchived(self, *numbers):
        for number in numbers:
            self.add_wal(segment(number), "ready")

    def archived(self):
        self.watch.count()
        self.watch.run()
        self.watch.count()
        return sorted(os.listdir(self.root / "repository"))

    def test_an_offline_failure_keeps_everything_and_leaves_what_a_slot_needs(self):
        self.add_unarchived(*range(3, 11))
        self.put("data/pg_replslot/feed/state", struct.pack("=96xQ", 5 * MIB + 1))
        (self.root / "repository").rmdir()
        self.assertEqual(self.call("archive-push", self.wal.file(segment(3))), 103)
        self.assertEqual(self.wal.with_status(".done"), [segment(number) for number in range(5, 11)])
        self.watch.run()
        self.assertEqual(waiting_in(self.wal.backlog), [segment(number) for number in range(3, 9)])

    def test_without_space_all_that_recovery_does_not_need_is_moved(self):
        self.add_unarchived(8, 9, 10)
        with mock.patch("howdah.member.backlog.copy", return_value=False):
            keep_unarchived(self.wal)
        self.assertEqual(waiting_in(self.wal.backlog), [segment(8), segment(9)])
        self.assertEqual(self.wal.with_status(".ready"), [segment(10)])
        self.assertIn("demo archive-get", (self.root / "data/postgresql.conf").read_text(), "for pg_rewind")

    def test_pg_rewind_waits_until_the_disk_has_space(self):
        self.add_unarchived(8)
        keep_unarchived(self.wal)
        with mock.patch("howdah.member.backlog.is_almost_full", side_effect=[True, True, True, False]):
            with mock.patch("time.sleep") as sleep:
                self.assertTrue(restore_kept(self.wal, segment(8), self.wal.file("rewound"), is_rewind=True))
        self.assertEqual(sleep.call_count, 2)

    def test_pg_rewind_stops_waiting_when_the_backlog_makes_no_progress(self):
        self.add_unarchived(8)
        keep_unarchived(self.wal)
        with mock.patch("howdah.member.backlog.is_almost_full", return_value=True):
            with mock.patch("time.sleep") as sleep:
                sleep.side_effect = (os.utime(self.wal.backlog, (0, 0)) for _ in range(1))
                self.assertTrue(restore_kept(self.wal, segment(8), self.wal.file("rewound"), is_rewind=True))
        self.assertEqual(sleep.call_count, 1)

    def test_a_stopped_member_archives_only_valid_segments_before_the_fork(self):
        self.add_unarchived(3, 8, 9, 10)
        self.add_wal(segment(4), "ready", content(4, system=8))
        self.add_wal(segment(5), "ready", content(1))
        self.add_wal(segment(6), "ready", content(6)[:8192])
        self.assertEqual(self.archived(), [segment(3), segment(8)])
        self.assertEqual((self.watch.report, len(os.listdir(self.wal.backlog))), ({}, 5))

    def test_nothing_is_archived_before_the_fork_is_known_or_for_another_cluster(self):
        self.add_unarchived(3)
        keep_unarchived(self.wal)
        for keys in ({"initialize": "7"}, self.keys | {"initialize": "8"}):
            self.keys = keys
            self.assertEqual((self.archived(), self.watch.report["files"]), ([], 1))

    def test_a_leader_archives_its_own_timeline(self):
        self.add_unarchived(10)
        keep_unarchived(self.wal)
        self.keys = {"initialize": "7", "leader": "pg1", "members/pg1": {"timeline": 1}}
        self.activity.is_in_cluster = lambda: True
        self.assertEqual(self.archived(), [segment(10)])

    def test_a_standby_site_takes_the_fork_from_the_history_file_of_its_leader(self):
        self.add_unarchived(8, 9)
        self.keys |= {"history": "[]", "config": {"standby_cluster": {"host": "pg4"}}}
        self.put("wal_transfer_demo/history-7/00000002.history", HISTORY)
        self.assertEqual(self.archived(), [segment(8)])

    def test_an_abandoned_timeline_with_a_reused_number_is_not_archived(self):
        self.add_unarchived(8)
        self.add_wal("00000002.history", "ready", "1\t0/A00100\tanother promotion\n")
        self.add_wal(segment(10, timeline=2), "ready")
        keep_unarchived(self.wal)
        self.put("data/pg_wal/00000002.history", HISTORY)
        self.activity.is_in_cluster = lambda: True
        self.assertEqual((self.archived(), self.watch.report), ([segment(8)], {}))

    def test_the_wal_of_a_lost_data_directory_is_archived(self):
        self.add_unarchived(6, 9)
        shutil.copytree(self.wal.directory, self.root / "wal_demo.orphaned-20260101-000000")
        self.add_unarchived(7)
        os.rename(self.wal.directory, self.root / "wal_demo")
        os.unlink(self.root / "wal_demo" / segment(6))
        shutil.rmtree(self.wal.data)
        self.assertEqual(self.archived(), [segment(6), segment(7)])

    def test_each_file_is_tried_while_one_repository_fails(self):
        self.add_unarchived(7, 8)
        self.put("bin/pgbackrest", '#!/bin/bash\ncp "${*: -1}" "$ROOT/repository"; exit 104\n')
        self.assertEqual([self.archived(), self.archived()], [[segment(7)], [segment(7), segment(8)]])
        self.assertEqual(self.watch.report["files"], 2)

    def test_recovery_reads_it_up_to_the_fork_and_pg_rewind_beyond(self):
        self.add_unarchived(8, 9)
        keep_unarchived(self.wal)
        self.assertEqual(self.get(segment(8)), 1, "the fork is unknown")
        self.put("data/pg_wal/00000002.history", HISTORY)
        (self.root / "repository").rmdir()
        self.assertEqual([self.get(segment(8)), self.get(segment(9))], [content(8).decode("latin-1"), 1])
        self.watch.run()
        for number in (8, 9):
            self.assertEqual(self.call("archive-get", segment(number), self.wal.file("rewound")), 0)
            self.assertEqual((self.root / "data/pg_wal/rewound").read_bytes(), content(number))

    def fill_disk_without_status_files(self, *numbers):
        for number in numbers:
            self.put("data/pg_wal/" + segment(number), content(number))
        self.put("data/pg_wal/" + segment(numbers[-1] + 1), content(1))  # recycled
        self.enterContext(mock.patch("howdah.member.backlog_watch.is_almost_full", return_value=True))

    def test_a_former_leader_archives_what_a_full_disk_left_without_a_status_file(self):
        self.add_wal(segment(6), "done")
        self.fill_disk_without_status_files(7, 8, 9, 10)
        self.assertEqual(self.archived(), [segment(7), segment(8)])

    def test_a_leader_with_a_full_disk_archives_each_complete_segment_once_the_repository_responds(self):
        self.keys = {"initialize": "7", "leader": "pg1", "members/pg1": {"timeline": 1}}
        self.activity.current = self.activity.is_in_cluster = lambda: True
        self.fill_disk_without_status_files(7, 8, 9)
        (self.root / "repository").rmdir()
        self.watch.run()
        (self.root / "repository").mkdir()
        self.assertEqual(self.archived(), [segment(7), segment(8)])
        (self.root / "repository" / segment(7)).unlink()
        self.assertEqual(self.archived(), [segment(8)])

    def test_a_standby_with_a_full_disk_archives_nothing(self):
        self.fill_disk_without_status_files(7, 8)
        self.put("data/standby.signal", "")
        self.assertEqual(self.archived(), [])
