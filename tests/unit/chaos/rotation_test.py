"""Every rotated case of the lab occurs in some rotation, and every test in one shard."""

import collections
import pathlib
import re
import sys

import pytest

LAB = pathlib.Path(__file__).parents[2] / "lab"
sys.path[:0] = [str(LAB), str(LAB / "faults"), str(LAB / "scenarios")]
import manifest
import rotation
from lifecycle_sequence import SYSTEMS, VERSION_CHANGES, sequence

TESTS = manifest.tests_of((LAB / "manifest").read_text())


@pytest.fixture
def rotations(monkeypatch):
    def each(count):
        for number in range(41, 41 + count):
            monkeypatch.setenv("HOWDAH_ROTATION", str(number))
            yield number

    monkeypatch.delenv("HOWDAH_ROTATION", raising=False)
    return each


def test_two_rotations_run_every_test_and_the_exhaustive_form_does_too(rotations):
    assert all(test.is_due for test in TESTS)
    due = [{test.name for test in TESTS if test.is_due} for _ in rotations(2)]
    assert due[0] != due[1] and due[0] | due[1] == {test.name for test in TESTS}


@pytest.mark.parametrize("count, period", [(3, 3), (17, 8), (2, 8)])
def test_successive_rotations_have_each_case_once(rotations, count, period):
    assert rotation.turn(range(count), period) == list(range(count))
    assert sorted(case for _ in rotations(period) for case in rotation.turn(range(count), period)) == list(range(count))


def test_each_rotation_has_every_operation_and_five_have_it_on_every_system(rotations):
    names = re.findall(r"(?m)^op_([\w-]+)\(\)", (LAB / "scenarios/lifecycle").read_text())
    hands = [int(hand) for test in TESTS for hand in re.findall(r"lifecycle .*--hand (\d)", test.command)]
    assert sorted(hands) == list(range(SYSTEMS))
    seen = collections.defaultdict(set)
    for number in rotations(SYSTEMS):
        dealt = {hand: sequence(names, number, 15, hand, []) for hand in hands}
        assert sorted(sum(dealt.values(), [])) == sorted(names)
        for hand, operations in dealt.items():
            assert [name for name in operations if name in VERSION_CHANGES] in ([], ["upgrade", "rollback"])
            seen[hand].update(operations)
    for hand in hands:
        assert seen[hand] == set(names) - set(VERSION_CHANGES if hand > 1 else ())


@pytest.mark.parametrize("count", [1, 2, 12, 200])
def test_each_test_is_in_one_shard(count):
    names = [test.name for number in range(1, count + 1) for test in manifest.shard(TESTS, number, count)]
    assert sorted(names) == sorted(test.name for test in TESTS)


@pytest.mark.parametrize(
    "result, times", [("passed abc 61", "8/2"), ("passed abc 61 0", "2/40"), ("flaky abc 900", "8/40"), ("", "8/40")]
)
def test_only_a_passed_test_changes_its_estimate(tmp_path, result, times):
    (tmp_path / "faults-cuts").mkdir()
    (tmp_path / "faults-cuts/result").write_text(result)
    line = manifest.with_recorded_time("cuts faults - 4 8/40 faults/cuts --mode default", tmp_path)
    assert line.split() == ["cuts", "faults", "-", "4", times, "faults/cuts", "--mode", "default"]
