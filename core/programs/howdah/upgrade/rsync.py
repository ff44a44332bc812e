"""Runs rsync and its daemon over a connection that the caller provides."""

import contextlib
import hashlib
import os
import re
import socket
import subprocess
import threading
from typing import Dict, List

from howdah.process import run, write_synced
from howdah.server.member import MEMBER, patroni_settings
from howdah.upgrade.tunnel import relay

PATIENCE = 60  # seconds without a connection or without data


def rsync_secret() -> bytes:
    """All members have the replication password. rsync proves it with a challenge."""
    return hashlib.sha256(b"upgrade " + str(patroni_settings()["authentication"]["replication"]["password"]).encode()).hexdigest().encode()


def write_private(path: str, content: bytes) -> None:
    write_synced(path, content)
    os.chmod(path, 0o600)


def prepare_client(scratch: str) -> None:
    write_private(scratch + "/secret", rsync_secret())


def prepare_daemon(scratch: str, modules: Dict[str, str]) -> None:
    write_private(scratch + "/secrets", b"postgres:" + rsync_secret() + b"\n")
    lines = ["use chroot = no", "reverse lookup = no", "read only = no", "write only = yes", "list = no", "auth users = postgres",
             "timeout = 600", "secrets file = " + scratch + "/secrets", "log file = " + scratch + "/log"]
    for module, path in modules.items():
        lines += ["[%s]" % module, "path = " + os.path.realpath(path)]
    write_synced(scratch + "/rsyncd.conf", os.fsencode("\n".join(lines) + "\n"))


def send_files(remote: socket.socket, module: str, directory: str, names: List[str], scratch: str) -> int:
    """Returns the bytes sent. The contents of a directory are sent only if they are named too."""
    with remote, socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        listener.listen(1)
        listener.settimeout(PATIENCE)

        def forward() -> None:
            with contextlib.suppress(OSError), listener.accept()[0] as local:
                relay(local, remote)

        threading.Thread(target=forward, daemon=True).start()
        result = run(["rsync", "--archive", "--ignore-times", "--whole-file", "--stats", "--timeout=600", "--password-file=" + scratch + "/secret",
                      "--from0", "--files-from=-", directory + "/", "rsync://postgres@127.0.0.1:%d/%s/" % (listener.getsockname()[1], module)],
                     "".join(name + "\0" for name in names))
    if result.returncode != 0:
        raise OSError(" ".join(result.stderr.split()))
    return int(re.sub(r"\D", "", re.findall(r"Total bytes sent: (\S+)", result.stdout)[0]))


def serve_files(remote: socket.socket, scratch: str) -> None:
    ours, theirs = socket.socketpair()
    with remote, ours:
        with theirs:
            # Without --server, rsync 3.5.1 ignores a Unix socket on stdin and listens on its own port.
            daemon = subprocess.Popen(["rsync", "--server", "--daemon", "--config=" + scratch + "/rsyncd.conf", "."],
                                      stdin=theirs.fileno(), stdout=theirs.fileno())
        relay(ours, remote)
    daemon.wait()


def try_transfer(scratch: str) -> None:
    """Sends a file of the data directory to this host, because a security policy can deny rsync both the file and the port."""
    os.mkdir(scratch + "/trial")
    prepare_client(scratch)
    prepare_daemon(scratch, {"trial": scratch + "/trial"})
    client, server = socket.socketpair()
    daemon = threading.Thread(target=serve_files, args=(server, scratch), daemon=True)
    daemon.start()
    send_files(client, "trial", MEMBER.data, ["PG_VERSION"], scratch)
    daemon.join(PATIENCE)
