"""Upgrades the replicas with rsync, as the manual of pg_upgrade describes: only the catalogs are sent, and all other files become hard links.

Modes:  send     on the leader, to every replica in the order
        receive  on a replica, as an rsync daemon with one module for each directory of the copy
"""

import concurrent.futures
import contextlib
import glob
import hashlib
import os
import re
import socket
import subprocess
import threading
import time
from typing import Dict, List

from restore_common import COPY, ORDER, Stop, run, write_synced
from restore_layout import LIVE, links_of, patroni_settings, refuse_shared_parts
from upgrade_common import old_control_data, run_upgrade_program
from upgrade_copy import copy_configuration, sync_copy
from upgrade_tunnel import relay, secured

PATIENCE = 60  # seconds without a connection or without data
RSYNC = ["rsync", "--archive", "--delete", "--hard-links", "--size-only", "--no-inc-recursive", "--whole-file", "--stats", "--timeout=600"]


def rsync_modules() -> Dict[str, str]:
    return {"data": COPY, "pg_wal": COPY + "/pg_wal", **{os.path.basename(link): part for link, part in links_of(COPY).items()}}


def rsync_secret() -> bytes:
    """All members have the replication password. rsync proves it with a challenge."""
    return hashlib.sha256(b"upgrade " + str(patroni_settings()["authentication"]["replication"]["password"]).encode()).hexdigest().encode()


def stop_position() -> str:
    control = old_control_data(LIVE)
    return control["Latest checkpoint location"] if control["Database cluster state"].startswith("shut down") else "unknown"


def rsync_filters(module: str, directory: str) -> List[str]:
    """A replica has only the init fork of an unlogged relation."""
    rules = ["- /pg_wal", "- /pg_tblspc/*", "- /pg_replslot/*", "+ /old-version/base", "- /old-version/*"] if module == "data" else []
    for pattern in ("/base/*/*_init", "/old-version/base/*/*_init", "/PG_*/*/*_init"):
        for path in glob.glob(glob.escape(directory) + pattern):
            rules += ["- " + path[len(directory):-len("_init")] + ending for ending in ("", ".*", "_fsm*", "_vm*")]
    return rules


def connect_to_replica(address: str) -> socket.socket:
    deadline = time.monotonic() + PATIENCE
    while True:
        try:
            return secured(socket.create_connection((address, ORDER["port"]), 10), is_server=False)
        except ConnectionRefusedError:  # it starts to listen at about the same time
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def run_rsync(address: str, module: str, directory: str, rules: List[str], scratch: str) -> int:
    """Returns the bytes sent."""
    with connect_to_replica(address) as remote, socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        listener.listen(1)
        listener.settimeout(PATIENCE)

        def forward() -> None:
            with contextlib.suppress(OSError), listener.accept()[0] as local:
                relay(local, remote)

        threading.Thread(target=forward, daemon=True).start()
        result = run([*RSYNC, "--password-file=" + scratch + "/secret", "--filter=merge -", directory + "/",
                      "rsync://postgres@127.0.0.1:%d/%s/" % (listener.getsockname()[1], module)], "\n".join(rules) + "\n")
    if result.returncode != 0:
        raise OSError(" ".join(result.stderr.split()))
    return int(re.sub(r"\D", "", re.findall(r"Total bytes sent: (\S+)", result.stdout)[0]))


def send_to_replica(name: str, address: str, scratch: str) -> None:
    try:
        run_rsync(address, "status", scratch + "/first", [], scratch)
        sent = sum(run_rsync(address, module, path, rsync_filters(module, path), scratch) for module, path in rsync_modules().items())
        run_rsync(address, "status", scratch + "/last", [], scratch)
    except OSError as error:
        raise Stop("upgrade-transfer", "%s %s" % (name, error))
    print("sent %d MiB to %s" % (sent >> 20, name))


def send(scratch: str) -> None:
    write_synced(scratch + "/secret", rsync_secret())
    for folder, name in (("first", "position"), ("last", "complete")):
        os.mkdir(scratch + "/" + folder)
        write_synced("%s/%s/%s" % (scratch, folder, name), stop_position().encode())
    with concurrent.futures.ThreadPoolExecutor(len(ORDER["replicas"])) as pool:
        for transfer in [pool.submit(send_to_replica, name, address, scratch) for name, address in ORDER["replicas"].items()]:
            transfer.result()


def serve_rsync(connection: socket.socket, scratch: str) -> None:
    """Clients of PostgreSQL may connect too. They fail the handshake."""
    connection.settimeout(10)
    with contextlib.suppress(OSError), secured(connection, is_server=True) as remote:
        ours, theirs = socket.socketpair()
        with ours:
            with theirs:
                daemon = subprocess.Popen(["rsync", "--daemon", "--config=" + scratch + "/rsyncd.conf"], stdin=theirs.fileno(), stdout=theirs.fileno())
            relay(ours, remote)
        daemon.wait()


def write_daemon_config(scratch: str) -> None:
    write_synced(scratch + "/secrets", b"postgres:" + rsync_secret() + b"\n")
    lines = ["use chroot = no", "reverse lookup = no", "read only = no", "write only = yes", "list = no", "auth users = postgres",
             "timeout = 600", "secrets file = " + scratch + "/secrets", "log file = " + scratch + "/log"]
    for module, path in dict(rsync_modules(), status=scratch + "/status").items():
        lines += ["[%s]" % module, "path = " + os.path.realpath(path)]
    write_synced(scratch + "/rsyncd.conf", os.fsencode("\n".join(lines) + "\n"))


def require_same_position(path: str, own: str) -> None:
    """rsync compares only sizes, which is correct only if both members have stopped at the same checkpoint."""
    with contextlib.suppress(FileNotFoundError), open(path) as file:
        leaders = file.read()
        if leaders != own or own == "unknown":
            raise Stop("upgrade-position", "%s %s" % (own, leaders))


def receive(scratch: str) -> None:
    refuse_shared_parts()
    os.mkdir(scratch + "/status")
    write_daemon_config(scratch)
    position, transfers = stop_position(), []
    is_ipv6 = ":" in ORDER["address"]
    with socket.socket(socket.AF_INET6 if is_ipv6 else socket.AF_INET) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind((ORDER["address"] if ORDER["is_local"] else "", ORDER["port"]))  # not local behind a NAT
        listener.listen(64)
        listener.settimeout(0.05)
        last_active = time.monotonic()
        while not os.path.exists(scratch + "/status/complete"):
            require_same_position(scratch + "/status/position", position)
            with contextlib.suppress(socket.timeout):
                transfers.append(threading.Thread(target=serve_rsync, args=(listener.accept()[0], scratch), daemon=True))
                transfers[-1].start()
            if any(transfer.is_alive() for transfer in transfers):
                last_active = time.monotonic()
            elif time.monotonic() - last_active > PATIENCE:
                raise Stop("upgrade-no-sender", str(ORDER["port"]))
    require_same_position(scratch + "/status/complete", position)
    for transfer in transfers:
        transfer.join(2)  # the leader waits for the daemon's last answer
    copy_configuration(COPY)
    write_synced(COPY + "/standby.signal", b"")
    sync_copy()


os.umask(0o077)
run_upgrade_program(send if ORDER["mode"] == "send" else receive)
