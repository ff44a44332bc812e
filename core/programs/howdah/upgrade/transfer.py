"""Upgrades the replicas. rsync sends the new catalogs, and each replica links its own user files.

Modes:  send     on the leader, to every replica in the order
        receive  on a replica, as an rsync daemon with one module for each part of the copy
"""

import concurrent.futures
import contextlib
import json
import os
import socket
import threading
import time
from typing import Dict, List

from howdah.order import Order
from howdah.process import Stop, write_synced
from howdah.server.layout import refuse_shared_parts
from howdah.server.member import MEMBER
from howdah.upgrade.common import old_control_data, run_in_scratch
from howdah.upgrade.copy import copy_configuration, sync_copy
from howdah.upgrade.links import NewFiles, link_relations, new_parts
from howdah.upgrade.order import UPGRADE
from howdah.upgrade.rsync import PATIENCE, prepare_client, prepare_daemon, send_files, serve_files
from howdah.upgrade.tunnel import secured


class TransferOrder(Order):
    tls: List[str]  # the files of the CA, the certificate and the key; empty without TLS
    replicas: Dict[str, str] = {}  # their addresses, by name
    address: str = ""  # the replica's own
    is_local: bool = False  # that address is on one of its interfaces


TRANSFER = TransferOrder()
ORDERS = [UPGRADE, TRANSFER]


def module_of(part: str) -> str:
    return os.path.basename(part.rstrip("/")) or "data"


def stop_position() -> str:
    control = old_control_data(MEMBER.data)
    return control["Latest checkpoint location"] if control["Database cluster state"].startswith("shut down") else "unknown"


def connect_to_replica(address: str) -> socket.socket:
    deadline = time.monotonic() + PATIENCE
    while True:
        try:
            return secured(socket.create_connection((address, MEMBER.port), 10), TRANSFER.tls, is_server=False)
        except ConnectionRefusedError:  # it starts to listen at about the same time
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def send_to_replica(name: str, address: str, files: NewFiles, scratch: str) -> None:
    try:
        send_files(connect_to_replica(address), "status", scratch, ["position", "relations"], scratch)
        sent = sum(send_files(connect_to_replica(address), module_of(part), MEMBER.copy + "/" + part, names, scratch) for part, names in files.names.items())
        send_files(connect_to_replica(address), "status", scratch, ["complete"], scratch)
    except OSError as error:
        raise Stop("upgrade-transfer", "%s %s" % (name, error))
    print("sent %d MiB to %s" % (sent >> 20, name))


def send(scratch: str) -> None:
    prepare_client(scratch)
    for name in ("position", "complete"):
        write_synced(scratch + "/" + name, stop_position().encode())
    last_contact = time.monotonic()

    def keep_replicas_waiting() -> None:
        """A replica stops waiting for a silent leader, so a scan that hangs fails the transfer."""
        nonlocal last_contact
        if time.monotonic() - last_contact > PATIENCE / 6:
            for address in TRANSFER.replicas.values():
                with contextlib.suppress(OSError):
                    connect_to_replica(address).close()
            last_contact = time.monotonic()

    files = NewFiles(keep_replicas_waiting)
    write_synced(scratch + "/relations", json.dumps(files.relations).encode())
    with concurrent.futures.ThreadPoolExecutor(len(TRANSFER.replicas)) as pool:
        for transfer in [pool.submit(send_to_replica, name, address, files, scratch) for name, address in TRANSFER.replicas.items()]:
            transfer.result()


def serve_rsync(connection: socket.socket, scratch: str) -> None:
    """Clients of PostgreSQL may connect too. They fail the handshake."""
    connection.settimeout(10)
    with contextlib.suppress(OSError):
        serve_files(secured(connection, TRANSFER.tls, is_server=True), scratch)


def require_same_position(path: str, own: str) -> None:
    """The replica's user files fit the leader's catalogs only if both members have stopped at the same checkpoint."""
    with contextlib.suppress(FileNotFoundError), open(path) as file:
        leaders = file.read()
        if leaders != own or own == "unknown":
            raise Stop("upgrade-position", "%s %s" % (own, leaders))


def receive(scratch: str) -> None:
    refuse_shared_parts()
    os.mkdir(scratch + "/status")
    prepare_daemon(scratch, dict({module_of(part): MEMBER.copy + "/" + part for part in new_parts()}, status=scratch + "/status"))
    position, transfers = stop_position(), []
    is_ipv6 = ":" in TRANSFER.address
    with socket.socket(socket.AF_INET6 if is_ipv6 else socket.AF_INET) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind((TRANSFER.address if TRANSFER.is_local else "", MEMBER.port))  # not local behind a NAT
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
                raise Stop("upgrade-no-sender", str(MEMBER.port))
    require_same_position(scratch + "/status/complete", position)
    for transfer in transfers:
        transfer.join(2)  # the leader waits for the daemon's last answer
    with open(scratch + "/status/relations") as file:
        link_relations(json.load(file))
    copy_configuration(MEMBER.copy)
    write_synced(MEMBER.copy + "/standby.signal", b"")
    sync_copy()


def main() -> None:
    os.umask(0o077)
    run_in_scratch(send if UPGRADE.mode == "send" else receive)
