#!/usr/bin/env python3
"""Does `howdahctl check` judge parameters as PostgreSQL does? A thousand generated settings, right ones and slips, are read by both.

    parameters.py [--seed N] [--count N] HOWDAHCTL VERSION POSTGRES [COMMAND…]

COMMAND… is what `sh` is run with where the program POSTGRES is: "tests/lab/lab exec pg1"; nothing for this machine. Ends with 1 when a verdict
differs. Texts such as time zones are left out: they are the installed server's to judge, which `check` asks on the host.
"""

import argparse
import json
import pathlib
import random
import subprocess
import sys
import tempfile

TABLE = pathlib.Path(__file__).resolve().parents[3] / "core/project/parameters.txt"
# Howdah refuses some of what PostgreSQL takes; and these depend on the machine or on how the server was built.
ELSEWHERE = {"wal_level", "password_encryption", "max_stack_depth", "huge_page_size", "bonjour", "ssl", "debug_discard_caches"}
BUILDS = {"lz4", "zstd", "clone", "io_uring"}
MOST_BACKENDS = 262143  # of all kinds together: none can have them all
UNITS = ["kB", "MB", "GB", "TB", "B", "ms", "s", "min", "h", "d", "us"]
SLIPS = ["kb", "mb", "gb", "G", "M", "GiB", "sec", "m", "%", "KB", "S"]

READ = """export LC_ALL=C
while IFS="$(printf '\\t')" read -r name value; do
    if "$1" -C "$name" -D / -c config_file=/dev/null -c "$name=$value" >/dev/null 2>&1; then echo yes; else echo no; fi
done"""


def rows(version):
    for line in TABLE.read_text().splitlines()[2:]:  # below its heading
        parts = line.split(" ", 4)
        if len(parts) == 5 and "." not in parts[0]:
            first, last = map(int, parts[1].split("-"))
            if first <= version <= last and parts[0] not in ELSEWHERE and parts[2] != "string":
                yield parts[0], parts[2], parts[3], parts[4]


def number(rng, kind, unit, limits):
    least, most = (float(end) for end in limits.split(".."))
    near = rng.choice([least, least if most == MOST_BACKENDS else most, least - 1, most + 1, rng.uniform(least, min(most, least + 1000)), rng.uniform(0, 100)])
    plain = f"{near:.0f}" if kind == "integer" or abs(near) > 1e15 else f"{near:g}"
    forms = [plain] * 4 + [f"{rng.randint(0, 64)}{rng.choice(UNITS)}"] * 4
    forms += [f"{rng.randint(1, 64)} {rng.choice(UNITS)}", f"{rng.uniform(0, 8):.2f}{rng.choice(UNITS)}", f"{rng.randint(1, 64)}{rng.choice(SLIPS)}"]
    forms += ["0x10", "010", "1e2", "1,5", "1_000", "many", "-1", "+5", ".5", "5.", f" {plain}"]
    return rng.choice(forms)


def value(rng, kind, unit, form):
    if kind in ("integer", "real"):
        return number(rng, kind, unit, form)
    words = ["on", "off", "true", "FALSE", "t", "n", "y", "1", "0", "of", "o", "2", "enabled", "Yes", "tru", "offf"]
    if kind == "enum":
        known = [word for word in form.split(",") if word not in BUILDS]
        words = known * 2 + [known[0].upper(), known[-1][:-1], "nothing", "on", "true"]
    return rng.choice(words) or "on"


def generated(rng, version, count):
    """Rounds of settings of which each name has one."""
    known = list(rows(version))
    names = {name for name, *_ in known}
    while count > 0:
        settings = {}
        for name, kind, unit, form in rng.sample(known, min(count, len(known))):
            if rng.random() < 0.04:
                at = rng.randrange(1, len(name) - 1)
                slip = name[:at] + name[at + 1 :]
                if slip not in names:
                    settings[slip] = "1"
                    continue
            settings[name] = value(rng, kind, unit, form)
        count -= len(settings)
        yield settings


def refused_by_check(howdahctl, version, settings):
    """Names that a deployment would be refused for, and those on which Howdah has an opinion of its own."""
    hosts = [{"name": f"pg{i}", "address": f"10.1.0.{i}", "roles": ["postgres", "etcd"]} for i in (1, 2, 3)]
    project = {"howdah": 2, "id": "7b0b6f2e-5d0f-4a57-9a9e-2f6c1b7a4e10", "cluster": "shop", "hosts": hosts}
    project.update(backup={"type": "none"}, monitoring={"alerting": "none"})
    project["postgres"] = {"version": version, "parameters": settings}
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "shop.howdah"
        file.write_text(json.dumps(project))
        done = subprocess.run([howdahctl, "check", "--offline", "-o", "json", file], capture_output=True, text=True, timeout=60, check=False)
    refused, own = set(), set()
    for finding in json.loads(done.stdout)["findings"]:
        name = finding["field"].removeprefix("postgres.parameters.")
        if finding["severity"] == "problem" and finding["rule"] in ("parameter-value", "parameter-unknown"):
            refused.add(name)
        elif finding["rule"] == "parameter-owned":
            own.add(name)
    return refused, own


def refused_by_postgres(postgres, command, settings):
    lines = "".join(f"{name}\t{text}\n" for name, text in settings.items())
    done = subprocess.run([*command, "sh", "-c", READ, "sh", postgres], input=lines, capture_output=True, text=True, timeout=600, check=True)
    answers = done.stdout.split()
    if len(answers) != len(settings):
        sys.exit(f"{len(answers)} answers to {len(settings)} settings: {done.stderr[-500:]}")
    return {name for name, answer in zip(settings, answers) if answer == "no"}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("howdahctl")
    parser.add_argument("version", type=int)
    parser.add_argument("postgres")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    given = parser.parse_args()
    compared = wrong = refusals = 0
    for settings in generated(random.Random(given.seed), given.version, given.count):
        refused, own = refused_by_check(given.howdahctl, given.version, settings)
        really = refused_by_postgres(given.postgres, given.command, settings)
        for name, text in settings.items():
            if name in own:
                continue
            compared += 1
            refusals += name in really
            if (name in refused) != (name in really):
                wrong += 1
                print(f"{name} = {text!r}: PostgreSQL {'refuses' if name in really else 'takes'} it, check does not agree")
    print(f"PostgreSQL {given.version}, seed {given.seed}: {compared} settings, {refusals} of them refused, {wrong} judged otherwise by check")
    return 1 if wrong or not refusals else 0


if __name__ == "__main__":
    sys.exit(main())
