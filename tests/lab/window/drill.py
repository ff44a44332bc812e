#!/usr/bin/python3
"""drill.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS CLUSTER: a failover drill with a switchover in the desktop app.

Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def main(howdah, work, project, secrets, known_hosts, cluster):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)
    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("streaming", 120)
        person.menu("Cluster", "Failover drill…")
        person.await_step("A test client on", 60)
        person.confirm(cluster)
        person.picture(program.work / "preview.png")
        person.press("Start drill")
        person.await_text("rows lost 0", 500)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
