"""The time limit of a restore test, and the resources of a restore."""

import time

import pytest

from howdah.restore.order import RESTORE
from howdah.restore_test import checks, record
from howdah.server.resources import buffer_bytes, process_count

GIB = 1 << 30
CANCELED = r'heap table \"big\":\n    ERROR:  canceling statement due to user request'


def amcheck(findings, seconds=1):
    """Runs until it is interrupted, and only then prints what it has buffered."""
    RESTORE.repository, result = 1, dict(checks=[], omitted=[], jobs=2)
    script = f"trap 'printf \"{findings}\"; exit 2' INT; echo ' 12/40 relations (30%), 9/10 pages (90%)'; for n in $(seq 900); do sleep 0.1; done"
    checks.check("amcheck", ["sh", "-c", script], result, time.time() + seconds)
    return result


def test_a_check_that_the_limit_ends_says_what_it_has_covered():
    assert amcheck(CANCELED, 3) == dict(checks=[], omitted=["amcheck"], jobs=2, relations=[10, 40])
    assert amcheck(CANCELED, -1) == dict(checks=[], omitted=["amcheck"], jobs=2)


def test_damage_that_it_has_found_until_then_fails_the_test():
    with pytest.raises(checks.TestFailure):
        amcheck(r'btree index \"small\":\n    ERROR:  item order invariant violated\n' + CANCELED, 3)


def test_a_restore_uses_the_host_but_leaves_most_of_it_to_a_member():
    assert (process_count(64, 0, False), process_count(64, 40, True), process_count(64, 70, True)) == (64, 18, 2)
    assert [buffer_bytes(512 * GIB, size, shared) for size, shared in [(5000 * GIB, False), (5000 * GIB, True), (GIB, True), (1, True)]] == [
        128 * GIB, 64 * GIB, GIB, GIB // 8]


def test_a_failure_stands_until_its_check_has_run_again():
    passed = dict(result="passed", reason="", omitted=["checksums"])
    assert [record.leaves_standing(passed, reason) for reason in ("checksums", "amcheck")] == [True, False]
