"""The fence under random schedules. HOWDAH_SEED selects other schedules; a failure names the seeds of its own."""

import collections
import os

import pytest

from schedules import REPLICAS, Schedule, Span, deadline, needless, random_schedule
from simulation import Simulation

SCHEDULES = 2000


def test_a_leader_is_fenced_when_it_must_be_and_never_needlessly(monkeypatch):
    first = int(os.environ.get("HOWDAH_SEED", 0))
    wrong, outcomes = collections.defaultdict(list), collections.Counter()
    for seed in range(first, first + SCHEDULES):
        schedule = random_schedule(seed)
        fenced, due = Simulation(schedule, seed).fence_time(monkeypatch), deadline(schedule)
        if fenced and needless(schedule, fenced):
            wrong[needless(schedule, fenced)].append(seed)
        if due and not (fenced and fenced <= due):
            wrong["too late"].append(seed)
        outcomes["due" if due else "fenced" if fenced else "spared"] += 1
    assert not wrong, {why: (len(seeds), seeds[:5]) for why, seeds in wrong.items()}
    assert min(outcomes["due"], outcomes["spared"]) > SCHEDULES / 10, outcomes


@pytest.mark.parametrize("with_etcd", [False, True])
@pytest.mark.parametrize("is_synchronous, delay", [(False, 25), (True, 12)])
def test_a_stall_of_all_members_causes_no_fence_even_if_the_leader_recovers_last(
    monkeypatch, with_etcd, is_synchronous, delay
):
    for seed in range(60):
        end = 65 + seed / 12
        schedule = Schedule([Span(10, end + seed % delay, "wal-hang")], [Span(0, 120)], end=120)
        schedule.is_synchronous = is_synchronous
        schedule.stalls = {name: [Span(10, end)] for name in REPLICAS}
        schedule.obstacles = [Span(10, end, "etcd")] * with_etcd
        assert Simulation(schedule, seed).fence_time(monkeypatch) is None, seed
