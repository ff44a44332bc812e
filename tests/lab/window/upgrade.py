#!/usr/bin/python3
"""upgrade.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS upgrade|rollback VERSION: a major upgrade, or its rollback, in the desktop app.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, action, version):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("streaming", 120)
        person.menu("Maintenance", "Major upgrade…")
        if action == "upgrade":
            for stage in ("Install and check", "Rehearse"):
                person.press(stage)
                person.press("Continue the upgrade…", patience=400)
            person.await_text("according to the rehearsal", 60)
        else:
            person.tick("Rollback")
            person.await_text("All changes made to", 60)
        person.confirm(pathlib.Path(project).stem)
        person.picture(program.work / f"{action}-review.png")
        person.press("Upgrade" if action == "upgrade" else "Roll back")
        person.await_text(f"runs PostgreSQL {version}", 600)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / f"{action}-end.png")
        program.stop()


main(*sys.argv[1:])
