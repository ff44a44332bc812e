"""The program under test: started with a home of its own, told what it shall open, ended at the end.

HOWDAH_DESK_STORE names one of stores.py. A program that is started with a project then finds its secrets there, instead of in a plain file.
"""

import contextlib
import json
import os
import pathlib
import signal
import subprocess

from person import FIELD, Lost, Person, looks
from stores import PASSPHRASE, STORES, site_files


class Program:
    def __init__(self, program, work, known_hosts):
        self.program = program
        self.work = pathlib.Path(work)
        self.known_hosts = known_hosts
        self.process = None
        self.store = None
        self.files = None

    @property
    def watchdog(self):
        """Where the program writes at its end which events took its window long."""
        return self.work / "watchdog.json"

    def start(self, *arguments):
        home = self.work / "home"
        home.mkdir(parents=True, exist_ok=True)
        environment = dict(os.environ, XDG_CONFIG_HOME=str(home / "config"), XDG_DATA_HOME=str(home / "data"),
                           HOWDAH_WATCHDOG=str(self.watchdog))
        kind = os.environ.get("HOWDAH_DESK_STORE")
        if kind and len(arguments) == 3 and arguments[0] == "--secrets":
            self.store = STORES[kind](home, environment)
            self.files = pathlib.Path(arguments[2]), pathlib.Path(arguments[1])
            arguments = arguments[2:]
            for project, secrets in site_files(*self.files):
                if secrets.exists():
                    self.store.put(project, secrets)
        with open(self.work / "howdah.log", "a") as log:
            self.process = subprocess.Popen([self.program, "--known-hosts", str(self.known_hosts), *map(str, arguments)],
                                            env=environment, stdout=log, stderr=log, start_new_session=True)
        self.give_precedence()
        if kind == "encrypted" and self.store and self.files[1].exists():
            self.unlock()

    @staticmethod
    def unlock():
        person = Person("howdah", patience=60)
        person.write("Passphrase", PASSPHRASE)
        person.press("Unlock")
        if all(person.look(FIELD, "Passphrase") is not None for _ in looks(30)):
            raise Lost("the passphrase did not unlock the secrets")

    def give_precedence(self):
        """As on a desk of its own, where no hosts share the processors with it. The kernel weighs sessions, and in each of them processes."""
        try:
            pathlib.Path(f"/proc/{self.process.pid}/autogroup").write_text("-15")
            os.setpriority(os.PRIO_PROCESS, self.process.pid, -15)
        except OSError:
            pass  # root's alone; then it waits for a processor like all others

    def await_secrets(self, project, secrets):
        """The program writes those of a new project in the background."""
        for _ in looks(30):
            with contextlib.suppress(OSError, ValueError):
                if json.loads(self.store.get(project) if self.store else secrets.read_bytes()):
                    return
        raise Lost(f"the secrets of {project} were not stored")

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            self.process.wait(timeout=30)
        if self.store:
            self.copy_secrets_back()

    def copy_secrets_back(self):
        """For howdahctl, which continues with the plain files."""
        store, self.store = self.store, None
        try:
            for project, secrets in site_files(*self.files):
                content = store.get(project)
                if not secrets.exists() or json.loads(content) != json.loads(secrets.read_bytes()):
                    secrets.touch(mode=0o600)
                    secrets.write_bytes(content)
        finally:
            store.close()

    def wait(self, seconds=30):
        try:
            self.process.wait(timeout=seconds)
        except subprocess.TimeoutExpired:
            raise Lost(f"the program did not exit within {seconds} s. What is on the screen:\n{Person('howdah').screen()}") from None
