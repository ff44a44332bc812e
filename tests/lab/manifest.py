#!/usr/bin/env python3
"""Reads and updates the manifest. HOWDAH_ROTATION selects the rotation; without it, the tests have their exhaustive forms.

    manifest.py names [TIER…]       prints the tests of this rotation
    manifest.py minutes NAME        prints the estimate of one
    manifest.py shard I/N [TIER…]   prints the tests of shard I
    manifest.py hours [TIER…]       prints the sum of the estimates
    manifest.py update [FOLDER]     replaces the estimates with the times of the passed tests in FOLDER (default: build/results)
"""

import dataclasses
import math
import pathlib
import re
import sys

sys.dont_write_bytecode = True
HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE / "faults"))
import rotation


@dataclasses.dataclass
class Test:
    name: str
    tier: str
    turn: str
    hosts: str
    times: str
    command: str

    @property
    def minutes(self):
        return int(self.times.split("/")[-1 if rotation.number() is None else 0])

    @property
    def is_due(self):
        return self.turn == "-" or self.turn in rotation.turn(["even", "odd"], 2)

    @property
    def result_name(self):
        return {"faults": "faults-", "package": ""}.get(self.tier, "lab-") + self.name

    def line(self):
        return f"{self.name:24} {self.tier:8} {self.turn:5} {self.hosts:6} {self.times:8} {self.command}"


def parse(line):
    return Test(*line.split(None, 5)) if line[:1].islower() else None


def tests_of(text, tiers=()):
    return [test for test in map(parse, text.splitlines()) if test and (not tiers or test.tier in tiers)]


def shard(tests, wanted, count):
    """The longest test goes first, to the shard with the fewest minutes."""
    shards = [[] for _ in range(count)]
    for test in sorted(tests, key=lambda test: (-test.minutes, test.name)):
        min(shards, key=lambda chosen: sum(other.minutes for other in chosen)).append(test)
    return shards[wanted - 1]


def with_recorded_time(line, results):
    """A result has the outcome, the commit, the seconds, and the rotation if there was one."""
    test = parse(line)
    file = test and results / test.result_name / "result"
    fields = file.read_text().split() if file and file.exists() else []
    if fields[:1] != ["passed"]:
        return line
    times = test.times.split("/")
    times[0 if fields[3:] else -1] = str(max(1, math.ceil(int(fields[2]) / 60)))
    return dataclasses.replace(test, times="/".join(times)).line()


def main(command="", *arguments):
    path = HERE / "manifest"
    text = path.read_text()
    if command == "names":
        print(*(test.name for test in tests_of(text, arguments) if test.is_due), sep="\n")
    elif command == "minutes":
        print(next(test.minutes for test in tests_of(text) if test.name == arguments[0]))
    elif command == "hours":
        print(f"{sum(test.minutes for test in tests_of(text, arguments) if test.is_due) / 60:.1f}")
    elif command == "shard":
        match = re.fullmatch(r"([1-9]\d{0,2})/([1-9]\d{0,2})", "".join(arguments[:1]))
        if not match or int(match[1]) > int(match[2]):
            print(f'"{"".join(arguments[:1])}" is not a shard; write I/N, where I is between 1 and N', file=sys.stderr)
            return 2
        for test in shard([test for test in tests_of(text, arguments[1:]) if test.is_due], int(match[1]), int(match[2])):
            print(test.name)
    elif command == "update":
        results = pathlib.Path(arguments[0]) if arguments else HERE.parents[1] / "build/results"
        path.write_text("".join(with_recorded_time(line, results) + "\n" for line in text.splitlines()))
    else:
        print(__doc__, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
