"""Each rule of the scenario `changes` finds a planted defect, and accepts the history without it."""

import importlib.util
import pathlib
import sys

import pytest

TOOLS = pathlib.Path(__file__).parents[2] / "lab/changes"
sys.path.append(str(TOOLS))
from edit import apply
from fields import field_values

# The scenario `chaos` has a module of the same name.
SPEC = importlib.util.spec_from_file_location("changes_checker", TOOLS / "checker.py")
CHECKER = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(CHECKER)


def step(start=10, **fields):
    usual = dict(number=1, step="edit {}", exit=0, code="", downtime=["None expected"], plan_exit=0, is_writing=True)
    return {**usual, "event": "step", "start": start, "end": start + 20, "runs": ["pg1", "pg2", "pg3"], **fields}


def state(name, **values):
    return dict(event="state", name=name, values={key.replace("_", " "): value for key, value in values.items()})


def by_hand(alerts, starts):
    return dict(event="by-hand", step="", alerts=alerts, starts=starts, streams=starts, is_writing=True)


# Writes stop from 50 to 70, and the session ends then.
TIMES = [*range(50), *range(70, 100)]
ROWS = [
    dict(event="row", writer=writer, n=at, sent=at, at=at, connection=at > 50)
    for at in TIMES
    for writer in ("endpoint", "session")
]
CHANGED = [state("0", pg1_setting_x="1"), state("1", pg1_setting_x="2")]


@pytest.mark.parametrize(
    "rules, events",
    [
        ("", [step(), *CHANGED]),
        ("refusal_changes_nothing", [step(exit=4), *CHANGED]),
        ("", [step(changes=["Set ttl to 40"]), state("0", x=""), state("1", **{"cluster dynamic .ttl": "40"})]),
        ("previews_what_differs", [step(changes=[]), state("0", x=""), state("1", **{"cluster dynamic .ttl": "40"})]),
        ("previews_what_differs", [step(changes=["Set ttl to 40"]), *CHANGED]),
        ("previews_what_differs", [step(changes=["Create database shop"]), *CHANGED]),
        ("ends_in_a_known_way", [step(exit=1, code="timeout")]),
        ("converges", [step(plan_exit=6)]),
        ("members_run", [step(runs=["pg1", "pg2"])]),
        ("keeps_writing keeps_sessions", [step(45)]),
        ("keeps_writing keeps_sessions", [step(45, exit=4, downtime=["Writes stop"])]),
        ("", [step(45, downtime=["Writes stop"])]),
        ("", [step(45, exit=1, code="change-taken-back")]),
        ("keeps_rows", [dict(event="surviving", rows=TIMES[1:])]),
        ("reports_harm", [by_hand(["pending-restart"], starts=False)]),
        ("reports_harm", [by_hand(["would-not-start"], starts=True)]),
        ("", [by_hand(["would-not-start"], starts=False)]),
        ("equals_a_new_cluster", [state("final", pg1_setting_x="1"), state("new")]),
        ("equals_a_new_cluster", [state("final"), state("new", cluster_role_x="t")]),
        ("", [state("final", cluster_role_x="t"), state("new")]),
        ("reverts", [state("first", pg1_rule_1="host"), state("reverted")]),
        ("restores", [dict(event="restored", target=60, rows=TIMES)]),
        ("restores", [dict(event="restored", target=60, rows=TIMES[:49])]),
        ("", [dict(event="restored", target=60, rows=TIMES[:50])]),
        ("final_checks_hold", [dict(event="result", name="", holds=False)]),
    ],
)
def test_a_planted_defect_breaks_its_rule(rules, events):
    assert [name for name, _ in CHECKER.violations(ROWS + events)] == rules.split()


def test_a_new_text_field_needs_values_or_a_reason():
    assert field_values({"properties": {"new": {"enum": [True, False, "yes", "no"]}}}, "full") == {"new": [True, False]}
    with pytest.raises(SystemExit):
        field_values({"properties": {"new": {"type": ["string"]}}}, "full")


def test_null_restores_the_first_project():
    first = {"postgres": {"port": 1}}
    edited = apply({"postgres": {"port": 1}}, first, {"postgres/port": 2, "postgres/users/bi/connection_limit": 3})
    assert edited == {"postgres": {"port": 2, "users": [{"name": "bi", "connection_limit": 3}]}}
    assert apply(edited, first, {"postgres/port": None, "postgres/users/bi": None}) == {
        "postgres": {"port": 1, "users": []}
    }
