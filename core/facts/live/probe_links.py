"""TLS-DIRECTORY LINK...: connects to the services of other hosts. A link is "HOST SERVICE PORT ADDRESS".

Prints "HOST SERVICE PORT RESULT" for each link whose address resolves. Only the TCP handshake decides the result. A
request follows it, because Patroni and etcd log a connection that has none. Runs on Python 3.6 and later.
"""

import os
import socket
import ssl
import struct
import sys
import threading
import time
from contextlib import suppress
from typing import Any, List, Optional, Tuple

CONNECT_SECONDS = 2.5
RESPONSE_SECONDS = 1
PEER_RESPONSE_SECONDS = 0.1  # etcd's peer port often leaves the request unanswered
PATHS = {"patroni": b"/liveness", "etcd": b"/version", "etcd-peer": b"/version"}
TOTAL_RETRANS_OFFSET = 100  # in struct tcp_info


def tls_context(directory: str) -> Optional[ssl.SSLContext]:
    if not os.path.exists(directory + "/ca.pem"):
        return None
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.load_verify_locations(directory + "/ca.pem")
    client = directory + ("/etcd" if os.path.exists(directory + "/etcd.pem") else "/postgres")
    context.load_cert_chain(client + ".pem", client + ".key")
    return context


def result_of(link: socket.socket, address: Tuple[Any, ...]) -> str:
    link.settimeout(CONNECT_SECONDS)
    try:
        link.connect(address)
    except ConnectionRefusedError:
        return "refused"
    except OSError:
        return "silent"
    info = link.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, TOTAL_RETRANS_OFFSET + 4)
    return "lossy" if struct.unpack_from("I", info, TOTAL_RETRANS_OFFSET)[0] else "open"


def probe(words: str, context: Optional[ssl.SSLContext], results: List[str]) -> None:
    host, service, port, name = words.split(" ", 3)
    with suppress(OSError):
        family, kind, _, _, address = socket.getaddrinfo(name, int(port), type=socket.SOCK_STREAM)[0]
        with socket.socket(family, kind) as link:
            result = result_of(link, address)
            results.append(" ".join([host, service, port, result]))
            if result in ("open", "lossy") and service in PATHS:
                link.settimeout(RESPONSE_SECONDS)
                with context.wrap_socket(link) if context else link as stream:
                    stream.sendall(b"GET %s HTTP/1.0\r\n\r\n" % PATHS[service])
                    if service == "etcd-peer":
                        stream.settimeout(PEER_RESPONSE_SECONDS)
                    stream.makefile("rb").read(65536)


def main() -> None:
    context = tls_context(sys.argv[1])
    results: List[str] = []
    threads = [threading.Thread(target=probe, args=(words, context, results), daemon=True) for words in sys.argv[2:]]
    deadline = time.monotonic() + CONNECT_SECONDS + RESPONSE_SECONDS
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, deadline - time.monotonic()))
    print("\n".join(sorted(results)))


main()
