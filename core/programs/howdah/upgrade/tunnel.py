"""Carries rsync's protocol between members. They have no SSH access to each other, so it uses PostgreSQL's port and certificates."""

import select
import socket
import ssl
from typing import Dict, List


def secured(connection: socket.socket, tls: List[str], *, is_server: bool) -> socket.socket:
    """Each side verifies the other's certificate against the cluster's CA, as replication does. Unchanged in a cluster without TLS."""
    if not tls:
        return connection
    authority, certificate, key = tls
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER if is_server else ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_REQUIRED
    context.load_verify_locations(authority)
    context.load_cert_chain(certificate, key)
    return context.wrap_socket(connection, server_side=is_server)


def relay(one: socket.socket, other: socket.socket) -> None:
    """Until either side has closed. One thread does both directions, because a TLS socket must not be shared."""
    waiting: Dict[socket.socket, bytes] = {one: b"", other: b""}  # by destination
    is_open = True
    for side in waiting:
        side.setblocking(False)
    while is_open or any(waiting.values()):
        has_moved = False
        for source, destination in ((one, other), (other, one)):
            try:
                if is_open and not waiting[destination]:
                    waiting[destination] = source.recv(1 << 18)
                    is_open, has_moved = bool(waiting[destination]), True
                if waiting[destination]:
                    waiting[destination] = waiting[destination][destination.send(waiting[destination]):]
                    has_moved = True
            except (BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError):
                continue
            except OSError:  # rsync reports a transfer that is incomplete
                return
        if not has_moved:
            readable = [source for source, destination in ((one, other), (other, one)) if is_open and not waiting[destination]]
            select.select(readable, [side for side in waiting if waiting[side]], [], 0.2)
