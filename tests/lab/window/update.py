#!/usr/bin/python3
"""update.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS: a DBA agrees to an update of the whole system for a little later, and watches it.

Run at a desk of its own (tests/lab/window/desk). Pictures go to WORK.
"""

import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def await_text(person, text, seconds):
    """Seldom: each look at the window takes the processor from the hosts."""
    for _ in range(seconds // 5):
        if person.sees(text):
            return
        time.sleep(5)
    person.await_text(text, 1)


def main(howdah, work, project, secrets, known_hosts):
    person, program = Person("howdah", patience=60), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.menu("Maintenance", "Update packages…")
        await_text(person, "lb1, pg2, pg3, pg1", 180)
        person.tick("Also update all system packages, and reboot if required")
        person.write("Begin at", time.strftime("%H:%M:%S", time.localtime(time.time() + 45)))
        person.picture(program.work / "versions.png")
        person.tick("What will happen")
        person.picture(program.work / "steps.png")
        person.press("Schedule update")
        person.await_text("scheduled", 20)
        await_text(person, " and verified", 800)  # on the Deploy page or in the status bar
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
