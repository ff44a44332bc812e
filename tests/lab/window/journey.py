#!/usr/bin/python3
"""journey.py PROGRAM WORK LAB [SECRETS]: a DBA's way from the empty start page to a deployed cluster on the lab's hosts, by what stands on the screen.

Run at a desk of its own (tests/lab/window/desk). WORK is a folder for everything that the program and this script leave behind.
With SECRETS, the secrets go into that plain file and the journey ends after the deploy, so that howdahctl can continue with the cluster.
With HOWDAH_JOURNEY_BACKUPS=host, the load balancer stores the backups.
"""

import json
import os
import pathlib
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import blocking  # noqa: E402
from board import Board  # noqa: E402
from person import BUTTON, CHOICE, FIELD, ITEM, Lost, Person, fail, plain, say  # noqa: E402
from program import Program  # noqa: E402
from stores import PASSPHRASE  # noqa: E402
from witness import Witness  # noqa: E402

DEPLOYED = "Deploy, OK, healthy, verified"
HEALTHY = "Healthy"
NEW_PASSWORD = "fakerotatedpassword4711"


class Journey:
    def __init__(self, program, work, lab, secrets=None):
        self.secrets = secrets
        self.work = pathlib.Path(work)
        self.program = Program(program, work, self.work / "known_hosts")
        self.project = self.work / "journey.howdah"
        status = json.loads(subprocess.run([lab, "status", "-o", "json"], check=True, capture_output=True, text=True).stdout)
        self.hosts = {host["name"]: host["address"] for host in status["hosts"]}
        self.ssh = status["ssh"]
        self.s3 = status["s3"]
        self.person = Person("howdah")
        self.witness = Witness("journey", ["pg1", "pg2", "pg3"])
        self.began = time.monotonic()

    def tell(self, text):
        say(f"[{time.monotonic() - self.began:5.0f} s] ok: {text}")

    def name_hosts(self):
        p = self.person
        p.click(p.find(BUTTON, "New cluster…", exact=False))  # without a window manager, only a click activates the window
        p.write("Cluster name", "journey")
        p.write("SSH user", self.ssh["user"])
        p.write("SSH key file", os.environ.get("HOWDAH_JOURNEY_KEY", self.ssh["key"]))
        p.focus(p.find(FIELD, "Address of pg1"))
        for name in ("pg1", "pg2", "pg3", "lb1"):
            p.type(self.hosts[name] + "\n")  # Enter moves to the next address, and in the last one starts the check
        self.tell("the cluster has a name, SSH settings and the four suggested hosts")

    def check_hosts(self):
        p = self.person
        p.find(BUTTON, "Trust these 4 keys", patience=60)
        p.picture(self.work / "keys.png")
        p.press("Trust these 4 keys")
        p.await_text("read 4 of 4 hosts", 90)
        p.find(ITEM, "Hosts, OK, 4 hosts, all reached")
        p.picture(self.work / "hosts.png")
        self.tell("every host key was asked about, and every host answered")

    def choose_disks(self):
        p = self.person
        p.press("Next: Disks")
        p.press("Use for data")
        p.find(ITEM, "Disks, OK, 1 disk per member")
        self.tell("one click selected a blank disk on every member")

    def describe_postgres(self):
        p = self.person
        p.press("Next: PostgreSQL")
        p.press("Add 10.97.0.0/24")
        p.press("Add database")
        p.key("Return")  # accepts the suggested name
        p.find(ITEM, "PostgreSQL, OK, version 17")
        self.tell("the version is shown, and the clients and a database are set")

    def test_bucket(self):
        p = self.person
        p.press("Next: Backup storage")
        p.choose("Repository", "Other S3-compatible storage")
        p.write("Bucket", self.s3["bucket"])
        p.write("Endpoint", self.s3["endpoint"])
        p.write("Region", self.s3["region"])
        p.write("Custom CA certificate", self.s3["ca_file"])
        p.write("Access key", self.s3["key"])
        p.write("Secret key", "not the right one")
        p.key("Tab")
        if not self.secrets:
            self.seal()
        p.press("Test credentials")
        p.await_text("the secret key does not match the access key", 30)
        self.tell("a wrong secret key is told as such")
        p.write("Secret key", pathlib.Path(self.s3["secret_file"]).read_text().strip())
        p.key("Tab")
        p.await_text("The repository works from pg1.", 30)
        self.tell("the corrected secret key was tested again automatically")

    def choose_backup_host(self):
        p = self.person
        p.press("Next: Backup storage")
        p.choose("Repository", "A backup host")
        p.find(CHOICE, "lb1")
        p.find(CHOICE, "Format /dev/", exact=False)
        p.picture(self.work / "backups.png")
        self.tell("the load balancer and its blank disk are proposed for the backups")

    def seal(self):
        """No keychain answers at this desk: the secrets go into a file with a passphrase, asked for inside the page."""
        p = self.person
        p.write("Passphrase", PASSPHRASE)
        p.write("Repeat passphrase", PASSPHRASE)
        p.press("Encrypt secrets")
        self.tell("the secrets are sealed with a passphrase")

    def save(self):
        p = self.person
        p.key("ctrl+s")
        p.write("File name:", str(self.project))
        p.press("Save")
        p.await_text("Saved", 10)
        self.tell("the project is saved")

    def review(self):
        p = self.person
        p.press("Next: Network")
        p.press("Next: Alerting")
        p.click(p.find(CHOICE, "Alerting"))
        p.key("Home")  # the first entry opens under the pointer, where Qt ignores an immediate click
        p.key("Return")
        p.find(CHOICE, "None: only while Howdah is open")
        p.press("Next: Review")
        p.await_text("Create cluster journey", 60)
        p.await_text("Disks to format: pg1", 5)
        p.find(ITEM, "Review, OK", exact=False)
        p.picture(self.work / "review.png")
        p.press("Files and commands")
        p.select("patroni_journey.yml", exact=False)
        self.tell("Review starts with a summary, and has every file and command")

    def deploy(self):
        p = self.person
        p.press("Deploy…")
        p.press("Deploy now")
        p.await_text("Deploy, running", 15)
        self.deploying = [time.time()]
        halfway = time.monotonic() + 25
        limit = time.monotonic() + 400
        while not p.sees(DEPLOYED):
            if p.sees("Deploy, problem") or time.monotonic() > limit:
                raise Lost("the deployment did not end well:\n" + p.screen())
            if halfway and time.monotonic() > halfway:
                halfway = 0
                p.picture(self.work / "running.png")
            time.sleep(1)
        self.deploying.append(time.time())
        p.picture(self.work / "done.png")
        self.tell("the cluster is deployed, healthy and verified")
        kit = self.work / "journey.howdah-kit"
        kit.unlink(missing_ok=True)
        p.write("File", str(kit))
        for field in ("Passphrase", "Repeat passphrase"):
            p.write(field, "correct-horse-battery")
        p.press("Save kit")
        p.await_text("Saved and verified", 60)
        p.press("Close")
        self.tell("the wizard has saved the first recovery kit")

    def look_at_backup_host(self):
        p = self.person
        p.press("Monitor")
        p.await_text(HEALTHY, 60)
        p.await_text("Backups, lb1, OK", 60)
        p.picture(self.work / "monitor.png")
        self.tell("the topology shows the backup host")

    def close(self):
        self.person.menu("File", "Quit")
        self.program.wait()
        seen = json.loads(self.program.watchdog.read_text())
        began, ended = self.deploying
        slow = [event for event in seen["slow"] if began <= event["at"] / 1000 <= ended]
        self.tell(f"closed; {seen['events']} events, {len(slow)} of them over 50 ms by the clock while it deployed"
                  + (f" (at most {max(event['ms'] for event in slow):.0f} ms)" if slow else "")
                  + f", {len(blocking.own(slow))} of these by its own doing")
        blocked = blocking.frozen(slow) + blocking.worked(slow)
        if blocked:
            raise Lost("the window was blocked while it deployed: " + blocking.told(blocked))

    def reopen(self):
        p = self.person
        self.program.start()
        p.select("journey")
        p.press("Open")
        p.write("Passphrase", PASSPHRASE)
        p.press("Unlock")
        p.await_text(HEALTHY, 60)
        self.tell("opened again from the table of all clusters: on Monitor, as it runs")
        p.press("Set up")
        p.select("Review, ")
        p.await_text("No changes: cluster journey", 60)
        self.tell("compared again: nothing is left to do")

    def sql(self, host, statement):
        return self.witness.on(host, f"sudo -u postgres env -C / psql -XAtq -c '{statement}'").strip()

    def switch_over(self):
        p = self.person
        old = self.witness.leader()
        self.sql(old, "create table orders as select generate_series(1, 1000) as n")
        p.press("Monitor")
        board = Board(p)
        board.begin("Switchover…")
        button = plain(p.find(BUTTON, "Switch over to", exact=False).name)
        new = button.split()[-1]
        board.carry_out(button)
        self.witness.await_list(f"{new} is the leader", lambda rows: new != old and rows[new]["Role"] == "Leader")
        p.await_text(HEALTHY, 60)
        self.tell(f"switched over from {old} to {new}")

    def await_deployment(self):
        """On a running cluster, it appears in Monitor's Operations panel."""
        self.person.find(BUTTON, "Stop…")
        self.person.await_success(600)

    def deploy_new_host(self, name, *changes):
        """From the open Add replica or Replace host dialog to a healthy cluster."""
        p = self.person
        p.write("Address", self.hosts[name] + "\n")
        p.press("Trust this key")
        p.await_text(f"{name} is reachable", 60)
        p.picture(self.work / f"{name}-dialog.png")
        p.press("Review changes", patience=90)  # a lost member blocks this until its key in etcd expires
        for change in changes:
            p.await_text(change, 90)
        p.picture(self.work / f"{name}-review.png")
        p.press("Deploy…")
        p.press("Deploy now")
        self.await_deployment()
        self.witness.members.append(name)
        self.witness.await_list(f"{name} streams", lambda rows: rows.get(name, {}).get("State") == "streaming")
        counts = {host: self.sql(host, "select count(*) from orders") for host in self.witness.members}
        if set(counts.values()) != {"1000"}:
            raise Lost(f"the members have these row counts instead of 1000: {counts}")
        if name not in self.project.read_text():
            raise Lost(f"the project file does not have {name}")
        p.await_text(HEALTHY, 60)
        Board(p).await_card(name, "streaming", 30)

    def add_replica(self):
        self.person.menu("Cluster", "Add replica…")
        self.deploy_new_host("pg4", "Changes: Add replica pg4")
        self.person.picture(self.work / "monitor.png")
        self.tell("pg4 was added as a replica, and every member has all rows")

    def replace_host(self):
        p = self.person
        lost = next(name for name in ("pg1", "pg3") if name != self.witness.leader())
        self.witness.lab("kill", lost)
        self.witness.members.remove(lost)
        p.await_text(f"{lost} is unreachable", 90)
        p.menu("Cluster", "Replace host…")
        self.deploy_new_host("pg5", "Add replica pg5", f"Remove member {lost}")
        if "pg5" not in self.witness.etcd():
            raise Lost("etcd does not run on pg5")
        self.tell(f"pg5 replaced the lost host {lost}, also in etcd, and every member has all rows")

    def rotate(self):
        p = self.person
        witness = self.witness

        def is_on(host):
            return NEW_PASSWORD in witness.as_root(host, "cat /etc/patroni_journey.yml")

        p.menu("Maintenance", "Rotate passwords…")
        p.write("New value of postgres/rewind", NEW_PASSWORD)
        p.await_step("saved in the secret store when you start", 60)
        p.picture(self.work / "rotation.png")
        if any(is_on(host) for host in witness.members):
            raise Lost("the preview changed a member")
        p.press("Rotate now")
        self.await_deployment()
        if not all(is_on(host) for host in witness.members):
            raise Lost("a member does not have the new password")
        p.press("Set up")
        p.select("Review, ")
        p.await_text("No changes: cluster journey", 60)
        self.tell("the passwords were rotated, and the stored ones match the hosts")


def main():
    program, work, lab, *secrets = sys.argv[1:]
    journey = Journey(program, work, lab, *secrets)
    backups = journey.choose_backup_host if os.environ.get("HOWDAH_JOURNEY_BACKUPS") == "host" else journey.test_bucket
    steps = [journey.name_hosts, journey.check_hosts, journey.choose_disks, journey.describe_postgres, backups, journey.save,
             journey.review, journey.deploy]
    if backups == journey.choose_backup_host:
        steps.append(journey.look_at_backup_host)
    if not secrets:
        steps += [journey.close, journey.reopen, journey.switch_over, journey.add_replica, journey.replace_host,
                  journey.rotate]
    try:
        journey.program.start(*(["--secrets", *secrets] if secrets else []))
        for step in steps:
            step()
    except Lost as lost:
        journey.person.picture(journey.work / "lost.png")
        fail(f"{step.__name__}: {lost}")
    finally:
        journey.program.stop()


main()
