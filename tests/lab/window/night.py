#!/usr/bin/python3
"""night.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS LEADER: an app that has never monitored the cluster shows its past.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import re
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import CHOICE, ITEM, Lost, Person, fail, say  # noqa: E402
from program import Program  # noqa: E402

CHARTS = [
    "Transactions/s",
    "Sessions",
    "WAL written",
    "Replay lag",
    "Disk used",
    "Checkpoints",
    "CPU busy",
    "Memory used",
]


def look_at_charts(person: Person, leader: str) -> None:
    person.press("Charts")
    person.tick("Month")
    person.await_text("One point per 3 h", 10)
    person.tick("30 minutes")
    began = time.monotonic()
    for chart in CHARTS:
        member = r"pg\d" if chart == "Replay lag" else leader
        figure = re.compile(member + r": \d")
        person.search(lambda node: node.name == chart and figure.search(node.description), f"a figure in {chart}", 8)
    say(f"the charts were filled within {time.monotonic() - began:.1f} s")


def main(howdah: str, work: str, project: str, secrets: str, known_hosts: str, leader: str) -> None:
    person, program = Person("howdah", patience=60), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Overview")
        person.await_text(f"{leader} is the leader.", 60)
        look_at_charts(person, leader)
        person.picture(program.work / "charts.png")
        person.press("Activity")
        person.tick("Top queries")
        person.await_text("was last reset", 40)
        person.click(person.find(CHOICE, "Since the last reset"))
        person.click(person.find(ITEM, "Around ", exact=False))
        person.await_text("Two periods of", 40)
        person.picture(program.work / "queries.png")
        person.press("Backups")
        person.picture(program.work / "backups.png")
        person.menu("Edit", "Deployment history…")
        person.select("lock_timeout")
        person.picture(program.work / "history.png")
        person.press("Revert this setting…")
        person.await_text("Remove", 60)
        person.picture(program.work / "revert.png")
        person.press("Cancel")
        person.press("Overview")
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
