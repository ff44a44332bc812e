"""SETTINGS-FILE COMMAND: changes the role of this site. It runs as postgres on a member. Every command can be repeated.

pre-promote is Patroni's hook of that name. Howdah runs the others.
"""

import base64
import hashlib
import hmac
import json
import os
import re
import subprocess
import sys
import time
from typing import Any, Callable, Dict

from member_api import Settings, read_settings, request
from member_probes import connect, postmaster_pid
from member_processes import log, replace_file
from member_site import DEPLOYED, Config, Site, ask_peer, generation_of, is_standby, patroni_file, set_state, state_of


class Stop(Exception):
    """The code of a pattern in core/run/diagnosis, and its argument."""


def wait_until(is_done: Callable[[], Any], seconds: float, failure: Stop) -> None:
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            raise failure
        time.sleep(0.1)


def scram_verifier(password: str) -> str:
    """So that the password is in no statement."""
    salt = os.urandom(16)
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, 4096)
    stored, server = hashlib.sha256(hmac.new(salted, b"Client Key", "sha256").digest()).digest(), hmac.new(salted, b"Server Key", "sha256").digest()
    return "SCRAM-SHA-256$4096:%s$%s:%s" % tuple(base64.b64encode(part).decode() for part in (salt, stored, server))


def withhold_slots(config: Config) -> None:
    """Patroni would create them at the present position, and their consumers would skip changes."""
    declared = config.get("slots") or {}
    logical = {name: declared.pop(name) for name, slot in list(declared.items()) if slot and slot.get("plugin") and slot.get("database")}
    if logical:
        config["withheld_slots"] = dict(config.get("withheld_slots") or {}, **logical)


class Control(Site):
    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self.peer_name: str = settings.peer["cluster"]

    def status(self) -> Dict[str, Any]:
        return dict(request(self.settings, self.settings.patroni_url + "/patroni")[1])

    def leads_as(self, role: str) -> bool:
        """Patroni's /primary succeeds before a promotion has ended."""
        status, member = request(self.settings, self.settings.patroni_url + "/leader")
        return status == 200 and (member.get("role"), member.get("state")) == (role, "running")

    def run_program(self, name: str, *arguments: str) -> str:
        command = ["%s/%s" % (patroni_file(self.settings)["postgresql"]["bin_dir"], name), "-D", self.settings.data, *arguments]
        return subprocess.check_output(command, env=dict(os.environ, LC_ALL="C"), cwd="/", universal_newlines=True)

    def execute(self, *statements: str) -> None:
        connection = connect(self.settings)
        with connection.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
        connection.close()

    def wake_all(self) -> None:
        for key, member in self.etcd.below(self.scope).items():
            if key.startswith("members/") and member.get("api_url"):
                self.wake_patroni(member["api_url"].rpartition("/")[0])

    def exclude_peer(self, config: Config) -> None:
        """Its members would otherwise rewind themselves to this site's history, and lose their own."""
        server = config.get("postgresql", {})
        server["pg_hba"] = [rule for rule in server.get("pg_hba", []) if rule not in self.settings.peer["hba"]]
        set_state(config, alone=True)

    def pre_promote(self) -> None:
        """Waits instead of failing: the member keeps the leader lock meanwhile, and its promotion continues as soon as the role is confirmed."""
        challenge, has_waited = {"nonce": os.urandom(8).hex()}, False
        parent = os.getppid()
        while os.getppid() == parent:
            is_warm = os.path.exists(self.token)
            peer = ask_peer(self.settings, 1 if is_warm else 4)
            try:
                config = self.config()
                if is_standby(config) or self.fence_if_superseded(config, peer):
                    raise Stop("site-is-standby " + self.settings.cluster)
                if is_warm or peer.leader_in("standby_leader") or self.etcd.below(self.directory).get("answer") == challenge:
                    self.release()
                    return
                self.etcd.put(self.directory + "/challenge", challenge)
            except ConnectionError:
                if is_warm and not peer.config:
                    return
            if not has_waited:
                log("waiting for %s to confirm that it is the standby site" % self.peer_name)
                self.write("site-waiting", str(os.getpid()))
                has_waited = True
            time.sleep(1)
        raise Stop("site-unconfirmed " + self.peer_name)

    def release(self) -> None:
        self.write(os.path.basename(self.token), "")

    def write(self, name: str, text: str) -> None:
        if os.path.isdir(self.settings.state_directory):  # unless the member check has not run since the boot
            replace_file("%s/%s" % (self.settings.state_directory, name), text)

    def check(self) -> None:
        """Can this member follow the other site, with a new connection?"""
        from patroni import psycopg  # type: ignore

        peer = ask_peer(self.settings, 8)
        if not peer.leader_in("primary"):
            raise Stop("site-unreachable " + self.peer_name)
        if state_of(peer.config).get("alone"):
            raise Stop("site-diverged " + self.peer_name)
        libc = peer.config.get(DEPLOYED, {}).get("libc")
        version = int(re.findall(r"\d+", subprocess.check_output([patroni_file(self.settings)["postgresql"]["bin_dir"] + "/postgres", "-V"]).decode())[0])
        if peer.leader_in("primary")["server_version"] // 10000 != version:
            raise Stop("site-version PostgreSQL %d" % (peer.leader_in("primary")["server_version"] // 10000))
        if libc and libc != os.confstr("CS_GNU_LIBC_VERSION"):
            raise Stop("site-version " + libc)
        login = patroni_file(self.settings)["postgresql"]["authentication"]["replication"]
        login["user"] = login.pop("username")
        deadline = time.monotonic() + 30  # the other site may have yet to reload its rules
        while True:
            try:
                psycopg.connect(host=self.settings.peer["members"][peer.leader]["address"], port=self.settings.port, replication=1, connect_timeout=10, **login).close()
                break
            except psycopg.Error as error:
                if time.monotonic() > deadline:
                    raise Stop("site-login " + " ".join(str(error).split()))
                time.sleep(2)
        info = subprocess.run(["timeout", "60", "pgbackrest", "--config=" + self.settings.peer["repositories"], "--stanza=" + self.peer_name, "--output=json", "info"],
                              stdout=subprocess.PIPE, cwd="/").stdout.decode()
        if not info.startswith("[") or not any(stanza.get("db") for stanza in json.loads(info)):
            raise Stop("site-repository " + self.peer_name)

    def demote(self) -> None:
        """Patroni would stop the leader without a shutdown checkpoint, so it is paused first."""
        def pause(config: Config) -> None:
            if not is_standby(config):
                config["pause"] = True
                set_state(config, switch={"leader": self.settings.member})

        def follow(config: Config) -> None:
            config["standby_cluster"] = self.following(sys.argv[3])
            set_state(config, switch={"leader": self.settings.member, "end_lsn": (int(high, 16) << 32) + int(low, 16)})

        if not (self.leads_as("primary") or state_of(self.config()).get("switch", {}).get("leader") == self.settings.member):
            raise Stop("site-leader-changed " + self.settings.member)
        if is_standby(self.edit(pause)):
            return
        self.wake_patroni()
        wait_until(lambda: self.status().get("pause"), 60, Stop("site-failed Patroni did not react; check its log"))
        if postmaster_pid(self.settings):
            self.run_program("pg_ctl", "stop", "--mode=fast", "--timeout=240")
        control = self.run_program("pg_controldata")
        if not re.search(r"(?m)^Database cluster state: +shut down$", control):
            raise Stop("site-failed PostgreSQL did not shut down cleanly")
        high, low = re.findall(r"Latest checkpoint location: +(\w+)/(\w+)", control)[0]
        self.edit(follow)
        self.wake_patroni()

    def cancel_switch(self) -> None:
        """The former leader starts as the primary that it was, so that no member with less WAL is elected."""
        def revert(config: Config) -> None:
            if config.get("pause") and not os.path.exists(self.settings.data + "/standby.signal"):
                config.pop("standby_cluster", None)

        if "switch" not in state_of(self.config()):
            return
        self.release()
        if is_standby(self.edit(revert)):  # somebody has resumed the site, so it runs as a standby
            self.edit(lambda config: config.pop("standby_cluster", None))
        elif not postmaster_pid(self.settings):
            login = patroni_file(self.settings)["restapi"]["authentication"]
            request(self.settings, self.settings.patroni_url + "/restart", {"timeout": 300}, login="%(username)s:%(password)s" % login)
        self.wake_all()
        wait_until(lambda: "leader" in self.etcd.below(self.scope), 300, Stop("site-failed Patroni did not react; check its log"))
        self.resume()
        self.end_switch()

    def end_lsn(self) -> None:
        print(state_of(self.config())["switch"]["end_lsn"])

    def await_replay(self) -> None:
        """The position of the other site's shutdown checkpoint is on stdin."""
        end = int(sys.stdin.read())
        wait_until(lambda: (self.status().get("xlog", {}).get("replayed_location") or 0) > end, 60, Stop("site-behind " + self.settings.member))

    def promote(self) -> None:
        """With the argument "alone", after a disaster."""
        is_alone = sys.argv[3:] == ["alone"]

        def change(config: Config) -> None:
            if not is_standby(config):
                return
            config.pop("standby_cluster")
            config.pop("pause", None)
            withhold_slots(config)
            # The time orders two promotions if this site has not learned of the first.
            set_state(config, generation=max(generation_of(config) + 1, generation_of(peer.config) + 1, int(time.time())), detached=None, switch=None)
            if is_alone:
                self.exclude_peer(config)

        peer = ask_peer(self.settings, 3)
        if is_standby(self.config()):
            if peer.leader_in("primary"):
                raise Stop("site-both-primary " + self.peer_name)
            if not self.leads_as("standby_leader"):
                raise Stop("site-leader-changed " + self.settings.member)
        self.release()
        self.edit(change)
        self.wake_patroni()
        wait_until(lambda: self.leads_as("primary"), 3600, Stop("site-failed Patroni did not react; check its log"))
        if is_alone:  # the replicas know only these passwords, which a rotation at the other site may have replaced
            logins = patroni_file(self.settings)["postgresql"]["authentication"]
            self.execute("SET synchronous_commit = local", "SET log_min_error_statement = panic",
                         *("ALTER ROLE %s PASSWORD '%s'" % (logins[name]["username"], scram_verifier(str(logins[name]["password"]))) for name in ("replication", "rewind")))

    def checkpoint(self) -> None:
        self.execute("CHECKPOINT")

    def resume(self) -> None:
        self.edit(lambda config: config.pop("pause", None))
        self.wake_all()

    def follow(self) -> None:
        """A logical slot would retain WAL here for ever, because its consumer has moved."""
        wait_until(lambda: self.status().get("replication_state") == "streaming", 180, Stop("site-not-following " + self.settings.member))
        self.execute("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT active")

    def end_switch(self) -> None:
        self.edit(lambda config: set_state(config, switch=None))
        self.wake_all()

    def stop_standby(self) -> None:
        if is_standby(self.config()):
            raise Stop("site-is-standby " + self.settings.cluster)
        self.edit(self.exclude_peer)
        self.wake_all()
        try:
            wait_until(lambda: not (ask_peer(self.settings, 3).config.get("standby_cluster") or {}).get("host"), 20, Stop())
        except Stop:
            log("%s has not confirmed that it is stopped, but it can no longer connect" % self.peer_name)

    def admit_peer(self) -> None:
        """The next deployment adds its rules."""
        self.edit(lambda config: set_state(config, alone=None))
        self.wake_all()

    def forget(self) -> None:
        for directory in (self.scope, "/howdah/" + self.settings.cluster):
            self.etcd.call("deleterange", key=directory + "/", range_end=directory + "0")


def main() -> int:
    try:
        getattr(Control(read_settings(sys.argv[1])), sys.argv[2].replace("-", "_"))()
    except Stop as stop:
        print("howdah-error %s" % stop, file=sys.stderr)
        return 1
    except (OSError, subprocess.SubprocessError) as error:
        print("howdah-error site-failed %s" % error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
