#!/usr/bin/python3
"""sites.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS PEER [add] [update] [rebuild] [switch]: the menu Sites of the desktop app.

add starts at the primary site, quits twice on the way, and reads the lab's status from lab.json beside WORK. The others start at the standby site.
Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import json
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import BUTTON, Lost, Person, fail, looks  # noqa: E402
from program import Program  # noqa: E402


def add(person, picture, cluster, peer, reopen):
    lab = json.loads((pathlib.Path(sys.argv[2]).parent / "lab.json").read_text())
    person.menu("Cluster", "Add standby site…")
    person.write("Cluster name", peer)
    picture("add")
    person.press("Enter its hosts")
    person.await_text(f"{peer} is the new standby site of {cluster}", 30)
    picture("new")

    reopen(peer)
    person.write("Address of pg1-b", next(host["address"] for host in lab["hosts"] if host["name"] == "pg2") + "\n")
    person.tick("Connectivity")
    person.await_text(f"pg1-b to Site {cluster}: OK", 90)
    picture("hosts")
    person.press("Next: Disks")
    person.press("Use for data")
    person.press("Next: Backup storage")
    person.await_text("Test credentials", 10)
    picture("backups")
    person.press("Next: Review")
    person.await_text(f"Create cluster {peer} as the standby site of {cluster}", 90)
    picture("review")
    update = f"Update {cluster}, then deploy {peer}"
    preview_update(person, update)
    person.press("Cancel")
    if "peer_site" in pathlib.Path(sys.argv[3]).read_text():
        raise Lost("the preview has changed the project of the primary site")

    reopen(cluster)
    person.await_text(f"The standby site in {peer}.howdah is not deployed yet", 60)
    picture("unfinished")
    person.press("Continue")
    person.select("Review, ")
    preview_update(person, update)
    picture("update")
    person.press(update)
    person.await_text(f"Updating the primary site {cluster}", 30)
    picture("updating")
    person.await_text("Deploy, running", 300)
    picture("deploying")
    person.await_text(f"{peer} now follows the primary site {cluster}", 400)
    picture("follows")
    person.await_text(f"Standby site {peer}", 90)  # in the window of the primary site
    subprocess.run(["xdotool", "search", "--onlyvisible", "--name", f"^{cluster}", "windowraise"], check=True)
    for text in ("passphrase", "changed by another program", "not deployed"):
        if person.sees(text, 1):
            raise Lost(f'a window still shows "{text}":\n' + person.screen())
    picture("primary")


def update_both(person, picture, cluster, peer, reopen):
    person.menu("Sites", "Update both sites…")
    person.await_text(f"{peer} is up to date", 90)
    picture("update-both")
    person.press("Cancel")


def preview_update(person, button):
    person.press("Deploy…")
    person.press("Deploy now")
    action = person.find(BUTTON, button)
    if not any(person.enabled(action) for _ in looks(120)):
        raise Lost("the primary site cannot be updated:\n" + person.screen())


def rebuild(person, picture, cluster, peer, reopen):
    person.menu("Sites", "Rebuild the standby site…")
    person.await_step("Every member keeps its present data", 60)
    picture("rebuild")
    person.press("Rebuild")
    person.press(f"Deploy {peer}", patience=300)
    person.press("Review this site", patience=300)
    picture("review")
    person.press("Deploy…")
    person.press("Deploy now")
    person.await_success(300)
    if person.sees("The recovery kit is one encrypted file", 2):  # only on the Deploy page
        person.press("Cancel")
    person.await_text("lag 0", 120)


def switch(person, picture, cluster, peer, reopen):
    person.menu("Sites", "Switch sites…")
    person.await_step("without a new base backup", 60)
    picture("switch")
    person.press("Switch sites")
    person.await_text(f"primary site is {cluster}, and", 180)


def main(howdah, work, project, secrets, known_hosts, peer, *actions):
    person, program = Person("howdah", patience=120), Program(howdah, work, known_hosts)

    def picture(name):
        person.picture(program.work / f"site-{name}.png")

    def reopen(cluster):
        site, site_secrets = pathlib.Path(project).with_stem(cluster), pathlib.Path(secrets).with_stem(cluster)
        program.await_secrets(site, site_secrets)
        program.stop()
        program.start("--secrets", site_secrets, site)

    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        person.await_text("Healthy" if "add" in actions else "Primary site", 120)
        for action in actions:
            picture(f"before-{action}")
            task = {"add": add, "update": update_both, "rebuild": rebuild, "switch": switch}[action]
            task(person, picture, pathlib.Path(project).stem, peer, reopen)
    except Lost as error:
        fail(str(error))
    finally:
        picture("end")
        program.stop()


main(*sys.argv[1:])
