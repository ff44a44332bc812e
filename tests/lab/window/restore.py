#!/usr/bin/python3
"""restore.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS TARGET CLUSTER: a point-in-time recovery of the whole cluster in the desktop app.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, target, cluster):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Backups")
        person.press("Point-in-time recovery…")
        person.write("Target time", target)
        person.await_text("Space needed", 60)
        person.tick("Restore the cluster")
        person.confirm(cluster)
        person.picture(program.work / "preview.png")
        person.press("Restore")
        person.await_text("is the leader on timeline", 500)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
