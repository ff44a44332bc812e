"""The role of a site, which is stored in Patroni's dynamic configuration. Everything here is pure.

A site is a standby while its configuration has standby_cluster. The key howdah_site has the rest: see SiteState.
"""

from typing import Any, Dict, List, NamedTuple, Optional

from howdah.member.settings import PeerSettings
from howdah.patroni import STREAMING, Config, Status

STATE = "howdah_site"
DEPLOYED = "howdah_site_deployment"
CONDITIONS = ("two-writers", "unconfirmed", "detached", "switching", "disconnected", "api-blocked", "outdated")


class Switch(NamedTuple):
    leader: str  # the former one
    end_lsn: Optional[int]  # of its shutdown checkpoint, once it has stopped


class SiteState(NamedTuple):
    generation: int  # rises with every promotion; of two primary sites, the one with the lower generation fences itself
    detached: str  # fenced, stopped or withdrawn: this standby follows nothing, and keeps its data until it is rebuilt
    alone: bool  # this primary site has diverged from the other one, and does not admit it
    switch: Optional[Switch]  # a planned switch has begun here
    withdrawable: bool  # it was promoted without the other site, which it has not seen as a standby since
    follows: bool  # it is a standby until Howdah promotes it, even if somebody removes standby_cluster


class Deployment(NamedTuple):
    """Written by deployments: see siteDigests() in core/plan/site."""

    own: str
    peer: str
    libc: str


class Peer(NamedTuple):
    """What the other site reports."""

    members: Dict[str, Status]  # those that have responded
    leader: str  # it holds the leader lock and runs
    config: Config
    servers: Dict[
        str, bool
    ] = {}  # without a leader: the members whose PostgreSQL responds, and whether it is a primary

    def writer(self) -> str:
        """By either kind of evidence."""
        if self.leader_in("primary"):
            return self.leader
        return next((name for name in sorted(self.servers) if self.servers[name]), "")

    def leader_in(self, role: str) -> Optional[Status]:
        status = self.members.get(self.leader)
        return status if status and status.role == role else None


def state_of(config: Config) -> SiteState:
    state = config.get(STATE) or {}
    switch = state.get("switch")
    return SiteState(
        generation=int(state.get("generation", 0)),
        detached=state.get("detached") or "",
        alone=bool(state.get("alone")),
        switch=None if switch is None else Switch(switch.get("leader", ""), switch.get("end_lsn")),
        withdrawable=bool(state.get("withdrawable")),
        follows=bool(state.get("follows")),
    )


def set_state(config: Config, **values: Any) -> None:
    """None removes a key."""
    state = dict(config.get(STATE) or {}, **values)
    config[STATE] = {key: value for key, value in state.items() if value is not None}


def deployment_of(config: Config) -> Deployment:
    return Deployment(*(config.get(DEPLOYED, {}).get(field) or "" for field in Deployment._fields))


def generation_of(config: Config) -> int:
    return state_of(config).generation


def is_standby(config: Config) -> bool:
    return bool(config.get("standby_cluster"))


def followed_hosts(config: Config) -> List[str]:
    return [host for host in (config.get("standby_cluster") or {}).get("host", "").split(",") if host]


def is_promoted_by_hand(config: Config) -> bool:
    return state_of(config).follows and not is_standby(config)


def is_superseded(config: Config, peer: Peer) -> bool:
    """A standby can have a higher generation than a primary site that was rebuilt from its backups."""
    is_peer_promoted = not is_standby(peer.config) and not is_promoted_by_hand(peer.config)
    return not is_standby(config) and is_peer_promoted and generation_of(config) < generation_of(peer.config)


def follow(config: Config, settings: PeerSettings, first: str) -> None:
    """libpq uses the first host that responds, and a replica waits for minutes for one that has lost its power."""
    names = sorted(settings.members, key=lambda name: (name != first, name))
    config["standby_cluster"] = dict(
        settings.standby_cluster, host=",".join(settings.members[name].address for name in names)
    )


def detach(config: Config, why: str) -> None:
    """Without a host, Patroni neither streams nor runs pg_rewind. It demotes a primary only if it is not paused."""
    config["standby_cluster"] = {"restore_command": "/bin/false", "create_replica_methods": ["copy_leader"]}
    config.pop("pause", None)
    set_state(config, detached=why, switch=None, alone=None, withdrawable=None, follows=True)


def exclude_peer(config: Config, settings: PeerSettings) -> None:
    """Its members would otherwise rewind themselves to this site's history, and lose their own."""
    server = config.get("postgresql", {})
    server["pg_hba"] = [rule for rule in server.get("pg_hba", []) if rule not in settings.hba]
    set_state(config, alone=True)


def withhold_slots(config: Config) -> None:
    """Patroni would create them at the present position, and their consumers would skip changes."""
    declared = config.get("slots") or {}
    names = [name for name, slot in declared.items() if slot and slot.get("plugin") and slot.get("database")]
    if names:
        config["withheld_slots"] = dict(
            config.get("withheld_slots") or {}, **{name: declared.pop(name) for name in names}
        )


def make_primary(config: Config, peer: Peer, settings: PeerSettings, is_alone: bool, now: float) -> None:
    """The time orders two promotions if this site has not learned of the first."""
    config.pop("standby_cluster", None)
    config.pop("pause", None)
    withhold_slots(config)
    generation = max(generation_of(config) + 1, generation_of(peer.config) + 1, int(now))
    set_state(config, generation=generation, detached=None, switch=None, follows=None)
    if is_alone:
        exclude_peer(config, settings)
        set_state(config, withdrawable=True)


def adapt_to_role(config: Config) -> None:
    """The failover timing and the lag limit depend on synchronous mode, which a standby site does not have."""
    config.update((config.get(DEPLOYED) or {}).get("as_standby" if is_standby(config) else "as_primary", {}))


def undo_demotion(config: Config) -> None:
    config.pop("standby_cluster", None)
    set_state(config, follows=None)


def settle_promotion_by_hand(config: Config, peer: Peer, settings: PeerSettings, has_written: bool, now: float) -> None:
    """Undoes it while the other site has a reachable primary. Otherwise it becomes a promotion like Howdah's, which
    fences that site.
    """
    if not is_promoted_by_hand(config):
        return
    detached = state_of(config).detached
    if not detached and all(status.role != "primary" for status in peer.members.values()):
        make_primary(config, peer, settings, not is_standby(peer.config), now)
    elif detached or has_written:
        detach(config, detached or "stopped")
    else:
        follow(config, settings, peer.leader)


def withdraw(config: Config) -> None:
    detach(config, "withdrawn")
    set_state(config, generation=None)


def maintain(config: Config, peer: Peer, settings: PeerSettings, is_in_operation: bool) -> None:
    """What the member check keeps up to date."""
    state = state_of(config)
    if is_standby(config):
        set_state(config, follows=True)
    if not is_standby(config):
        if state.switch and not config.get("pause"):  # it was given up with "resume"
            set_state(config, switch=None)
        if state.withdrawable and is_standby(peer.config):
            set_state(config, withdrawable=None)
    elif state.detached or not peer.leader_in("primary") or is_standby(peer.config):
        return
    elif state_of(peer.config).alone:
        detach(config, "stopped")
    else:
        wanted: Config = {}
        follow(wanted, settings, peer.leader)
        # A change during a run could collide with that of a deployment.
        if not is_in_operation or followed_hosts(config)[:1] != followed_hosts(wanted)[:1]:
            config.update(wanted)
        if state.generation < generation_of(peer.config):
            set_state(config, generation=generation_of(peer.config))


def conditions(config: Config, own: Status, peer: Peer, is_waiting: bool) -> List[str]:
    """`own` is the status of this site's leader. Each condition hides those that it causes."""
    state, peer_state = state_of(config), state_of(peer.config)
    if is_standby(config):
        # A WAL receiver notices only after a minute that the primary has lost its power.
        streams = own.replication_state == STREAMING and bool(peer.writer())
    elif peer.leader:
        streams = (peer.leader_in("standby_leader") or Status()).replication_state == STREAMING
    else:
        streams = any(name in peer.servers for name in own.streams_to)
    holds = (
        own.role == "primary" and (peer.writer() or any(status.role == "primary" for status in peer.members.values())),
        is_waiting,
        state.detached or state.alone or peer_state.detached,
        state.switch or peer_state.switch,
        not streams,
        not peer.leader,
    )
    found = [name for name, does_hold in zip(CONDITIONS, holds) if does_hold][:1]
    ours, theirs = deployment_of(config), deployment_of(peer.config)
    is_outdated = any(ours) and any(theirs) and (ours.own, ours.peer) != (theirs.peer, theirs.own)
    return found + (["outdated"] if is_outdated and "detached" not in found else [])
