"""DIRECTORY direct|pooled: judges the calls of the clients, and prints each violation.

The directory has a file DRIVER-MODE-PORT.log for each client, `surviving` with the numbers in the table at the end, and
`faults` with lines of "NAME START END".
"""

import bisect
import json
import math
import pathlib
import sys

# The limits of the manual, in seconds.
DELAY, CHECK, ELECTION = 30, 3, 60
LONGEST_CALL = 240 + 15
SETTLING = 15


def is_near(faults, call, names):
    return any(name in names and start <= call["at"] and call["sent"] <= end + SETTLING for name, start, end in faults)


def age_of(call, writes):
    """Since the first acknowledged row that the read lacks. `writes` are pairs of a number and a time, in order."""
    missing = writes[bisect.bisect(writes, (call["result"], math.inf)) :][:50]
    return max(0, call["sent"] - min((at for _, at in missing), default=math.inf))


def first_after_errors(calls):
    return [call for before, call in zip(calls, calls[1:]) if before["result"] == "error"]


def violations(clients, faults, surviving, is_pooled):
    done = {name: [call for call in calls if call["result"] != "error"] for name, calls in clients.items()}
    writes = sorted((call["result"], call["at"]) for name in done if "-write-" in name for call in done[name])
    numbers = [number for number, _ in writes]
    if set(numbers) - surviving or len(set(numbers)) < len(numbers):
        yield f"of {len(numbers)} acknowledged rows, {len(set(numbers) & surviving)} remain"
    for name, calls in done.items():
        longest = max((call["at"] - call["sent"] for call in clients[name]), default=math.inf)
        gap = max((b["at"] - a["at"] for a, b in zip(calls, calls[1:])), default=math.inf)
        summary = f"{name}: {len(calls)} of {len(clients[name])} calls succeeded, longest gap {gap:.0f} s"
        if longest > LONGEST_CALL:
            yield f"{name}: a call took {longest:.0f} s"
        if "-read-" in name:
            oldest = max((age_of(call, writes) for call in calls), default=0)
            summary += f", oldest read {oldest:.0f} s"
            if oldest < DELAY / 2:
                yield f"{name}: it has not used the stalled replica"
            for call in calls:
                if age_of(call, writes) > DELAY + CHECK + ELECTION * is_near(faults, call, ["power-cut"]):
                    yield f"{name}: the read at {call['sent']:.0f} was {age_of(call, writes):.0f} s old"
        missed = [call for call in calls if call["result"] == "finished"]
        # A cancel misses a session on a replica that is drained, or has just lost its readers.
        # PgBouncer ignores it while the client waits for a server connection, as when all readers reconnect at once.
        waiting = first_after_errors(clients[name]) if is_pooled else []
        is_excused = all(call in waiting or is_near(faults, call, ["switchover", "stalled-replica"]) for call in missed)
        if missed and not (is_excused and name.endswith("-replica") and len(missed) <= len(calls) / 20):
            yield f"{name}: {len(missed)} queries ran on after their cancel"
        print(summary + (f", {len(missed)} cancels missed" if "-cancel-" in name else ""))


def main(directory, route):
    clients = {path.stem: list(map(json.loads, path.open())) for path in sorted(directory.glob("*.log"))}
    faults = [(name, float(start), float(end)) for name, start, end in map(str.split, (directory / "faults").open())]
    surviving = set(map(int, (directory / "surviving").read_text().split()))
    found = list(violations(clients, faults, surviving, route == "pooled"))
    print("\n".join(found[:40]))
    return 1 if found or not clients else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]), sys.argv[2]))
