#!/usr/bin/python3
"""resume.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS deploy|upgrade: opens a project whose run was killed, and resumes it.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, kind):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.await_text("has not finished", 120)
        person.picture(program.work / f"{kind}-interrupted.png")
        if kind == "deploy":
            person.press("Resume deployment…")
            person.await_text("Resume the deployment of cluster", 120)
            if person.sees("Reduced access"):
                raise Lost("the Review of a first deployment reports reduced access")
            person.press("Deploy…")
            person.press("Deploy now")
            person.await_success(600, ["is running and verified", ": done and verified", "Applied: "])
        else:
            person.press("Resume upgrade…")
            person.press("Continue")
            person.await_text("runs PostgreSQL 15 again", 600)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / f"{kind}-end.png")
        program.stop()


main(*sys.argv[1:])
