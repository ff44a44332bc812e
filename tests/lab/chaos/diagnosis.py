"""The rules of checker.py that judge what Howdah says about a fault that was the only one, and lasted a minute or more."""

import re

LASTING_SECONDS = 60
DURATION_TOLERANCE = 10
COMPONENTS = {
    "power|cut|suspend": "host",
    "split|packet-loss|.*-port-.*": "network",
    ".*disk.*": "disk",
    "postmaster-hangs": "postgresql",
    "patroni-hangs": "patroni",
    "etcd-(hangs|stops)": "etcd",
    "haproxy-hangs": "haproxy",
    "pooler-hangs": "pgbouncer",
}


def expected(fault):
    """The component, or None for a fault that ends at once, and its hosts."""
    if fault["hosts"] == "s3":
        return "repository", set()
    component = next((name for kinds, name in COMPONENTS.items() if re.fullmatch(kinds, fault["kind"])), None)
    return component, set(fault["hosts"].split())


def single_faults(history):
    for fault in history["fault"]:
        others = [other for other in history["fault"] + history["operation"] if other is not fault]
        is_alone = not any(other["start"] < fault["end"] and fault["start"] < other["end"] for other in others)
        if is_alone and expected(fault)[0] and fault["end"] - fault["start"] >= LASTING_SECONDS:
            yield fault


def diagnoses(history, fault):
    """Of each status that ran within the fault: its first problem, or None."""
    within = (s for s in history["status"] if fault["start"] + 2 <= s["start"] and s["end"] <= fault["end"])
    return [next(iter(status["first"]), None) for status in within if status.get("first") is not None]


def is_right(first, component, hosts):
    """A fault of several hosts can affect each in another way, so the first problem need not name them all."""
    named = set(first["hosts"])
    return first["component"] == component and named <= hosts and bool(named) == bool(hosts)


def verdicts(history):
    """Pairs of a fault and "right", "unknown", "wrong" or "unnoticed", by the last status within it."""
    for fault in single_faults(history):
        for first in diagnoses(history, fault)[-1:]:
            if first is None:
                yield fault, "unnoticed"
            elif is_right(first, *expected(fault)):
                yield fault, "right"
            else:
                yield fault, "unknown" if first["component"] == "unknown" or "unknown" in first["cause"] else "wrong"


def names_the_fault(history):
    found = list(verdicts(history))
    for fault, verdict in found:
        if verdict in ("wrong", "unnoticed"):
            yield f"{fault['kind']} on {fault['hosts']} at {fault['start']:.0f}: the diagnosis is {verdict}"
    missed = sum(verdict != "right" for _, verdict in found)
    if len(found) >= 10 and missed * 10 > len(found):
        yield f"only {len(found) - missed} of {len(found)} diagnoses are right"


def blames_no_healthy_host(history):
    for fault in single_faults(history):
        blamed = {host for first in diagnoses(history, fault) if first for host in first["hosts"]}
        if not blamed <= expected(fault)[1]:
            yield f"{fault['kind']} on {fault['hosts']} at {fault['start']:.0f}: status blamed {sorted(blamed)}"


def leader_changes(history):
    """Pairs of the last row before a new timeline and its first row, as the client of the endpoint saw them."""
    rows = sorted((row for row in history["row"] if row["writer"] == "endpoint"), key=lambda row: row["at"])
    newest = rows[0]["timeline"] if rows else 0
    for before, after in zip(rows, rows[1:]):
        if after["timeline"] > newest:
            newest = after["timeline"]
            yield before, after


def has_an_incident_for_each_leader(history):
    for event in history["incidents"]:
        for before, after in leader_changes(history):
            found = [incident for incident in event["incidents"] if incident["timeline"] == before["timeline"]]
            if len(found) != 1:
                yield f"the end of timeline {before['timeline']} has {len(found)} incidents"
                continue
            is_single = any(fault["start"] - 2 <= before["at"] <= fault["end"] for fault in single_faults(history))
            duration, gap = found[0]["duration_ms"], after["at"] - before["at"]
            if is_single and duration is not None and abs(duration / 1000 - gap) > DURATION_TOLERANCE:
                yield f"timeline {before['timeline']}: the incident lasts {duration / 1000:.0f} s, the outage {gap:.0f} s"


RULES = [names_the_fault, blames_no_healthy_host, has_an_incident_for_each_leader]
