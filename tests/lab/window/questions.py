#!/usr/bin/python3
"""questions.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS LEADER BLOCKER: Activity, logs, charts, report and start page of a cluster of the lab.

Run by scenarios/questions at a desk of its own, while a client writes and the session BLOCKER keeps another waiting.
"""

import pathlib
import re
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
from person import Lost, Person, fail, say  # noqa: E402
from program import Program  # noqa: E402

LAB = pathlib.Path(__file__).parent.parent / "lab"


class Questions:
    def __init__(self, program, work, project, secrets, known_hosts, leader, blocker):
        self.work = pathlib.Path(work)
        self.leader = leader
        self.blocker = blocker
        self.person = Person("howdah", patience=40)
        self.program = Program(program, work, known_hosts)
        self.program.start("--secrets", secrets, project)

    def leave(self, name, within):
        """Takes a picture of a dialog, and closes it."""
        self.person.picture(self.work / f"{name}.png")
        self.person.click(self.person.find((), within, exact=False))
        self.person.key("Escape")

    def monitor(self):
        p = self.person
        p.find((), "Read-only: off")
        p.press("Monitor")
        p.await_text(" is the leader.", 60)
        p.act(p.find((), f"{self.leader}, Leader", exact=False))

    def activity(self):
        p = self.person
        p.press("Activity")
        p.await_text(f"Oldest transaction: session {self.blocker},", 40)
        p.select(f"{self.blocker} ")
        p.picture(self.work / "activity.png")
        p.press("Cancel query…")
        p.press("Cancel query")
        p.await_text(": Done", 40)
        p.tick("Top queries")
        p.await_text("was last reset", 40)
        p.picture(self.work / "queries.png")

    def logs(self):
        p = self.person
        p.press("Logs")
        p.await_text("following", 60)
        subprocess.run([LAB, "exec", self.leader, "runuser", "-u", "postgres", "--", "psql", "-Xqc", "do $$begin raise log 'a new line'; end$$"], check=True)
        p.search(lambda node: node.name == "systemd journal" and "a new line" in p.value(node), "a line that was just logged")
        p.picture(self.work / "logs.png")
        p.write("Until", "2020-01-01 12:00\n")
        p.search(lambda node: re.match("until .*lines: 0$", node.name), "that nothing was logged before there were hosts")
        if p.sees("are missing"):
            raise Lost("a host does not tell its past")
        p.picture(self.work / "logs-until.png")

    def charts(self):
        p = self.person
        p.press("Charts")
        for chart, figure in [("Transactions/s", r": [1-9]\d"), ("WAL written", "iB/s"), ("Replay lag", r"pg\d: \d")]:
            p.search(lambda node: node.name == chart and re.search(figure, node.description), f"the writer in {chart}", 60)
        p.await_text("One point per", 10)
        p.picture(self.work / "charts.png")

    def report(self):
        p = self.person
        pdf = self.work / "report.pdf"
        pdf.unlink(missing_ok=True)
        p.menu("Maintenance", "Audit report…")
        p.press("Save as PDF…")
        p.write("File name:", str(pdf))
        p.press("Save")
        p.await_text("Saved", 40)
        if not pdf.read_bytes().startswith(b"%PDF"):
            raise Lost(f"{pdf} is no PDF")
        self.leave("report", "Saved")

    def clusters(self):
        p = self.person
        p.menu("File", "Close project")
        p.search(lambda node: "Healthy" in node.name and f"{self.leader} is the leader" in node.name, "the leader")
        subprocess.run([LAB, "exec", "lb2", "systemctl", "stop", "haproxy"], check=True)
        try:
            p.await_text("lb2: HAProxy is not listening", 150)
            p.picture(self.work / "clusters.png")
        finally:
            subprocess.run([LAB, "exec", "lb2", "systemctl", "start", "haproxy"], check=True)


def main():
    questions = Questions(*sys.argv[1:])
    try:
        for name in ["monitor", "activity", "logs", "charts", "report", "clusters"]:
            getattr(questions, name)()
            say(f"ok: {name}, in the window")
    except Lost as lost:
        questions.person.picture(questions.work / "lost.png")
        fail(f"{name}: {lost}")
    finally:
        questions.program.stop()


main()
