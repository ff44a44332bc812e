"""Which WAL a new leader archives again."""

import json

from howdah.member.requeue import hold_received, requeue_received
from wal_fixture import WalFixture, content, segment


class Requeue(WalFixture):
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
        requeue_received(self.wal, "00000002.history")
        return [int(name[8:], 16) for name in self.wal.with_status(".ready")[:-1]]

    def test_a_new_leader_queues_complete_segments_that_a_repository_lacks(self):
        for number in range(1, 8):
            self.add_wal(segment(number), "done")
        self.assertEqual(self.queued_by_promotion([2, 4, 5, 6], [1, 2, 3, 4, 5]), [3, 6])
        self.assertEqual(self.queued_by_promotion(), [1, 2, 3, 4, 5, 6])

    def test_a_segment_past_the_fork_is_held_only_until_the_fork_is_known(self):
        for number in range(5, 9):
            self.add_wal(segment(number), "done")
        hold_received(self.wal, "00000001.history")
        self.assertEqual(self.wal.with_status(".done"), [])
        self.assertEqual(self.queued_by_promotion([4, 5]), [6])

    def test_a_new_leader_queues_segments_that_lost_their_status_but_not_recycled_files(self):
        for number, former in ((3, 1), (4, 4), (5, 5), (6, 6), (7, 7), (8, 2)):
            self.put("data/pg_wal/" + segment(number), content(former))
        self.assertEqual(self.queued_by_promotion([2, 4, 6]), [5])

    def test_a_new_leader_queues_an_earlier_history_file_that_lost_its_status(self):
        self.put("data/pg_wal/00000002.history", "1\t0/700100\tpromoted\n")
        self.put("data/pg_wal/00000003.history", "")
        self.add_wal("00000004.history", "ready", "1\t0/700100\tpromoted\n2\t0/800100\tpromoted\n")
        self.put("info", "[]")
        requeue_received(self.wal, "00000004.history")
        self.assertEqual(self.wal.with_status(".ready"), ["00000002.history", "00000004.history"])
