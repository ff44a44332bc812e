#!/usr/bin/python3
"""maintain.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS ENTRY BUTTON RESULT: chooses ENTRY in the Maintenance menu, presses BUTTON when the preview
is ready, and waits for the text RESULT.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import BUTTON, Lost, Person, fail, looks  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, entry, button, result):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.menu("Maintenance", entry)
        run = person.find(BUTTON, button)
        for _ in looks(120):
            if person.enabled(run):
                break
        person.picture(program.work / "preview.png")
        person.press(button)
        person.await_text(result, 400)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
