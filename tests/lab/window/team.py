#!/usr/bin/python3
"""team.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS TASK ARGUMENTS…: one task of a team's DBA in the desktop app.

The tasks are the functions below. Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from board import Board  # noqa: E402
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def merge(person, program, project, secrets):
    program.start("--secrets", secrets, project)
    person.press("Set up")
    person.select("Review, ")
    person.await_text("the project is out of date", 90)
    person.picture(program.work / "stale.png")
    person.press("Merge changes")
    person.await_text("No changes: cluster", 90)
    person.menu("File", "Save")
    person.await_text("Saved", 20)


def connect(person, program, project, secrets, address, key):
    program.start("--secrets", secrets)
    person.press("Connect to a running cluster…", exact=False)
    person.write("Address of a member", address)
    person.write("SSH user", "admin")
    person.write("private key", key)
    person.tick("Copy the cluster's secrets to this computer")
    person.press("Connect")
    person.await_text("The project is revision", 90)
    person.picture(program.work / "found.png")
    person.press("Open read-only")
    person.menu("File", "Save")
    person.write("File name:", project)
    person.press("Save")
    person.await_text("Saved", 20)


def events(person, program, project, secrets, text):
    program.start("--secrets", secrets, project)
    person.press("Monitor")
    person.press("Events")
    person.await_text(text, 60)


def kit(person, program, project, secrets, path, passphrase):
    program.start("--secrets", secrets, project)
    person.press("Set up")
    person.menu("File", "Save recovery kit…")
    person.write("File", path)
    for field in ("Passphrase", "Repeat passphrase"):
        person.write(field, passphrase)
    person.press("Save kit")
    person.await_text("Saved and verified", 60)


def remove(person, program, project, secrets):
    """The last replica, which stays an etcd member."""
    program.start("--secrets", secrets, project)
    person.press("Set up")
    person.menu("Cluster", "Remove host…")
    person.await_step("remains an etcd member", 90)
    person.picture(program.work / "remove-preview.png")
    person.press("Remove host")
    person.await_text("is now only an etcd member", 300)


def replace(person, program, project, secrets, address):
    """The last replica, which is running."""
    program.start("--secrets", secrets, project)
    person.press("Monitor")
    person.await_text(" is the leader.", 90)
    Board(person).select("pg3")
    person.menu("Cluster", "Replace host…")
    person.write("Address", address + "\n")
    person.await_text("pg4 is reachable", 60)
    person.press("Review changes")
    person.await_text("Add replica pg4", 90)
    if "pg4" in pathlib.Path(project).read_text():
        raise Lost("the project was saved before the confirmation")
    person.press("Deploy…")
    person.press("Deploy now")
    person.await_text("deploys the project without it", 400)
    person.await_step("pg4 becomes an etcd member in its place", 90)
    person.picture(program.work / "replace-removal.png")
    person.press("Remove host")
    person.await_success(300, ["was removed from cluster", ": done and verified"])


def restart(person, program, project, secrets):
    """Every member has a pending restart."""
    program.start("--secrets", secrets, project)
    person.press("Monitor")
    person.await_text("pending restart", 90)
    person.picture(program.work / "restart-monitor.png")
    person.press("Rolling restart…")
    person.await_step("Restart order:", 30)
    person.picture(program.work / "restart-preview.png")
    person.press("Restart")
    person.await_success(240, [": done after "])


def decommission(person, program, project, secrets, cluster):
    program.start("--secrets", secrets, project)
    person.press("Set up")
    person.menu("Maintenance", "Decommission cluster…")
    person.await_text("All clients are disconnected", 90)
    person.confirm(cluster)
    person.picture(program.work / "decommission-preview.png")
    person.press("Decommission")
    person.await_text("is decommissioned", 300)


def main(howdah, work, project, secrets, known_hosts, task, *arguments):
    person, program = Person("howdah", patience=90), Program(howdah, work, known_hosts)
    try:
        {each.__name__: each for each in (merge, connect, events, kit, remove, replace, restart, decommission)}[task](person, program, project, secrets, *arguments)
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / f"{task}.png")
        program.stop()


main(*sys.argv[1:])
