# TOKEN PORT...: listens on the ports for 20 seconds, and sends TOKEN to each client. listen.pl does the same.
#
# Both say a dot four times a second: when the channel is gone and nobody ended them, that fails and ends them. They close what they accept, so no
# peer keeps a connection, and set SO_REUSEADDR, as do the services that want these ports afterwards.
import os, selectors, socket, sys, time
from typing import List
def main(token: str, ports: List[int]) -> None:
    pick = selectors.DefaultSelector()
    for port in ports:
        why = None
        for family, address in ((socket.AF_INET6, "::"), (socket.AF_INET, "0.0.0.0")):
            try:
                door = socket.socket(family, socket.SOCK_STREAM)
                door.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                if family == socket.AF_INET6:
                    door.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
                door.bind((address, port))
                door.listen(64)
                door.setblocking(False)
                pick.register(door, selectors.EVENT_READ, door)
                break
            except OSError as error:
                why = error.strerror
        else:
            print("closed", port, why)
    print("ready", flush=True)
    end = time.monotonic() + 20
    while time.monotonic() < end:
        for key, _ in pick.select(0.25):
            try:
                guest, _ = key.data.accept()
                with guest:
                    guest.sendall(token.encode() + b"\n")
            except OSError:
                pass
        print(".", flush=True)
try:
    main(sys.argv[1], [int(port) for port in sys.argv[2:]])
except BrokenPipeError:
    os._exit(0)
