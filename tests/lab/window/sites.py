#!/usr/bin/python3
"""sites.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS PEER [add] [rebuild] [switch]: the menu Sites of the desktop app.

add starts at the primary site, and reads the lab's status from lab.json beside WORK. The others start at the standby site.
Run it with tests/lab/window/desk. Screenshots go to WORK.
"""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail  # noqa: E402
from program import Program  # noqa: E402


def add(person, picture, cluster, peer):
    folder = pathlib.Path(sys.argv[2]).parent
    lab = json.loads((folder / "lab.json").read_text())
    person.menu("Sites", "Add standby site…")
    person.write("Cluster name", peer)
    picture("add")
    person.press("Enter its hosts")
    person.write("Address of pg1-b", next(host["address"] for host in lab["hosts"] if host["name"] == "pg2") + "\n")
    person.press("Check hosts")
    person.await_text("1 of 1 hosts responded", 90)
    picture("hosts")
    person.press("Next: Disks")
    person.press("Use for data")
    person.press("Next: PostgreSQL")
    person.press("Next: Backups")
    person.choose("None: no backups", "Other S3-compatible storage")
    for field, key in (("Bucket", "bucket"), ("Endpoint", "endpoint"), ("Region", "region"), ("Custom CA certificate", "ca_file"),
                       ("Access key", "key")):
        person.write(field, lab["s3"][key])
    person.choose("bucket.endpoint (default)", "endpoint/bucket (self-hosted)")
    person.write("Secret key", pathlib.Path(lab["s3"]["secret_file"]).read_text().strip())
    person.key("Tab")
    picture("backups")
    person.key("ctrl+s")
    person.write("File name:", str(folder / f"{peer}.howdah"))
    person.press("Save")
    person.select("Review")
    person.await_text("Update both sites", 60)
    picture("unlinked")
    person.press("Update both sites", exact=False)
    person.press(f"Deploy {cluster}", patience=120)
    person.await_text(f"as the standby site of {cluster}", 300)
    person.tick("Accept: Only one PostgreSQL host: there is no replica to fail over to")
    person.tick("Accept: Only one etcd member: if its host fails, the cluster becomes read-only")
    picture("review")
    person.press("Deploy…")
    person.press("Deploy now")
    person.await_text("Deploy, OK, healthy, verified", 400)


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
        person.await_text("All members are running" if "add" in actions else "Primary site", 120)
        for action in actions:
            picture(f"before-{action}")
            {"add": add, "rebuild": rebuild, "switch": switch}[action](person, picture, pathlib.Path(project).stem, peer)
    except Lost as error:
        fail(str(error))
    finally:
        picture("end")
        program.stop()


main(*sys.argv[1:])
