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
from contextlib import closing
from typing import Any, Callable, Optional

from howdah.member.probes import connect, postmaster_pid
from howdah.member.processes import log
from howdah.member.settings import read_settings
from howdah.patroni import STREAMING, Config, Status, api_login, keys_directory
from howdah.site.state import (
    Peer,
    deployment_of,
    exclude_peer,
    follow,
    followed_hosts,
    is_promoted_by_hand,
    is_standby,
    make_primary,
    set_state,
    state_of,
    undo_demotion,
    withdraw,
)
from howdah.site.store import Site
from howdah.wal import parse_lsn

SILENCE_SECONDS = 35  # by default, a WAL receiver asks an idle primary for a message after 30 seconds


class Stop(Exception):
    """The code of a pattern in core/run/diagnosis, and its argument."""


def wait_until(is_done: Callable[[], Any], seconds: float, failure: Optional[Stop] = None) -> None:
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            raise failure or Stop("site-failed Patroni did not react; check its log")
        time.sleep(0.1)


def scram_verifier(password: str) -> str:
    """So that the password is in no statement."""
    salt = os.urandom(16)
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, 4096)
    stored = hashlib.sha256(hmac.new(salted, b"Client Key", "sha256").digest()).digest()
    server = hmac.new(salted, b"Server Key", "sha256").digest()
    return "SCRAM-SHA-256$4096:%s$%s:%s" % tuple(base64.b64encode(part).decode() for part in (salt, stored, server))


class Control(Site):
    def status(self) -> Status:
        return self.settings.patroni().status()

    def run_program(self, name: str, *arguments: str) -> str:
        program = "%s/%s" % (self.settings.patroni_file()["postgresql"]["bin_dir"], name)
        environment = dict(os.environ, LC_ALL="C")
        return subprocess.check_output([program, *arguments], env=environment, cwd="/", universal_newlines=True)

    def execute(self, *statements: str) -> None:
        connection = connect(self.settings)
        with connection.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
        connection.close()

    def wake_all(self) -> None:
        for member in self.cluster().members.values():
            if member.url:
                self.wake_patroni(member.url)

    def pre_promote(self) -> None:
        """Waits instead of failing: the member keeps the leader lock meanwhile, and continues as soon as the role is
        confirmed.
        """
        challenge, has_waited = {"nonce": os.urandom(8).hex()}, False
        parent = os.getppid()
        while os.getppid() == parent:
            is_warm = self.is_confirmed()
            peer = self.ask_peer(1 if is_warm else 4)
            try:
                config = self.config()
                if is_promoted_by_hand(config):
                    peer = self.ask_peer(8)
                    config, is_warm = self.settle_promotion_by_hand(config, peer, has_written=False), True
                if is_standby(config) or self.fence_if_superseded(config, peer):
                    raise Stop("site-is-standby " + self.settings.cluster)
                if (
                    is_warm
                    or peer.leader_in("standby_leader")
                    or self.etcd.below(self.directory).get("answer") == challenge
                ):
                    self.confirm()
                    return
                self.etcd.put(self.directory + "/challenge", json.dumps(challenge))
            except ConnectionError:
                if is_warm and not peer.config:
                    return
            if not has_waited:
                log("waiting for %s to confirm that it is the standby site" % self.peer_settings.cluster)
                self.write(self.settings.state_directory + "/site-waiting", str(os.getpid()))
                has_waited = True
            time.sleep(1)
        raise Stop("site-unconfirmed " + self.peer_settings.cluster)

    def release(self) -> None:
        self.confirm()

    def check(self) -> None:
        """Can this member follow the other site, with a new connection?"""
        name, peer = self.peer_settings.cluster, self.ask_peer(8)
        leader = peer.leader_in("primary")
        if not leader:
            raise Stop("site-unreachable " + name)
        if state_of(peer.config).alone:
            raise Stop("site-diverged " + name)
        if leader.server_version // 10000 != int(re.findall(r"\d+", self.run_program("postgres", "-V"))[0]):
            raise Stop("site-version PostgreSQL %d" % (leader.server_version // 10000))
        libc = deployment_of(peer.config).libc
        if libc and libc != os.confstr("CS_GNU_LIBC_VERSION"):
            raise Stop("site-version " + libc)
        self.check_login(self.peer_settings.members[peer.leader].address)
        command = [
            "pgbackrest",
            "--config=" + self.peer_settings.repositories,
            "--stanza=" + name,
            "--output=json",
            "info",
        ]
        info = subprocess.run(["timeout", "60", *command], stdout=subprocess.PIPE, cwd="/").stdout.decode()
        if not info.startswith("[") or not any(stanza.get("db") for stanza in json.loads(info)):
            raise Stop("site-repository " + name)

    def check_login(self, host: str) -> None:
        from patroni import psycopg  # type: ignore

        deadline = time.monotonic() + 30  # the other site may have yet to reload its rules
        while True:
            try:
                self.replication_connection(host, 10).close()
                return
            except psycopg.Error as error:
                if time.monotonic() > deadline:
                    raise Stop("site-login " + " ".join(str(error).split()))
                time.sleep(2)

    def demote(self, new_leader: str) -> None:
        """Patroni would stop the leader without a shutdown checkpoint, so it is paused first."""
        member = self.settings.member

        def pause(config: Config) -> None:
            if not is_standby(config):
                config["pause"] = True
                set_state(config, switch={"leader": member})

        def become_standby(config: Config) -> None:
            follow(config, self.peer_settings, new_leader)
            set_state(config, switch={"leader": member, "end_lsn": end_lsn})

        switch = state_of(self.config()).switch
        if not (self.status().leads_as("primary") or switch and switch.leader == member):
            raise Stop("site-leader-changed " + member)
        if is_standby(self.edit(pause)):
            return
        self.wake_patroni()
        wait_until(lambda: self.status().is_paused, 60)
        if postmaster_pid(self.settings):
            self.run_program("pg_ctl", "-D", self.settings.data, "stop", "--mode=fast", "--timeout=240")
        control = self.run_program("pg_controldata", "-D", self.settings.data)
        if not re.search(r"(?m)^Database cluster state: +shut down$", control):
            raise Stop("site-failed PostgreSQL did not shut down cleanly")
        end_lsn = parse_lsn(re.findall(r"Latest checkpoint location: +(\w+/\w+)", control)[0])
        self.edit(become_standby)
        self.wake_patroni()

    def cancel_switch(self) -> None:
        """The former leader starts as the primary that it was, so that no member with less WAL is elected."""

        def revert(config: Config) -> None:
            if config.get("pause") and not os.path.exists(self.settings.data + "/standby.signal"):
                undo_demotion(config)

        if not state_of(self.config()).switch:
            return
        self.confirm()
        if is_standby(self.edit(revert)):  # somebody has resumed the site, so it runs as a standby
            self.edit(undo_demotion)
        elif not postmaster_pid(self.settings):
            self.settings.patroni(login=api_login(self.settings.patroni_file())).send(
                "POST", "/restart", {"timeout": 300}
            )
        self.wake_all()
        wait_until(lambda: self.cluster().leader, 300)
        self.resume()
        self.end_switch()

    def end_lsn(self) -> None:
        switch = state_of(self.config()).switch
        if not switch or switch.end_lsn is None:
            raise Stop("site-failed the former leader has not recorded its last WAL position")
        print(switch.end_lsn)

    def await_replay(self) -> None:
        """The position of the other site's shutdown checkpoint is on stdin."""
        end = int(sys.stdin.read())
        wait_until(lambda: self.status().replayed_lsn > end, 60, Stop("site-behind " + self.settings.member))

    def last_message(self) -> float:
        """When the WAL receiver got one. 0 unless it streams."""
        with closing(connect(self.settings)) as connection, connection.cursor() as cursor:
            cursor.execute(
                "SELECT extract(epoch FROM last_msg_receipt_time) FROM pg_stat_wal_receiver WHERE status = 'streaming'"
            )
            return float((cursor.fetchone() or [0])[0] or 0)

    def hears_from_writer(self, peer: Peer) -> bool:
        """If no new connection gets through, an open stream decides: a message arrives, or it stays silent."""
        peer = self.with_servers(peer)
        if peer.writer() or peer.servers or peer.leader:
            return bool(peer.writer())
        first = self.last_message()
        deadline = time.monotonic() + min(SILENCE_SECONDS, first + SILENCE_SECONDS - time.time())
        while first and time.monotonic() < deadline:
            latest = self.last_message()
            if latest != first:
                return bool(latest)
            time.sleep(0.5)
        return False

    def promote(self, mode: str = "") -> None:
        """The mode is "alone" after a disaster."""

        def change(config: Config) -> None:
            if is_standby(config):
                make_primary(config, peer, self.peer_settings, mode == "alone", time.time())

        peer = self.ask_peer(3)
        if is_standby(self.config()):
            if peer.leader_in("primary") or mode == "alone" and self.hears_from_writer(peer):
                raise Stop("site-both-primary " + self.peer_settings.cluster)
            if not self.status().leads_as("standby_leader"):
                raise Stop("site-leader-changed " + self.settings.member)
        self.confirm()
        self.edit(change)
        self.wake_patroni()
        wait_until(lambda: self.status().leads_as("primary"), 3600)
        if mode == "alone":
            self.reset_passwords()

    def reset_passwords(self) -> None:
        """The replicas know only these passwords, which a rotation at the other site may have replaced."""
        logins = self.settings.patroni_file()["postgresql"]["authentication"]
        statements = [
            "ALTER ROLE %s PASSWORD '%s'" % (logins[name]["username"], scram_verifier(str(logins[name]["password"])))
            for name in ("replication", "rewind")
        ]
        self.execute("SET synchronous_commit = local", "SET log_min_error_statement = panic", *statements)

    def check_withdrawal(self) -> None:
        """A site that has been fenced stays fenced, so a withdrawal would then leave no primary. One that responds is
        about to be fenced, unless an interrupted withdrawal has already stopped this site.
        """
        state = state_of(self.config())
        if state.detached == "withdrawn":
            return
        peer = self.ask_peer(8)
        if not state.withdrawable or is_standby(peer.config) or peer.members and self.cluster().leader:
            raise Stop("site-not-withdrawable " + self.settings.cluster)

    def withdraw(self) -> None:
        """After every member has stopped."""
        self.edit(withdraw)

    def checkpoint(self) -> None:
        self.execute("CHECKPOINT")

    def resume(self) -> None:
        self.edit(lambda config: config.pop("pause", None))
        self.wake_all()

    def follow(self) -> None:
        """A logical slot would retain WAL here for ever, because its consumer has moved."""
        wait_until(
            lambda: self.status().replication_state == STREAMING,
            180,
            Stop("site-not-following " + self.settings.member),
        )
        self.execute(
            "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots "
            "WHERE slot_type = 'logical' AND NOT active"
        )

    def end_switch(self) -> None:
        self.edit(lambda config: set_state(config, switch=None))
        self.wake_all()

    def stop_standby(self) -> None:
        if is_standby(self.config()):
            raise Stop("site-is-standby " + self.settings.cluster)
        self.edit(lambda config: exclude_peer(config, self.peer_settings))
        self.wake_all()
        try:
            wait_until(lambda: not followed_hosts(self.ask_peer(3).config), 20)
        except Stop:
            log("%s has not confirmed that it is stopped, but it can no longer connect" % self.peer_settings.cluster)

    def admit_peer(self) -> None:
        """The next deployment adds its rules."""
        self.edit(lambda config: set_state(config, alone=None))
        self.wake_all()

    def forget(self) -> None:
        for directory in (keys_directory(self.settings.cluster), "/howdah/" + self.settings.cluster):
            self.etcd.delete_below(directory)


def main() -> int:
    path, command, *arguments = sys.argv[1:]
    try:
        getattr(Control(read_settings(path)), command.replace("-", "_"))(*arguments)
    except Stop as stop:
        print("howdah-error %s" % stop, file=sys.stderr)
        return 1
    except (OSError, subprocess.SubprocessError) as error:
        print("howdah-error site-failed %s" % error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
