#!/usr/bin/python3
"""alerting.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS HOST: sends test alerts from the desktop app.

The project has all receivers enabled, and HOST runs its Prometheus. The app works on a copy of the secrets, so the wrong password
is not kept. Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402

PATIENCE = 150


def send_from_step(person, program, host):
    person.press("Set up")
    person.select("Alerting, ")
    person.press("Send a test alert")
    for receiver in ("E-mail", "Webhook", "Slack", "PagerDuty", "Heartbeat"):
        person.await_text(f"{receiver} from {host}: delivered", PATIENCE)
    person.picture(program.work / "alerting-delivered.png")


def send_with_wrong_password(person, host):
    person.write("SMTP password", "not the right one")
    person.key("Tab")
    person.press("Monitor")
    person.menu("Maintenance", "Send a test alert…")
    person.press("Send a test alert")
    person.await_text(f"E-mail from {host}: failed", PATIENCE)
    person.await_text("535", 10)  # the SMTP server's reply
    person.await_text(f"Webhook from {host}: delivered", 10)


def main(howdah, work, project, secrets, known_hosts, host):
    person, program = Person("howdah", patience=90), Program(howdah, work, known_hosts)
    program.work.mkdir(parents=True, exist_ok=True)
    try:
        program.start("--secrets", shutil.copy(secrets, program.work / "alerting.secrets"), project)
        send_from_step(person, program, host)
        send_with_wrong_password(person, host)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "alerting.png")
        program.stop()


main(*sys.argv[1:])
