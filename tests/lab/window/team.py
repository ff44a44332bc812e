#!/usr/bin/python3
"""team.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS merge | connect ADDRESS KEY: brings PROJECT and SECRETS up to date in the desktop app.

`merge` opens a stale project; `connect` creates both files. Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def merge(person, program, project, secrets):
    program.start("--secrets", secrets, project)
    person.press("Set up")
    person.select("Review, ")
    person.await_text("the project is out of date", 90)
    person.picture(program.work / "stale.png")
    person.press("Merge changes")
    person.await_text("No changes: cluster", 90)
    person.menu("File", "Save")
    person.await_text("Saved", 20)


def connect(person, program, project, secrets, address, key):
    program.start("--secrets", secrets)
    person.press("Connect to a running cluster…", exact=False)
    person.write("Address of a member", address)
    person.write("SSH user", "admin")
    person.write("private key", key)
    person.tick("Copy the cluster's secrets to this computer")
    person.press("Connect")
    person.await_text("The project is revision", 90)
    person.picture(program.work / "found.png")
    person.press("Open read-only")
    person.menu("File", "Save")
    person.write("File name:", project)
    person.press("Save")
    person.await_text("Saved", 20)


def main(howdah, work, project, secrets, known_hosts, task, *arguments):
    person, program = Person("howdah", patience=90), Program(howdah, work, known_hosts)
    try:
        {"merge": merge, "connect": connect}[task](person, program, project, secrets, *arguments)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / f"{task}.png")
        program.stop()


main(*sys.argv[1:])
