"""The rules of the fence that fence_simulation_test.py does not vary. The scenario `outages` tests the fence itself."""

import os
import signal
import socket
import subprocess
import time
from types import SimpleNamespace

import pytest

from howdah.member import fence
from howdah.member.clearance import Clearance, Record, View, limits_of
from howdah.member.evidence import Activity, Evidence, stalls
from howdah.member.probes import has_queued_clients
from howdah.member.processes import Process, is_leased
from howdah.patroni import parse_cluster, parse_status

NOW = 10000
KEYS = {"leader": "pg1", "status": {"optime": 1 << 30}, "members/pg1": {"timeline": 2}, "members/pg2": {}}
REPLICA = {"state": "running", "role": "replica", "timeline": 2, "xlog": {"received_location": 1 << 30}}


def obstacle(served=999, keys={}, replica={}, **record):
    records, statuses = {"pg2": Record(NOW, True)._replace(**record)}, {"pg2": parse_status(REPLICA | replica, False)}
    return (
        Clearance()
        .with_view(View(parse_cluster(KEYS | keys), records, statuses, False, NOW), "pg1", served, 0, 0)
        .obstacle
    )


def test_waiting_for_a_standby_or_for_replay_is_never_fatal():
    for sample in (Activity(sync_wait="10:00"), Activity(standby=True, awaits_promotion=True)):
        evidence = Evidence(0)
        for now in (0, 5, 9999):
            evidence.add_sample(sample, now)
        assert len(evidence.faults(9999)) == 1 and not evidence.fatal_fault(9999)


def test_waits_with_progress_are_no_stall():
    busy = Activity(wal_wait="WALWrite", flushed="0/1", sync_wait="10:00", confirmed="0/1", synchronous="pg2")
    assert stalls(busy, busy._replace(flushed="0/2", sync_wait="10:01", confirmed="0/2")) == {}
    assert stalls(busy, busy._replace(flushed="0/2", sync_wait="10:01")) == {"standby": "pg2"}
    assert stalls(busy, busy._replace(sync_wait="")) == {"wal": "WALWrite"}


def test_a_client_is_queued_until_its_connection_is_accepted():
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        assert not has_queued_clients(port)
        with socket.create_connection(("127.0.0.1", port)):
            assert has_queued_clients(port)
            server.accept()[0].close()
            assert not has_queued_clients(port)


def test_a_lease_ends_with_its_process_or_its_time(tmp_path):
    lease = tmp_path / "lease"
    lease.write_text(str(os.getpid()))
    assert is_leased(lease)
    os.utime(lease, (0, time.time() - 901))
    assert not is_leased(lease)
    lease.write_text("99999999")
    assert not is_leased(lease)


def test_only_the_leader_of_a_cluster_that_is_not_paused():
    assert obstacle() == ""
    assert obstacle(keys={"leader": "pg2"}) == "not-leader"
    assert obstacle(keys={"config": {"pause": True}}) == "paused"


def test_a_replica_must_be_eligible():
    assert obstacle(replica={"state": "starting"}) == "no-candidate"


@pytest.mark.parametrize(
    "mode, ttl, seconds", [("quorum", 20, 15), (True, 20, 15), ("quorum", 30, 40), (False, 20, 40)]
)
def test_the_fence_is_prompt_only_if_it_loses_nothing_and_the_ttl_is_short(mode, ttl, seconds):
    keys = {"config": {"synchronous_mode": mode, "ttl": ttl}, "sync": {"leader": "pg1", "sync_standby": "pg2"}}
    assert limits_of(parse_cluster(keys)).fence == seconds


@pytest.fixture
def child():
    """Starts processes that stand for Patroni and the postmaster."""
    children = []
    yield lambda: children.append(subprocess.Popen(["sleep", "60"])) or children[-1]
    for each in children:
        each.kill()
        each.wait()


@pytest.mark.parametrize("change", ["", "another leader", "Patroni was resumed", "a new server runs"])
def test_only_an_intact_fence_releases_its_own_lock(monkeypatch, child, change):
    patroni, postmaster = child(), child()
    event = fence.FenceEvent(0, "disk", "", True, [Process(patroni.pid).identity], [Process(postmaster.pid).identity])
    postmaster.kill()
    postmaster.wait()
    if change != "Patroni was resumed":
        patroni.send_signal(signal.SIGSTOP)
        os.waitpid(patroni.pid, os.WUNTRACED)
    pid = child().pid if change == "a new server runs" else postmaster.pid
    monkeypatch.setattr(fence, "postmaster_pid", lambda _: pid)
    keys = {"/service/demo/leader": "pg2" if change == "another leader" else "pg1"}
    etcd = SimpleNamespace(get=keys.get, delete_if=lambda key, text: keys[key] == text and keys.pop(key))
    fence.Fence(SimpleNamespace(cluster="demo", member="pg1", etcd=lambda: etcd), Evidence(0), {}).release_lock(event)
    assert bool(keys) == bool(change)


def test_no_chain_of_failovers():
    recent, old = NOW - 600, NOW - 4000
    assert obstacle(fences=[old, recent]) == ""
    assert obstacle(fences=[recent], served=30) == "recent-fence"
    assert obstacle(fences=[recent], fenced=True) == "recent-fence"
    assert obstacle(fences=[recent, recent + 300]) == "recent-fence"
