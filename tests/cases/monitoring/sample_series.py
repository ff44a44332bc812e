"""The series of a healthy cluster, and the changes from which rule_tests.py builds its cases."""

import sys
from typing import Callable, Dict, List, NamedTuple, Optional, Union

MEMBERS = ("pg1", "pg2", "pg3")
MINUTE, HOUR, DAY = 60, 3600, 86400
GIB = 1 << 30
FAULT = 2 * MINUTE  # when the faults of the short cases begin

# A constant, or a function of the time in seconds. None: the series is absent.
Value = Union[float, None, Callable[[int], Optional[float]]]
Series = Dict[str, Value]


class Case(NamedTuple):
    name: str
    changes: Series
    firing: Dict[int, List[str]]  # time: "ALERT SEVERITY [LABEL=VALUE...]", without the heartbeat
    step: int = 10  # of the samples and the evaluation


def at(value: Value, time: int) -> Optional[float]:
    return value(time) if callable(value) else value


def series(service: str, host: str, metric: str, /, **labels: str) -> str:
    labels = dict(labels, job="demo-" + service, cluster="demo", host=host)
    return "%s{%s}" % (metric, ",".join('%s="%s"' % label for label in sorted(labels.items()) if label[1]))


def patroni(host: str, metric: str) -> str:
    return series("patroni", host, "patroni_" + metric)


def fact(host: str, metric: str, **labels: str) -> str:
    return series("node", host, "howdah_" + metric, **labels)


def sql(host: str, metric: str, **labels: str) -> str:
    return fact(host, "postgres_" + metric, **labels)


def disk(metric: str) -> str:
    return series("node", "pg2", "node_filesystem_" + metric, mountpoint="/var/lib", fstype="xfs")


def restore_test(host: str, result: str, reason: str = "") -> str:
    return fact(host, "restore_test_timestamp_seconds", repo="1", result=result, reason=reason)


def now(time: int) -> float:
    return time


def healthy_member(host: str) -> Series:
    leads = host == "pg1"
    found: Series = {series(service, host, "up"): 1 for service in ("patroni", "etcd")}
    found.update({patroni(host, metric): value for metric, value in dict(
        primary=leads, standby_leader=0, replica=not leads, postgres_running=1, postgres_timeline=1, postmaster_start_time=-HOUR, is_paused=0, pending_restart=0,
        xlog_paused=0, failsafe_mode_is_active=0).items()})
    found.update({sql(host, metric): value for metric, value in dict(
        up=1, in_recovery=not leads, synchronous_standbys=leads, archive_waiting_files=0, archive_waiting_seconds=0, archive_failing=0,
        archive_idle_seconds=HOUR, checksum_failures=0, connections=10, connection_limit=100, idle_transaction_seconds=0, lock_wait_seconds=0).items()})
    found.update({sql(host, "standby_streaming", standby=other): leads and other != host for other in MEMBERS})
    found.update({restore_test(host, result): 0 for result in ("passed", "failed", "skipped")})
    for part in ("sql", "settings", "restore_test", "repo1", "certificates"):
        found.update({fact(host, "collector_timestamp_seconds", part=part): now, fact(host, "collector_success", part=part): 1})
    found.update({
        patroni(host, "dcs_last_seen"): now, series("etcd", host, "etcd_server_has_leader"): 1,
        series("etcd", host, "etcd_mvcc_db_total_size_in_bytes"): 1 << 20,
        sql(host, "standby_lag_bytes", standby="pg2"): 0, sql(host, "xid_age", database="app"): 2e8, sql(host, "multixact_age", database="app"): 0,
        fact(host, "backup_repository_readable", repo="1"): 1, fact(host, "backup_running", repo="1"): 0,
        fact(host, "backup_timestamp_seconds", repo="1", type="full"): 1, fact(host, "backup_timestamp_seconds", repo="1", type="any"): 1,
        fact(host, "restore_test_scheduled_timestamp_seconds"): 1, fact(host, "certificate_expiry_timestamp_seconds"): 365 * DAY})
    return found


def healthy_cluster() -> Series:
    found: Series = {
        series("haproxy", "lb1", "up"): 1, active_servers("primary"): 1, active_servers("replicas"): 2,
        disk("size_bytes"): 100 * GIB, disk("avail_bytes"): 60 * GIB, disk("files"): 1000, disk("files_free"): 900, disk("readonly"): 0,
        disk("device_error"): 0}
    for host in MEMBERS + ("lb1",):
        found.update({series("node", host, "up"): 1, series("node", host, "node_time_seconds"): now})
    for host in MEMBERS:
        found.update(healthy_member(host))
    found.update({pooler(metric): value for metric, value in dict(
        up=1, active_clients=100, waiting_clients=0, wait_seconds=0, max_clients=2000, paused=0).items()})
    found.update({fact("lb1", "collector_timestamp_seconds", part="pooler"): now, fact("lb1", "collector_timestamp_seconds", part="balancer"): now,
                  **keepalived("lb1", 1)})
    return found


def pooler(metric: str) -> str:
    return fact("lb1", "pooler_" + metric, port="6432")


def keepalived(host: str, held: int) -> Series:
    return {fact(host, "virtual_ip_held"): held, fact(host, "keepalived_up"): 1, fact(host, "collector_timestamp_seconds", part="virtual_ip"): now}


def active_servers(proxy: str) -> str:
    return series("haproxy", "lb1", "haproxy_backend_active_servers", proxy=proxy)


HEALTHY = healthy_cluster()


def during(start: int, end: int, changes: Series, before: Optional[Series] = None) -> Series:
    """Outside that time, the series are as in `before`, or else healthy."""
    usual = {**HEALTHY, **(before or {})}

    def changed(name: str) -> Value:
        return lambda time: at(changes[name] if start <= time < end else usual.get(name), time)
    return {**(before or {}), **{name: changed(name) for name in changes}}


def since(start: int, changes: Series, before: Optional[Series] = None) -> Series:
    return during(start, sys.maxsize, changes, before)


def down(host: str, service: str = "") -> Series:
    return {name: 0 if name.startswith("up{") else None for name in HEALTHY if 'host="%s"' % host in name and 'job="demo-' + service in name}


def on_all(name: Callable[[str], str], value: Value) -> Series:
    return {name(host): value for host in MEMBERS}


def pg2_leads(start: int, demoted: int) -> Series:
    """The collectors see the change late, and not at the same time."""
    changes = since(demoted, {patroni("pg1", "primary"): 0, patroni("pg1", "replica"): 1})
    changes.update(since(start, {patroni("pg2", "primary"): 1, patroni("pg2", "replica"): 0, **on_all(lambda h: patroni(h, "postgres_timeline"), 2)}))
    changes.update(since(demoted + 50, {sql("pg1", "in_recovery"): 1}))
    changes.update(since(start, {sql("pg2", "in_recovery"): 0}))
    changes.update(since(start + 40, {sql("pg2", "synchronous_standbys"): 1, **{sql("pg2", "standby_streaming", standby=h): 1 for h in ("pg1", "pg3")}}))
    return changes


def rolling_restart() -> Series:
    changes: Series = {}
    for number, host in enumerate(reversed(MEMBERS)):
        start = FAULT + 40 * number
        changes.update(during(start, start + 20, {patroni(host, "postgres_running"): 0}))
        changes.update(during(start + 10, start + 60, {sql(host, "up"): 0}))
        changes.update(since(start + 20, {patroni(host, "postmaster_start_time"): start + 15}))
    return changes


def silent(first: int, last: int) -> Dict[int, List[str]]:
    return {time: [] for time in range(first, last + 1, 10)}


def fault(name: str, changes: Series, wait: int, *alerts: str) -> Case:
    """The alerts fire `wait` seconds after the fault begins and no sooner, and resolve with the repair."""
    step = 10 if wait <= 2 * MINUTE else MINUTE if wait < DAY else 4 * MINUTE
    start = max(FAULT, step)
    repair = start + wait + step
    return Case(name, during(start, repair, changes), {start + wait - step: [], start + wait: list(alerts), repair + step: []}, step)
