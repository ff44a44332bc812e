#!/usr/bin/python3
"""restore_point.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS NAME: creates a restore point in the desktop app, and opens a restore to it.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, name):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("streaming", 120)
        person.menu("Backups", "Create restore point…")
        person.write("Name", name)
        person.picture(program.work / "create.png")
        person.press("Create")
        person.await_text("is archived", 120)
        person.press("Backups")
        person.press("Point-in-time recovery…")
        person.choose("Time", "Restore point")
        person.write("Restore point", name)
        person.await_text(name + ", ", 120)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
