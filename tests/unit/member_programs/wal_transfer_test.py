"""archive_command and restore_command, on a small data directory and a stand-in for pgBackRest."""

import fcntl
import json
import os
import pathlib
import struct
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

from howdah.member import backlog, timelines, wal_transfer

# It hangs while the test holds the lock on "outage".
PGBACKREST = """#!/bin/bash
[ "$1" != version ] || exec echo pgBackRest 2.55.1
while [[ $1 == --* ]]; do option=$1 && shift; done
echo "$1" >>"$ROOT/calls"
flock -s -w 100 "$ROOT/outage" true
case $1 in
    info) cat "$ROOT/info" ;;
    repo-ls) ls "$ROOT/${option#--}/$2" ;;
    archive-push) cp "$2" "$ROOT/repository/" || exit 103 ;;
    archive-get)
        [ -d "$ROOT/repository" ] || kill -KILL $$
        [ ! -e "$ROOT/slow" ] || for _ in {1..20}; do sleep 0.25 && echo >/dev/null; done
        cp "$ROOT/repository/$2" "$3" ;;
esac
"""
MIB = 1 << 20


def segment(number, timeline=1):
    return "%08X%016X" % (timeline, number)


class FakeEtcd(dict):
    def put(self, key, value):
        self[key] = value


class WalTransfer(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))).resolve()
        self.enterContext(
            unittest.mock.patch.dict(
                os.environ,
                ROOT=str(self.root),
                PYTHONPATH=str(pathlib.Path(backlog.__file__).parents[2]),
                PATH=f"{self.root}/bin:{os.environ['PATH']}",
            )
        )
        for folder in ("repository", "data/pg_wal/archive_status", "data/pg_replslot"):
            (self.root / folder).mkdir(parents=True)
        self.put("bin/pgbackrest", PGBACKREST).chmod(0o755)
        self.put("bin/postgres", "#!/bin/sh\necho 1\n").chmod(0o755)  # max_wal_size
        self.put("data/postmaster.opts", f'{self.root}/bin/postgres "-D" "data"')
        self.put("data/global/pg_control", struct.pack("=Q32xQ", 7, 10 * MIB))
        self.outage = self.enterContext(open(self.root / "outage", "w"))
        self.wal = backlog.Wal("demo", str(self.root / "data"))

    def put(self, name, content):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return path

    def add_wal(self, name, status, content=bytes(MIB)):
        self.put("data/pg_wal/" + name, content)
        self.put(f"data/pg_wal/archive_status/{name}.{status}", "")

    def call(self, *arguments):
        return subprocess.call(
            [sys.executable, "-B", "-m", wal_transfer.__name__, "demo", *arguments],
            cwd=self.wal.data,
            timeout=60,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def get(self, name):
        status = self.call("archive-get", name, "pg_wal/RECOVERYXLOG")
        return status or (self.root / "data/pg_wal/RECOVERYXLOG").read_text()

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
        timelines.SharedHistories(etcd).run(backlog.Wal("demo", f"{self.root}/leader/data"), True, True)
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

    def test_a_former_leader_archives_everything_later_and_keeps_what_a_slot_needs(self):
        names = [segment(number) for number in range(3, 11)]
        for name in names:
            self.add_wal(name, "ready")
        self.put("data/pg_replslot/feed/state", struct.pack("=96xQ", 5 * MIB + 1))
        (self.root / "repository").rmdir()
        self.assertEqual(self.call("archive-push", f"{self.wal.directory}/{names[0]}"), 103)
        self.assertEqual(self.wal.with_status(".done"), names[2:])
        backlog.archive_backlog(self.wal)
        self.assertEqual(backlog.waiting_in(self.wal.backlog), names)
        (self.root / "repository").mkdir()
        backlog.archive_backlog(self.wal)
        self.assertEqual((sorted(os.listdir(self.root / "repository")), os.listdir(self.wal.backlog)), (names, []))

    def test_an_abandoned_timeline_with_a_reused_number_is_not_archived(self):
        for name in (segment(9), "00000002.history", segment(10, timeline=2)):
            self.add_wal(name, "ready")
        backlog.keep_unarchived(self.wal)
        self.put("data/pg_wal/00000002.history", "of another promotion")
        backlog.archive_backlog(self.wal)
        self.assertEqual(os.listdir(self.root / "repository"), [segment(9)])

    def queued_by_promotion(self, *repositories):
        """The fork is in segment 7. Each repository is a list of segment numbers."""
        self.add_wal("00000002.history", "ready", "1\t0/700100\tpromoted\n")
        stanza = {"repo": [], "archive": []}
        for key, numbers in enumerate(repositories, 1):
            stanza["repo"].append({"key": key})
            stanza["archive"].append(
                {"database": {"repo-key": key}, "id": "17-1", "min": segment(numbers[0]), "max": segment(numbers[-1])}
            )
            for number in range(numbers[0], numbers[-1] + 1):
                suffix = "" if number in numbers else ".pgbackrest.tmp"
                self.put(
                    f"repo={key}/archive/demo/17-1/{segment(number)[:16]}/{segment(number)}-{'a' * 40}.zst{suffix}", ""
                )
        self.put("info", json.dumps([stanza] if repositories else []))
        backlog.requeue_received(self.wal, "00000002.history")
        return [int(name[8:], 16) for name in self.wal.with_status(".ready")[:-1]]

    def test_a_new_leader_queues_complete_segments_that_a_repository_lacks(self):
        for number in range(1, 8):
            self.add_wal(segment(number), "done")
        self.assertEqual(self.queued_by_promotion([2, 4, 5, 6], [1, 2, 3, 4, 5]), [3, 6])
        self.assertEqual(self.queued_by_promotion(), [1, 2, 3, 4, 5, 6])

    def test_a_new_leader_queues_segments_that_lost_their_status_but_not_recycled_files(self):
        for number, content in ((3, 1), (4, 4), (5, 5), (6, 6), (7, 7), (8, 2)):
            self.put("data/pg_wal/" + segment(number), struct.pack("=8xQ8xQ", content * MIB, 7).ljust(MIB))
        self.assertEqual(self.queued_by_promotion([2, 4, 6]), [5])

    def test_a_new_leader_queues_an_earlier_history_file_that_lost_its_status(self):
        self.put("data/pg_wal/00000002.history", "1\t0/700100\tpromoted\n")
        self.put("data/pg_wal/00000003.history", "")
        self.add_wal("00000004.history", "ready", "1\t0/700100\tpromoted\n2\t0/800100\tpromoted\n")
        self.put("info", "[]")
        backlog.requeue_received(self.wal, "00000004.history")
        self.assertEqual(self.wal.with_status(".ready"), ["00000002.history", "00000004.history"])

    def test_without_space_all_that_recovery_does_not_need_is_moved(self):
        for number in (8, 9, 10):
            self.add_wal(segment(number), "ready")
        with unittest.mock.patch("howdah.member.backlog.copy", return_value=False):
            backlog.keep_unarchived(self.wal)
        self.assertEqual(
            (backlog.waiting_in(self.wal.backlog), self.wal.with_status(".ready")),
            ([segment(8), segment(9)], [segment(10)]),
        )

    def test_only_complete_segments_of_a_lost_leader_that_the_member_lacks_are_awaited(self):
        self.add_wal(segment(4), "done")
        names = [segment(4), segment(4, timeline=2), segment(5), segment(6), "00000002.history"]
        self.assertEqual(
            [name for name in names if wal_transfer.is_only_in_archive(self.wal, name, str(6 * MIB + 1))], [segment(5)]
        )
        self.assertFalse(wal_transfer.is_only_in_archive(self.wal, segment(5), ""))

    def test_downloads_are_asynchronous_only_from_pgbackrest_2_59(self):
        for version, is_old in (
            ("2.45", True),
            ("2.58.0", True),
            ("2.59.0", False),
            ("2.100.0", False),
            ("3.0.0", False),
        ):
            self.put("bin/pgbackrest", "#!/bin/sh\necho pgBackRest " + version)
            self.assertEqual(
                "--no-archive-async" in wal_transfer.get_command(self.wal, "name", "path"), is_old, version
            )
