#!/usr/bin/python3
"""sites.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS PEER [rebuild] [switch]: the menu Sites of the desktop app, at the standby site.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def rebuild(person, picture, cluster, peer):
    person.menu("Sites", "Rebuild the standby site…")
    person.await_step("Every member keeps its present data", 60)
    picture("rebuild")
    person.press("Rebuild")
    person.press(f"Deploy {peer}", patience=300)
    person.press("Review this site", patience=300)
    picture("review")
    person.press("Deploy…")
    person.press("Deploy now")
    person.await_text("A new replication connection reached", 300)
    person.await_text("lag 0", 120)


def switch(person, picture, cluster, peer):
    person.menu("Sites", "Switch sites…")
    person.await_step("without a new base backup", 60)
    picture("switch")
    person.press("Switch sites")
    person.await_text(f"primary site is {cluster}, and", 180)


def main(howdah, work, project, secrets, known_hosts, peer, *actions):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)

    def picture(name):
        person.picture(program.work / f"site-{name}.png")

    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("Primary site", 120)
        for action in actions:
            picture(f"before-{action}")
            {"rebuild": rebuild, "switch": switch}[action](person, picture, pathlib.Path(project).stem, peer)
    except Lost as error:
        fail(str(error))
    finally:
        picture("end")
        program.stop()


main(*sys.argv[1:])
