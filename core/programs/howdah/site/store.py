"""Reads and changes the role of this site, and queries the other one."""

import copy
import json
import os
import threading
import time
from contextlib import closing, suppress
from typing import Any, Callable, Dict, NamedTuple

from howdah.member.processes import log, replace_file
from howdah.member.settings import Settings
from howdah.patroni import Api, Cluster, Config, Status, api_login, keys_directory, read_cluster
from howdah.rest import Tls
from howdah.site.state import (
    Peer,
    adapt_to_role,
    detach,
    generation_of,
    is_promoted_by_hand,
    is_standby,
    is_superseded,
    settle_promotion_by_hand,
)

EDIT_ATTEMPTS = 20


class PeerAnswer(NamedTuple):
    status: Status
    config: Config


class Site:
    def __init__(self, settings: Settings) -> None:
        if not settings.peer:
            raise OSError("cluster %s has no other site" % settings.cluster)
        self.settings, self.peer_settings, self.etcd = settings, settings.peer, settings.etcd()
        self.config_key = keys_directory(settings.cluster) + "/config"
        self.directory = "/howdah/%s/site" % settings.cluster
        # It shows that this host has been up since the site last had a primary. A reboot removes it.
        self.token = settings.state_directory + "/site-confirmed"

    def cluster(self) -> Cluster:
        return read_cluster(self.etcd, self.settings.cluster)

    def config(self) -> Config:
        return dict(json.loads(self.etcd.get(self.config_key) or "{}"))

    def edit(self, change: Callable[[Config], Any]) -> Config:
        """Atomic, because a change that was computed for a standby must not land on a site that has been promoted
        since.
        """
        for _ in range(EDIT_ATTEMPTS):
            before = self.etcd.get(self.config_key)
            if not before:
                raise ConnectionError("etcd has no configuration of cluster " + self.settings.cluster)
            config = dict(json.loads(before))
            change(config)
            if is_standby(config) != is_standby(json.loads(before)):
                adapt_to_role(config)
            if config == json.loads(before) or self.etcd.replace(self.config_key, before, json.dumps(config)):
                return config
        raise ConnectionError("the configuration in etcd keeps changing")

    def edit_if_needed(self, known: Config, change: Callable[[Config], Any]) -> None:
        trial = copy.deepcopy(known)
        change(trial)
        if trial != known:
            self.edit(change)
            self.wake_patroni()

    def wake_patroni(self, url: str = "") -> None:
        self.settings.patroni(url, api_login(self.settings.patroni_file())).wake()

    def write(self, path: str, text: str) -> None:
        if os.path.isdir(self.settings.state_directory):  # unless the member check has not run since the boot
            replace_file(path, text)

    def confirm(self) -> None:
        self.write(self.token, "")

    def is_confirmed(self) -> bool:
        return os.path.exists(self.token)

    def on_all_peers(self, ask: Callable[[str], None], seconds: float) -> None:
        threads = [threading.Thread(target=ask, args=(name,), daemon=True) for name in self.peer_settings.members]
        deadline = time.monotonic() + seconds
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(max(0, deadline - time.monotonic()))

    def replication_connection(self, host: str, seconds: int) -> Any:
        from patroni import psycopg  # type: ignore

        login = self.settings.patroni_file()["postgresql"]["authentication"]["replication"]
        login["user"] = login.pop("username")
        return psycopg.connect(host=host, port=self.settings.port, replication=1, connect_timeout=seconds, **login)

    def with_servers(self, peer: Peer) -> Peer:
        """Asks PostgreSQL itself if Patroni shows no leader: a firewall can block one port and not the other."""
        servers: Dict[str, bool] = {}

        def ask(name: str) -> None:
            with suppress(Exception):  # whatever the reason, that server is no evidence
                with closing(self.replication_connection(self.peer_settings.members[name].address, 2)) as connection:
                    cursor = connection.cursor()
                    cursor.execute("SHOW in_hot_standby")
                    servers[name] = cursor.fetchone()[0] == "off"

        if not peer.leader:
            self.on_all_peers(ask, 3)
        return peer._replace(servers=dict(servers))

    def ask_peer(self, seconds: float) -> Peer:
        answers: Dict[str, PeerAnswer] = {}

        def ask(name: str) -> None:
            api = Api(self.peer_settings.members[name].url, Tls(self.peer_settings.authority))
            status = api.status()
            if status.scope == self.peer_settings.cluster:
                answers[name] = PeerAnswer(status, api.config())

        self.on_all_peers(ask, seconds)
        found = dict(answers)
        # A member that is cut off from its etcd reports an old configuration.
        newest = max(
            found.values(),
            key=lambda answer: (generation_of(answer.config), answer.status.is_leader(), answer.status.dcs_last_seen),
            default=PeerAnswer(Status(), {}),
        )
        leader = next((name for name in sorted(found) if found[name].status.is_leader()), "")
        return Peer({name: answer.status for name, answer in found.items()}, leader, newest.config)

    def settle_promotion_by_hand(self, config: Config, peer: Peer, has_written: bool) -> Config:
        if not is_promoted_by_hand(config):
            return config
        config = self.edit(
            lambda now: settle_promotion_by_hand(now, peer, self.peer_settings, has_written, time.time())
        )
        if is_standby(config):
            log(
                "undid a promotion by hand, because %s is the primary site; use howdahctl site"
                % self.peer_settings.cluster
            )
            self.wake_patroni()
        else:
            log(
                "accepted a promotion by hand, because %s does not respond as the primary site"
                % self.peer_settings.cluster
            )
            self.confirm()
        return config

    def fence_if_superseded(self, config: Config, peer: Peer) -> bool:
        def fence(current: Config) -> None:
            if is_superseded(current, peer):
                detach(current, "fenced")
                log("fenced this site, because %s has been promoted" % self.peer_settings.cluster)

        if not is_superseded(config, peer):
            return False
        if self.is_confirmed():  # first, because etcd may have no quorum
            os.unlink(self.token)
        self.edit(fence)
        self.wake_patroni()
        return True
