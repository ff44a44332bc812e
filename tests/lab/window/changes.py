#!/usr/bin/python3
"""changes.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS: repairs a value of lc_monetary that was set by hand, and tries a wrong time zone.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from board import Board  # noqa: E402
from person import FIELD, Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def recover(person, work):
    person.press("Monitor")
    person.await_text("would not work after a restart with lc_monetary", 90)
    person.picture(work / "alert.png")
    person.menu("Cluster", "Recover…")
    person.await_step("Restore the last working settings on", 90)
    person.picture(work / "recover.png")
    result = Board(person).carry_out("Recover")
    if not result.startswith("Done: "):
        raise Lost(f'the recovery ended with "{result}"')


def try_wrong_value(person, work):
    person.press("Parameters")
    person.write("Find a parameter", "log_timezone")
    person.type("\nEurope/Berln\n")
    person.press("Apply changes…")
    person.await_text('invalid value for parameter "log_timezone"', 180)
    person.picture(work / "refused.png")
    person.key("Escape")
    person.picture(work / "pending.png")
    person.press("Discard")
    person.menu("Edit", "Deployment history…")
    person.await_text("Select the revision to return to", 90)
    person.picture(work / "history.png")


def try_wrong_value_by_hand(person, work):
    person.press("Monitor")
    person.menu("Maintenance", "Edit Patroni configuration…")
    editor = person.find(FIELD, "Configuration")
    text = person.value(editor)
    person.replace_text(editor, text.replace("  parameters:\n", "  parameters:\n    log_timezone: Europe/Berln\n", 1))
    person.await_text('invalid value for parameter "log_timezone"', 180)
    person.picture(work / "refused-by-hand.png")
    person.key("Escape")


def main(howdah, work, project, secrets, known_hosts):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        recover(person, program.work)
        try_wrong_value_by_hand(person, program.work)
        try_wrong_value(person, program.work)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
