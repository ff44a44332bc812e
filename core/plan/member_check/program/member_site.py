"""The role of this site, which is stored in Patroni's dynamic configuration, and the fence that keeps two sites from accepting writes.

A site is a standby while its configuration has standby_cluster. The key howdah_site has the rest:
  generation  rises with every promotion of a site. Of two primary sites, the one with the lower generation fences itself
  detached    "fenced" or "stopped": this standby follows nothing, and keeps its data until it is rebuilt
  alone       this primary site has diverged from the other one, and does not admit it
  switch      a planned switch has begun here: the former leader, and the position of its shutdown checkpoint
"""

import calendar
import json
import os
import re
import signal
import threading
import time
from typing import Any, Callable, Dict, List, NamedTuple, Optional

from member_api import Etcd, Settings, request
from member_fence import is_in_operation
from member_probes import ActivityProbe, is_unconfirmed, postmaster_pid
from member_processes import Process, log, read, replace_file

Config = Dict[str, Any]
STATE = "howdah_site"
DEPLOYED = "howdah_site_deployment"  # written by deployments
DEMOTION_SECONDS = 15  # that Patroni gets to demote the leader of a fenced site
CONDITIONS = ("two-writers", "unconfirmed", "detached", "switching", "disconnected", "outdated")


def state_of(config: Config) -> Dict[str, Any]:
    return dict(config.get(STATE) or {})


def generation_of(config: Config) -> int:
    return int(state_of(config).get("generation", 0))


def is_standby(config: Config) -> bool:
    return bool(config.get("standby_cluster"))


def set_state(config: Config, **values: Any) -> None:
    """None removes a key."""
    config[STATE] = {key: value for key, value in dict(state_of(config), **values).items() if value is not None}


def detach(config: Config, why: str) -> None:
    """Without a host, Patroni neither streams nor runs pg_rewind. It demotes a primary only if it is not paused."""
    config["standby_cluster"] = {"restore_command": "/bin/false", "create_replica_methods": ["copy_leader"]}
    config.pop("pause", None)
    set_state(config, detached=why, switch=None, alone=None)


def patroni_file(settings: Settings) -> Dict[str, Any]:
    import yaml  # type: ignore  # a dependency of Patroni, whose interpreter runs this program

    return dict(yaml.safe_load(read("/etc/patroni_%s.yml" % settings.cluster)))


class Peer(NamedTuple):
    """What the other site reports."""

    members: Dict[str, Any]  # Patroni's status of those that answered
    leader: str  # it holds the leader lock and runs
    config: Config

    def leader_in(self, role: str) -> Dict[str, Any]:
        status = self.members.get(self.leader, {})
        return dict(status) if status.get("role") == role else {}


def is_superseded(config: Config, peer: Peer) -> bool:
    """A standby can have a higher generation than a primary site that was rebuilt from its backups."""
    return not is_standby(config) and not is_standby(peer.config) and generation_of(config) < generation_of(peer.config)


def ask_peer(settings: Settings, seconds: float) -> Peer:
    answers: Dict[str, Any] = {}

    def ask(name: str, url: str) -> None:
        status, body = request(settings, url + "/leader", authority=settings.peer["authority"])
        if status and body.get("patroni", {}).get("scope") == settings.peer["cluster"]:
            found, config = request(settings, url + "/config", authority=settings.peer["authority"])
            answers[name] = (status == 200 and body.get("state") == "running", body, config if found == 200 else {})

    threads = [threading.Thread(target=ask, args=(name, member["url"]), daemon=True) for name, member in settings.peer["members"].items()]
    deadline = time.monotonic() + seconds
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, deadline - time.monotonic()))
    found = dict(answers)
    # A member that is cut off from its etcd reports an old configuration.
    newest: Any = max(found.values(), key=lambda answer: (generation_of(answer[2]), answer[0], answer[1].get("dcs_last_seen", 0)), default=(0, 0, {}))
    return Peer({name: answer[1] for name, answer in found.items()}, next((name for name in sorted(found) if found[name][0]), ""), newest[2])


class Site:
    def __init__(self, settings: Settings) -> None:
        self.settings, self.etcd = settings, Etcd(settings)
        self.scope, self.directory = "/service/" + settings.cluster, "/howdah/%s/site" % settings.cluster
        # It shows that this host has been up since the site last had a primary. A reboot removes it.
        self.token = settings.state_directory + "/site-confirmed"

    def config(self) -> Config:
        return dict(json.loads(self.etcd.get(self.scope + "/config") or "{}"))

    def edit(self, change: Callable[[Config], None]) -> Config:
        """Atomic, because a change that was computed for a standby must not land on a site that has been promoted since."""
        for _ in range(20):
            before = self.etcd.get(self.scope + "/config")
            if not before:
                raise ConnectionError("etcd has no configuration of cluster " + self.settings.cluster)
            config = dict(json.loads(before))
            change(config)
            if config == json.loads(before) or self.etcd.replace(self.scope + "/config", before, json.dumps(config)):
                return config
        raise ConnectionError("the configuration in etcd keeps changing")

    def wake_patroni(self, url: str = "") -> None:
        """It would read its configuration only after loop_wait. This patch changes nothing."""
        login = patroni_file(self.settings)["restapi"]["authentication"]
        request(self.settings, (url or self.settings.patroni_url) + "/config", {"howdah_wake": None}, "PATCH", "%(username)s:%(password)s" % login)

    def following(self, first: str = "") -> Config:
        """libpq uses the first host that answers, and a replica waits for minutes for one that has lost its power."""
        members = self.settings.peer["members"]
        return dict(self.settings.peer["standby_cluster"], host=",".join(members[name]["address"] for name in sorted(members, key=lambda name: (name != first, name))))

    def fence_if_superseded(self, config: Config, peer: Peer) -> bool:
        def fence(current: Config) -> None:
            if is_superseded(current, peer):
                detach(current, "fenced")
                log("fenced this site, because %s has been promoted" % self.settings.peer["cluster"])

        if not is_superseded(config, peer):
            return False
        if os.path.exists(self.token):  # first, because etcd may have no quorum
            os.unlink(self.token)
        self.edit(fence)
        self.wake_patroni()
        return True


def seconds_of(timestamp: Optional[str]) -> float:
    """Of Patroni's "2026-05-01 14:02:11.5+02:00"; 0 if there is none."""
    parts = re.match(r"(\d+-\d+-\d+ \d+:\d+:\d+)[.\d]*([+-])(\d\d):(\d\d)", timestamp or "")
    if not parts:
        return 0
    offset = int(parts.group(2) + "1") * (int(parts.group(3)) * 3600 + int(parts.group(4)) * 60)
    return calendar.timegm(time.strptime(parts.group(1), "%Y-%m-%d %H:%M:%S")) - offset


class Lag:
    """The age of the standby's data. The time of its last commit alone would grow while the primary is idle."""

    def __init__(self) -> None:
        self.written: Optional[int] = None  # at the previous poll
        self.polled = self.caught_up = 0.0

    def update(self, writer: Dict[str, Any], follower: Dict[str, Any], now: float) -> Optional[int]:
        written, polled = self.written, self.polled
        self.written, self.polled = writer.get("xlog", {}).get("location"), now
        replayed = follower.get("xlog", {})
        if self.written is None or not replayed.get("replayed_location"):
            return None
        if replayed["replayed_location"] >= min(self.written, written or self.written):
            self.caught_up = polled
            return 0
        current = max(self.caught_up, seconds_of(replayed.get("replayed_timestamp")))
        return max(0, int(now - current)) if current else None


def conditions(config: Config, own: Dict[str, Any], peer: Peer, is_waiting: bool) -> List[str]:
    """`own` is the status of this site's leader. Each condition hides those that it causes."""
    state = state_of(config)
    follower = own if is_standby(config) else peer.leader_in("standby_leader")
    ours, theirs = config.get(DEPLOYED, {}), peer.config.get(DEPLOYED, {})
    holds = (own.get("role") == "primary" and any(status.get("role") == "primary" for status in peer.members.values()),
             is_waiting,
             state.get("detached") or state.get("alone") or state_of(peer.config).get("detached"),
             "switch" in state or "switch" in state_of(peer.config),
             # A WAL receiver notices only after a minute that the primary has lost its power.
             follower.get("replication_state") != "streaming" or (is_standby(config) and not peer.leader_in("primary")))
    found = [name for name, does_hold in zip(CONDITIONS, holds) if does_hold][:1]
    is_outdated = ours and theirs and (ours.get("own"), ours.get("peer")) != (theirs.get("peer"), theirs.get("own"))
    return found + (["outdated"] if is_outdated and "detached" not in found else [])


class SiteWatch:
    """The member check's part. Every member runs it, so that none is needed."""

    def __init__(self, settings: Settings, activity: ActivityProbe) -> None:
        self.site, self.activity, self.lag = Site(settings), activity, Lag()
        self.config: Config = {}  # the last one, also while etcd is down
        self.report: Dict[str, Any] = {}
        self.superseded = 0.0  # monotonic

    def run(self) -> None:
        settings = self.site.settings
        peer = ask_peer(settings, 7)
        try:
            keys = self.site.etcd.below(self.site.scope)
        except ConnectionError:
            keys = {}
        self.config = keys.get("config") or self.config
        if not self.config:
            return
        url = keys.get("members/%s" % keys.get("leader"), {}).get("api_url", "")
        status, own = request(settings, url.replace("/patroni", "/leader")) if url else (0, {})
        own = own if status == 200 and own.get("state") == "running" else {}
        self.describe(own, peer)
        self.stop_superseded_primary(peer)
        if not self.site.fence_if_superseded(self.config, peer) and keys:
            if own.get("role") == "primary":
                replace_file(self.site.token, "")
            self.maintain(peer)

    def answer_challenge(self) -> None:
        """Vouches for a member that has rebooted, and is about to be promoted."""
        if os.path.exists(self.site.token) and not self.activity.is_in_cluster():
            keys = self.site.etcd.below(self.site.directory)
            if keys.get("challenge") != keys.get("answer"):
                self.site.etcd.put(self.site.directory + "/answer", keys["challenge"])

    def stop_superseded_primary(self, peer: Peer) -> None:
        """For a Patroni that hangs, or continues without etcd in failsafe mode."""
        is_fenced = state_of(self.config).get("detached") or is_superseded(self.config, peer)
        if not (is_fenced and self.activity.connection and self.activity.sample.get("standby") is False):
            self.superseded = 0
        elif not self.superseded:
            self.superseded = time.monotonic()
        elif time.monotonic() - self.superseded > DEMOTION_SECONDS and postmaster_pid(self.site.settings):
            log("stopping PostgreSQL, because this site is fenced and Patroni has not demoted it")
            Process(postmaster_pid(self.site.settings)).signal(signal.SIGINT)

    def maintain(self, peer: Peer) -> None:
        def change(config: Config) -> None:
            state = state_of(config)
            if not is_standby(config):
                if "switch" in state and not config.get("pause"):  # it was given up with "resume"
                    set_state(config, switch=None)
            elif state.get("detached") or not peer.leader_in("primary") or is_standby(peer.config):
                return
            elif state_of(peer.config).get("alone"):
                detach(config, "stopped")
            else:
                wanted = self.site.following(peer.leader)
                # A change during a run could collide with that of a deployment.
                if not is_in_operation() or config["standby_cluster"].get("host", "").split(",")[0] != wanted["host"].split(",")[0]:
                    config["standby_cluster"] = wanted
                if generation_of(config) < generation_of(peer.config):
                    set_state(config, generation=generation_of(peer.config))

        trial = json.loads(json.dumps(self.config))
        change(trial)
        if trial != self.config:
            self.site.edit(change)
            self.site.wake_patroni()

    def describe(self, own: Dict[str, Any], peer: Peer) -> None:
        standby = is_standby(self.config)
        writer, follower = (peer.leader_in("primary"), own) if standby else (own, peer.leader_in("standby_leader"))
        found = conditions(self.config, own, peer, is_unconfirmed(self.site.settings))
        self.report = {
            "conditions": found,
            "lag_seconds": None if "detached" in found else self.lag.update(writer, follower, time.time()),
            "peer_role": "" if not peer.config else "standby" if is_standby(peer.config) else "primary",
            "peer_leader": peer.leader,
            "peer_knows": peer.config.get(DEPLOYED, {}).get("peer", ""),
            "peer_members": {name: status.get("replication_state") or status.get("state") for name, status in peer.members.items()},
        }
        marker = self.site.settings.state_directory + "/primary-site"  # a condition of the restore tests
        if not standby:
            replace_file(marker, "")
        elif os.path.exists(marker):
            os.unlink(marker)

    def metrics(self) -> str:
        if not self.report:
            return ""
        lines = ['condition{condition="%s"} %d' % (name, name in self.report["conditions"]) for name in CONDITIONS]
        lines += ["standby %d" % is_standby(self.config)] + (["lag_seconds %d" % self.report["lag_seconds"]] if self.report["lag_seconds"] is not None else [])
        return "".join("howdah_site_%s\n" % line for line in lines)
