"""SOCKET DRIVER SERIAL: attaches the drive "data" to a running QEMU guest."""

import json
import socket
import sys

path, driver, serial = sys.argv[1:]
with socket.socket(socket.AF_UNIX) as connection:
    connection.settimeout(30)
    connection.connect(path)
    replies = (reply for reply in map(json.loads, connection.makefile()) if "return" in reply or "error" in reply)
    for command, arguments in ("qmp_capabilities", {}), ("device_add", {"driver": driver, "drive": "data", "serial": serial}):
        connection.sendall(json.dumps({"execute": command, "arguments": arguments}).encode())
        if error := next(replies).get("error"):
            sys.exit(error["desc"])
