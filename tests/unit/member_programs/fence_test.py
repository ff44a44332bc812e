"""The rules of the fence that fence_simulation_test.py does not vary. The scenario `outages` tests the fence itself."""

import os
import socket
import time

import pytest

from howdah.member.clearance import Clearance, Record, View
from howdah.member.evidence import Activity, Evidence, stalls
from howdah.member.probes import has_queued_clients
from howdah.member.processes import is_leased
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


@pytest.mark.parametrize(
    "replica",
    [
        {"state": "starting"},
        {"timeline": 1},
        {"xlog": {"received_location": 1}},
        {"tags": {"nofailover": True}},
        {"tags": {"failover_priority": 0}},
        {"watchdog_failed": True},
    ],
)
def test_a_replica_must_be_eligible(replica):
    assert obstacle(replica=replica) == "no-candidate"


@pytest.mark.parametrize(
    "mode, sync, expected",
    [
        (True, {"sync_standby": "pg2"}, ""),
        (True, {"sync_standby": "pg3"}, "no-candidate"),
        (True, {"sync_standby": None}, "no-candidate"),
        ("quorum", {"sync_standby": "pg2,pg3", "quorum": 1}, "no-candidate"),
    ],
)
def test_synchronous_modes(mode, sync, expected):
    assert obstacle(keys={"config": {"synchronous_mode": mode}, "sync": sync}) == expected


def test_no_chain_of_failovers():
    recent, old = NOW - 600, NOW - 4000
    assert obstacle(fences=[old, recent]) == ""
    assert obstacle(fences=[recent], served=30) == "recent-fence"
    assert obstacle(fences=[recent], fenced=True) == "recent-fence"
    assert obstacle(fences=[recent, recent + 300]) == "recent-fence"
