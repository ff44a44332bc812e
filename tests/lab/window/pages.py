#!/usr/bin/python3
"""pages.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS: changes a running cluster on the pages Databases and Parameters.

Adds the user bi and writes its connection string to WORK/bi.uri, adds the database crm to the project, and raises max_connections to 250.
Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import BUTTON, FIELD, Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def apply(person, picture, button):
    person.await_text("Changes: ", 120)
    person.picture(picture)
    person.act_when_enabled(person.find(BUTTON, button))


def add_user(person, work):
    person.press("Databases")
    person.await_text("not in the project", 60)
    person.picture(work / "databases.png")
    person.press("Add user…")
    person.write("Name", "bi")
    person.press("Add")
    apply(person, work / "apply-user.png", "Apply")
    person.await_text("Ready to log in: bi", 300)
    person.picture(work / "user-added.png")
    person.press("Connection string…")
    (work / "bi.uri").write_text(person.value(person.find(FIELD, "Connection string")))
    person.key("Escape")


def adopt_database(person, work):
    person.select("crm", exact=True)
    person.press("Add to the project")
    person.press("Apply changes…")
    apply(person, work / "apply-adoption.png", "Apply")
    person.await_success(300)


def raise_connections(person, work):
    person.press("Parameters")
    person.picture(work / "parameters.png")
    person.write("Find a parameter", "max_connections")
    person.type("\n250\n")
    person.press("Apply changes…")
    apply(person, work / "apply-parameter.png", "Apply and restart")
    person.await_success(400, [": done after "])


def main(howdah, work, project, secrets, known_hosts):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        add_user(person, program.work)
        adopt_database(person, program.work)
        raise_connections(person, program.work)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
