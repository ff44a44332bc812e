#!/usr/bin/python3
"""watched_polls.py FILE KIND: checks the output of `status --watch -o json` during an operation of that kind."""

import json
import pathlib
import sys

# The advice of these alerts is to fail over, to start a service or to power off a host.
OUTAGES = {"no-leader", "member-missing", "member-state", "no-connections", "paused", "timeline", "ahead", "member-stalled", "commits-stalled",
           "promotion-stalled", "port-taken"}


def polls_in(text):
    decoder = json.JSONDecoder()
    while text := text.lstrip():
        poll, end = decoder.raw_decode(text)
        text = text[end:]
        yield poll


def main(file, kind):
    polls = list(polls_in(pathlib.Path(file).read_text()))
    during = [poll for poll in polls if (poll["operation"] or {}).get("kind") == kind]
    expected = {alert["kind"] for poll in during for alert in poll["alerts"] if alert["expected"]}
    others = {alert["kind"] for poll in during for alert in poll["alerts"] if not alert["expected"]}
    print(f"{len(during)} of {len(polls)} polls name {kind}; expected: {sorted(expected)}; others: {sorted(others)}")
    advised = [alert for poll in polls for alert in poll["alerts"] if alert["kind"] in OUTAGES and not alert["expected"]]
    if not any(poll["operation"]["state"] == "running" and poll["operation"]["who"] for poll in during):
        sys.exit("no poll names the running operation")
    if advised:
        sys.exit(f"repair advice: {advised[:3]}")


main(*sys.argv[1:])
