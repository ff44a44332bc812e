"""The cases that tests/unit/cluster/status/promotion_rule_test.cpp runs too."""

import json
import pathlib

import pytest

from howdah.member.clearance import View, electable
from howdah.patroni import parse_cluster, parse_status

CASES = json.loads((pathlib.Path(__file__).parents[2] / "cases/promotion/cases.json").read_text())
POSITION = 1 << 30


def status_of(member):
    body = {"state": "running", "role": "replica", "timeline": 2, **member}
    body["xlog"] = {"received_location": POSITION - member.get("lag", 0)}
    return parse_status(body if member.get("responds", True) else {}, False)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["name"])
def test_electable(case):
    keys = {"leader": "pg1", "status": {"optime": POSITION}, "config": case.get("config", {})}
    keys.update({"members/" + name: {"timeline": 2} for name in ("pg1", "pg2", "pg3")})
    if "standbys" in case:
        keys["sync"] = {"leader": "pg1", "sync_standby": ",".join(case["standbys"]), "quorum": case.get("quorum")}
    statuses = {name: status_of(case.get(name, {})) for name in ("pg2", "pg3")}
    assert electable(View(parse_cluster(keys), {}, statuses, False, 0)) == case["electable"]
