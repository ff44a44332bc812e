"""The changes that a wait may make. decide.py says when; this module checks what only the host can know."""

import glob
import os
import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from typing import List

from howdah.patroni import Listing
from howdah.process import Stop
from howdah.server.sandbox import as_root, regain_root
from howdah.wait.observe import read_output
from howdah.wait.order import BOOTSTRAP, WaitOrder


def patroni_config(order: WaitOrder) -> str:
    return "/etc/patroni_%s.yml" % order.cluster


def run_as_root(argv: List[str]) -> None:
    if subprocess.call(argv, stdin=subprocess.DEVNULL, preexec_fn=regain_root) != 0:
        sys.exit(1)


def restart(order: WaitOrder, cause: str) -> None:
    print(cause + "; restarting Patroni")
    run_as_root(["systemctl", "restart", order.unit])


def is_in_use(data: str) -> bool:
    prefix = os.path.realpath(data) + "/"
    with as_root():
        for link in glob.glob("/proc/[0-9]*/cwd") + glob.glob("/proc/[0-9]*/fd/*"):
            with suppress(OSError):
                if (os.readlink(link) + "/").startswith(prefix):
                    return True
    return False


def require_space(data: str) -> None:
    kibibytes = int(("0" + read_output(["du", "-sk", data], None)).split()[0])
    if kibibytes and kibibytes << 10 >= shutil.disk_usage(data).free:
        raise Stop("reinit-no-space", "%d MiB %s" % (kibibytes >> 10, data))


def remove_keys(order: WaitOrder) -> None:
    argv = ["timeout", "60", "patronictl", "-c", patroni_config(order), "remove", order.cluster]
    if subprocess.run(argv, input=(order.cluster + "\nYes I am aware\n").encode()).returncode != 0:
        sys.exit("the keys of %s could not be removed from etcd" % order.cluster)


def reinitialize(order: WaitOrder, cause: str, move_script: str) -> None:
    """Patroni stays stopped if a program uses the directory."""
    if order.replaces != BOOTSTRAP:
        require_space(order.data)
    print(cause + ": reinitializing this member")  # fails if Howdah has disconnected, and another run may have begun
    run_as_root(["systemctl", "stop", order.unit])
    if is_in_use(order.data):
        raise Stop("data-in-use", order.data)
    if order.replaces == BOOTSTRAP:
        remove_keys(order)
    suffix = time.strftime(".interrupted-%Y%m%dT%H%M%SZ", time.gmtime())
    run_as_root(["sh", "-c", move_script, "howdah", order.data, suffix])
    run_as_root(["systemctl", "start", order.unit])


def write_on_leader(order: WaitOrder, cluster: Listing) -> None:
    """Assigns a transaction ID, as Patroni's rewind user. A child does it, because the leader may hang."""
    child = os.fork()
    if child:
        os.waitpid(child, 0)
        return
    try:
        signal.alarm(10)
        os.setresuid(os.getuid(), os.getuid(), os.getuid())
        import yaml  # type: ignore
        from patroni.psycopg import connect  # type: ignore

        with open(patroni_config(order), encoding="utf-8") as file:
            account = yaml.safe_load(file)["postgresql"]["authentication"]["rewind"]
        account["user"] = account.pop("username")
        for member in cluster.members:
            if member.role == "leader":
                server = connect(host=member.host, port=member.port, dbname="postgres", connect_timeout=5, **account)
                server.cursor().execute("SELECT txid_current()")
    finally:
        os._exit(0)
