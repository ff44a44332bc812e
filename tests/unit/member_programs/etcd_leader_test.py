"""When etcd's leadership is moved. The scenario `default-failover` tests the move itself."""

import pytest

from howdah.member.etcd_leader import successor

SECONDS = {"1": 0.001, "2": 0.08, "3": 0.002}


def statuses(**third):
    return {"1": {"leader": "1"}, "2": {"leader": "1"}, "3": {"leader": "1", **third}}


def test_the_nearest_other_member_is_chosen():
    assert successor("1", statuses(), SECONDS) == "3"


@pytest.mark.parametrize("third", [{"leader": None}, {"errors": ["NOSPACE"]}, {"isLearner": True}])
def test_nothing_is_moved_unless_all_members_are_healthy(third):
    assert successor("1", statuses(**third), SECONDS) == ""
