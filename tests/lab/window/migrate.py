#!/usr/bin/python3
"""migrate.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS online SOURCE LOGIN: a migration in the desktop app, from the check to the cutover.
It accepts the access that LOGIN gains.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import FIELD, Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, method, source, login):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("streaming", 120)
        person.menu("Maintenance", "Migrate databases…")
        person.write("Source", source)
        person.replace_text(person.find(FIELD, "Password"), json.loads(pathlib.Path(secrets).read_text())["migration/source-password"])
        person.choose("Method", f"{method.capitalize()}: the cutover stops the source briefly")
        for action, follows in (("Check", "Each database of the source"), ("Copy", "Differences to accept")):
            person.press(action)
            person.press("Continue the migration…", patience=300)
            person.await_text(follows, 120)
            person.picture(program.work / f"after-{action.lower()}.png")
        person.select(f"own {login} gets more")
        person.key("space")
        person.await_text("On the source, CONNECT", 120)
        person.confirm(pathlib.Path(project).stem)
        person.press("Cut over")
        person.await_text("the cutover took", 300)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "migration-end.png")
        program.stop()


main(*sys.argv[1:])
