"""The tests of the member check. Each runs in its own thread, so one that hangs neither delays another nor is started
twice.
"""

import errno
import os
import signal
import socket
import struct
import tempfile
import time
from typing import Any, Dict, List, NamedTuple, Optional

from howdah.member.processes import Process, read
from howdah.member.settings import Settings

SOCKET_DIRECTORY = "/var/run/postgresql"
SSL_REQUEST = struct.pack("!II", 8, 80877103)  # its length and its code
SESSION_OPTIONS = (
    "-c search_path=pg_catalog -c statement_timeout=0 -c idle_session_timeout=0 -c jit=off -c log_statement=none "
    "-c role=none -c lock_timeout=0 -c log_min_duration_statement=-1 -c default_transaction_read_only=off "
    r"-c default_transaction_isolation=read\ committed"
)
ACTIVITY_SQL = """
SELECT json_build_object('standby', pg_is_in_recovery(),
    'flushed', CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() END,
    'replayed', pg_last_wal_replay_lsn() - '0/0'::pg_lsn,
    'wal_wait', min(wait_event) FILTER (WHERE wait_event_type IN ('IO', 'LWLock')
        AND lower(wait_event) IN ('walwrite', 'walsync', 'walinsert', 'walbufmapping', 'walinitwrite', 'walinitsync')),
    'sync_wait', min(query_start) FILTER (WHERE wait_event = 'SyncRep' AND wait_event_type = 'IPC'),
    'confirmed', (SELECT max(flush_lsn) FROM pg_stat_get_wal_senders() WHERE sync_state IN ('sync', 'quorum')),
    'synchronous', current_setting('synchronous_standby_names'),
    'streams', (pg_stat_get_wal_receiver()).status = 'streaming',
    'startup_wait', min(wait_event) FILTER (WHERE backend_type = 'startup'),
    'checkpointer', min(pid) FILTER (WHERE backend_type = 'checkpointer'),
    'physical', json_agg(pid) FILTER (WHERE backend_type = 'walsender' AND datid IS NULL),
    'logical', (SELECT json_object_agg(active_pid, slot_name) FROM pg_get_replication_slots()
        WHERE active AND slot_type = 'logical'))
FROM pg_stat_get_activity(NULL)"""


class Activity(NamedTuple):
    """The row of ACTIVITY_SQL. NULL is the default value."""

    standby: bool = False
    flushed: str = ""
    replayed: int = 0
    wal_wait: str = ""
    sync_wait: str = ""  # when the oldest statement that waits for a standby began
    confirmed: str = ""  # by the synchronous standbys
    synchronous: str = ""
    streams: bool = False
    startup_wait: str = ""
    checkpointer: int = 0
    physical: List[int] = []  # walsenders
    logical: Dict[str, str] = {}  # the slot of each walsender, by PID


class Fault(NamedTuple):
    kind: str  # disk, server, wal, standby or promotion
    detail: str
    since: float  # monotonic


def socket_path(settings: Settings) -> str:
    return "%s/.s.PGSQL.%d" % (SOCKET_DIRECTORY, settings.port)


def postmaster_pid(settings: Settings) -> int:
    """Also of a server that has crashed. 0 after a clean shutdown, or if another server has the port."""
    lines = read(socket_path(settings) + ".lock").split("\n")
    return int(lines[0]) if lines[1:2] == [os.path.normpath(settings.data)] else 0


def is_unconfirmed(settings: Settings) -> bool:
    """Patroni's pre_promote script is waiting for the other site."""
    return Process(int(read(settings.state_directory + "/site-waiting") or 0)).is_alive()


def connect(settings: Settings) -> Any:
    from patroni import psycopg  # type: ignore

    connection = psycopg.connect(
        host=SOCKET_DIRECTORY,
        port=settings.port,
        user="postgres",
        dbname="postgres",
        application_name="howdah-check",
        options=SESSION_OPTIONS,
    )
    connection.autocommit = True
    return connection


class DiskProbe:
    """Writes and syncs one block on each file system of the data directory. The file has no name."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.fault: Optional[Fault] = None  # also while a write is in progress
        self.failure: Optional[Fault] = None

    def run(self) -> None:
        data, devices = self.settings.data, set()
        paths = [data, data + "/pg_wal"] if postmaster_pid(self.settings) else []
        for path in paths:
            self.fault = self.failure or Fault("disk", path, time.monotonic())
            try:
                if path == data:
                    paths += [data + "/pg_tblspc/" + name for name in os.listdir(data + "/pg_tblspc")]
                device = os.stat(path).st_dev
                if device not in devices:
                    devices.add(device)
                    with tempfile.TemporaryFile(dir=path + "/.", prefix="pgsql_tmp", buffering=0) as file:
                        file.write(bytes(4096))
                        os.fdatasync(file.fileno())
            except OSError as error:
                # A full disk has its own alert, and the next leader's would fill up too.
                if error.errno in (errno.EIO, errno.EROFS, errno.ESTALE, errno.EUCLEAN):
                    self.fault = self.failure = Fault("disk", "%s (%s)" % (path, error.strerror), self.fault.since)
                    return
        self.fault = self.failure = None


class ServerProbe:
    """Sends an SSLRequest. A new server process answers it without a connection slot, a lock or a line in the log."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.fault: Optional[Fault] = None

    def run(self) -> None:
        if not postmaster_pid(self.settings):
            return
        self.fault = Fault("server", "", time.monotonic())
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(socket_path(self.settings))
                connection.sendall(SSL_REQUEST)
                connection.recv(1)
        except OSError:
            pass  # Patroni notices a server that is down
        self.fault = None


def stalls(before: Optional[Activity], now: Activity) -> Dict[str, str]:
    """The detail of each kind of wait that has made no progress between two samples."""
    found = {}
    if now.standby or not before:
        return {}
    if before.wal_wait and now.wal_wait and before.flushed == now.flushed:
        found["wal"] = now.wal_wait
    if before.sync_wait and now.sync_wait and (before.sync_wait == now.sync_wait or before.confirmed == now.confirmed):
        found["standby"] = now.synchronous
    return found


class ActivityProbe:
    """Reads wait events and WAL positions from shared memory. It keeps its connection, so it works when all slots are
    taken.
    """

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.connection: Any = None
        self.sample: Optional[Activity] = None  # the last one, also after the connection has ended
        self.faults: List[Fault] = []
        self.sampled = self.flushed = time.monotonic()

    def query(self) -> Optional[Activity]:
        from patroni import psycopg

        try:
            if not self.connection:
                self.connection = connect(self.settings)
            with self.connection.cursor() as cursor:
                cursor.execute(ACTIVITY_SQL)
                return Activity(**{name: value for name, value in cursor.fetchone()[0].items() if value is not None})
        except psycopg.Error:
            if self.connection:
                self.connection.close()
            self.connection = None
            return None

    def awaits_promotion(self) -> bool:
        status = self.settings.patroni().status()
        return status.holds_lock and status.role != "standby_leader" and not is_unconfirmed(self.settings)

    def run(self) -> None:
        before = self.current()
        now = self.query() if self.connection or postmaster_pid(self.settings) else None
        if not now:
            self.faults = []
            return
        found = stalls(before, now)
        if now.standby and not now.streams and self.awaits_promotion():
            found["promotion"] = now.startup_wait
        if not now.standby and (not before or before.standby) and now.checkpointer:
            # A checkpointer that started during recovery ignores archive_timeout until it wakes up. This signal only
            # wakes it.
            Process(now.checkpointer).signal(signal.SIGUSR1)
        since = {fault.kind: fault.since for fault in self.faults}
        began = self.sampled if before else time.monotonic()
        self.faults = [Fault(kind, detail, since.get(kind, began)) for kind, detail in found.items()]
        self.sample, self.sampled = now, time.monotonic()
        if before and before.flushed != now.flushed:
            self.flushed = self.sampled

    def current(self) -> Optional[Activity]:
        """None after the connection has ended."""
        return self.sample if self.connection else None

    def is_primary(self) -> bool:
        sample = self.current()
        return bool(sample and not sample.standby)

    def is_in_cluster(self) -> bool:
        sample = self.current()
        return bool(sample and (sample.streams or not sample.standby))
