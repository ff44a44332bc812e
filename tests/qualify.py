#!/usr/bin/env python3
"""Qualifies Howdah on empty hosts of your own, and prints a table for the support matrix.

It deploys the project, changes a parameter, switches over, reboots every host and restores the cluster, while it writes and counts rows.
The table has no names, addresses or secrets. Progress and errors go to stderr, and can have names.

It needs python3-yaml, ssh and howdahctl, and a login that is root or can use sudo without a password. It deploys a copy of the project,
PROJECT.qualify, and leaves that cluster running.

Exit codes: 0 passed, 1 a step has failed, 2 usage error, 4 refused.
"""

import argparse
import json
import os
import pathlib
import shlex
import subprocess
import sys
import threading
import time
from contextlib import suppress
from typing import Any, Callable, Dict, List, Optional, Set, Tuple

import yaml  # type: ignore

TABLE = "howdah_qualification"
PARAMETER, VALUE = "max_files_per_process", "1017"  # harmless, and it requires a restart
FIND_DATA = """
ls -d /etc/patroni*.yml /var/lib/howdah/clusters/* /var/lib/etcd*/*/member /var/lib/etcd*/member 2>/dev/null
for directory in /var/lib/postgresql /var/lib/pgsql "$@"; do [ ! -d "$directory" ] || find "$directory/" -maxdepth 4 -name PG_VERSION; done
grep -hxE 'postgres|postmaster|patroni|etcd' /proc/[0-9]*/comm 2>/dev/null
true
"""
DESCRIBE_HOST = """
. /etc/os-release
echo "$ID ${VERSION_ID:-}, $(uname -m), virtualization: $(systemd-detect-virt), SELinux: $(getenforce 2>/dev/null || echo none)"
for program in psql patroni etcd haproxy pgbackrest; do
    case $program in haproxy) option=-v ;; pgbackrest) option=version ;; *) option=--version ;; esac
    version=$(PATH=$PATH:/usr/sbin "$program" "$option" 2>/dev/null | grep -oE '[0-9]+(\\.[0-9]+)+' | head -n 1)
    [ -z "$version" ] || echo "$program $version"
done
"""


class Failure(Exception):
    def __init__(self, code: str, detail: str) -> None:
        super().__init__(detail)
        self.code = code


def wait_until(seconds: int, what: str, condition: Callable[[], bool]) -> None:
    deadline, cause = time.monotonic() + seconds, ""
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except Failure as failure:
            cause = str(failure)
        time.sleep(2)
    raise Failure("timeout", f"timed out after {seconds} s while waiting until {what}. {cause}")


def execute(argv: List[str], seconds: int, stdin: str = "") -> "subprocess.CompletedProcess[str]":
    try:
        return subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=seconds)
    except subprocess.TimeoutExpired:
        raise Failure("timeout", f"{argv[0]} did not finish within {seconds} s") from None


class Cluster:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.text = pathlib.Path(options.project).read_text()
        self.project: Dict[str, Any] = yaml.load(self.text, yaml.BaseLoader)
        self.file = options.project
        self.hosts: Dict[str, Any] = {host["name"]: host for host in self.project["hosts"]}
        self.members = [name for name, host in self.hosts.items() if "postgres" in host.get("roles", [])]

    def setting(self, section: str, key: str, default: Any = "") -> Any:
        return (self.project.get(section) or {}).get(key) or default

    def ctl(self, command: str, *arguments: str) -> Any:
        argv = [self.options.howdahctl, command, self.file, *arguments, "--no-input", "-o", "json"]
        for option, value in ("--secrets", self.options.secrets), ("--known-hosts", self.options.known_hosts):
            argv += [option, value] if value else []
        result = execute(argv, 3600)
        answer: Any = {}
        with suppress(ValueError):
            answer = json.loads(result.stdout)
        if result.returncode != 0:
            code = (answer.get("error") or {}).get("code") or f"exit code {result.returncode}"
            raise Failure(code, f"howdahctl {command} has failed:\n{result.stderr[-2000:] or result.stdout[:2000]}")
        return answer

    def ssh(self, name: str, script: str, *arguments: str) -> List[str]:
        """The command line that runs the script as root."""
        host = self.hosts[name]
        access = {**(self.project.get("ssh") or {}), **(host.get("ssh") or {})}
        if access.get("key"):
            access["key"] = os.path.join(os.path.dirname(self.file), os.path.expanduser(access["key"]))
        argv = ["ssh", "-oBatchMode=yes", "-oConnectTimeout=10", "-oServerAliveInterval=5", "-oServerAliveCountMax=4"]
        for option, key in ("-l", "user"), ("-p", "port"), ("-i", "key"), ("-J", "jump_host"):
            argv += [option, access[key]] if access.get(key) else []
        argv += [f"-oUserKnownHostsFile={self.options.known_hosts}"] if self.options.known_hosts else []
        command = shlex.join(["sh", "-c", script, "qualify", *arguments])
        return [*argv, "--", host["address"], f'cd /; [ "$(id -u)" = 0 ] || set -- sudo -n; exec "$@" {command}']

    def on(self, name: str, script: str, *arguments: str) -> str:
        result = execute(self.ssh(name, script, *arguments), 120)
        if result.returncode != 0:
            raise Failure("ssh", f"a command on {name} has failed: {result.stderr.strip()}")
        return result.stdout.strip()

    def psql(self) -> str:
        port = int(self.setting("postgres", "port", 5432))
        return f'exec runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -h /var/run/postgresql -p {port} "$@"'

    def sql(self, member: str, statement: str) -> str:
        return self.on(member, self.psql(), "-c", statement)

    def leader(self) -> str:
        return str(self.ctl("status")["leader"])

    def write_copy(self, parameters: Dict[str, str]) -> None:
        """Editing the nodes keeps every other value exactly as it is written."""
        node = root = yaml.compose(self.text)
        for key in "postgres", "parameters":
            found = [value for name, value in node.value if name.value == key and value.id == "mapping"]
            if not found:
                found = [yaml.compose("{}")]
                node.value = [pair for pair in node.value if pair[0].value != key] + [(yaml.compose(key), found[0])]
            node = found[0]
        node.value = [pair for pair in node.value if pair[0].value not in parameters]
        node.value += yaml.compose(json.dumps(parameters)).value
        self.file = self.options.project + ".qualify"
        pathlib.Path(self.file).write_text(yaml.serialize(root))


class Writer(threading.Thread):
    """Inserts numbered rows on whichever member accepts them, and remembers the acknowledged ones."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(daemon=True)
        self.cluster, self.number, self.is_stopped = cluster, 0, threading.Event()
        self.acknowledged: Set[int] = set()

    def run(self) -> None:
        while not self.is_stopped.wait(1):
            for member in self.cluster.members:
                with suppress(OSError):
                    self.write_on(member)

    def write_on(self, member: str) -> None:
        argv = self.cluster.ssh(member, self.cluster.psql())
        with subprocess.Popen(
            argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, bufsize=1
        ) as session:
            while session.stdin and session.stdout and not self.is_stopped.wait(0.1):
                self.number += 1
                session.stdin.write(f"INSERT INTO {TABLE} VALUES ({self.number}) RETURNING n;\n")
                if session.stdout.readline().strip() != str(self.number):
                    return
                self.acknowledged.add(self.number)


class Qualification:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.writer = cluster, Writer(cluster)
        self.discarded: Set[int] = set()

    def refuse_used_hosts(self) -> None:
        cluster = self.cluster
        keys = ("backup", "start_from_backup"), ("disks", "allow_wipe"), ("peer_site", "cluster")
        used = [".".join(key) for key in keys if cluster.setting(*key) not in ("", "false")]
        used += ["backup.source"] if cluster.setting("backup", "source", {}).get("cluster") else []
        if used or any(host.get("adopt") for host in cluster.hosts.values()):
            raise Failure(
                "refused", f"the project uses existing data ({', '.join(used) or 'adopt'}); use a new project"
            )
        if cluster.setting("backup", "type", "none") == "none":
            raise Failure("refused", "the project has no backup repository, so the restore cannot run; add one")
        directories = [cluster.setting("postgres", "data_parent"), *cluster.setting("disks", "mount_points", [])]
        for name in cluster.hosts:
            if found := cluster.on(name, FIND_DATA, *directories):
                raise Failure("refused", f"{name} has a cluster or data ({found.splitlines()[0]}); use empty hosts")
        plan = cluster.ctl("plan")
        losses = [loss for step in plan["steps"] for change in step["changes"] for loss in change["destroys"]]
        if losses or any(disk["has_data"] for disk in plan["summary"]["disks_to_format"]):
            raise Failure("refused", "the deployment would destroy data; see howdahctl plan, and use empty hosts")

    def deploy(self) -> None:
        self.cluster.write_copy({})
        try:
            self.cluster.ctl("deploy", "--yes")
        except Failure as failure:
            # Only pgBackRest can tell, so its package is installed by now. Another cluster has another passphrase.
            if failure.code in ("foreign-repository", "repository-passphrase"):
                raise Failure("refused", "the repository path is in use; set another backup.path") from None
            raise
        self.cluster.sql(self.cluster.leader(), f"CREATE TABLE {TABLE} (n bigint PRIMARY KEY)")
        self.writer.start()

    def change_parameter(self) -> None:
        self.cluster.write_copy({PARAMETER: VALUE})
        self.cluster.ctl("deploy", "--yes")
        self.cluster.ctl("restart", "--role", "any", "--pending", "--yes")
        for member in self.cluster.members:
            wait_until(60, f"{member} uses the value", lambda: self.cluster.sql(member, f"SHOW {PARAMETER}") == VALUE)

    def switch_over(self) -> None:
        before = self.cluster.leader()
        self.cluster.ctl("switchover", "--yes")
        wait_until(120, "another member is the leader", lambda: self.cluster.leader() != before)

    def reboot(self, name: str) -> None:
        read_boot_id = "cat /proc/sys/kernel/random/boot_id"
        before = self.cluster.on(name, read_boot_id)
        with suppress(Failure):  # the connection can end first
            self.cluster.on(name, "systemctl reboot")
        wait_until(900, f"{name} has rebooted", lambda: self.cluster.on(name, read_boot_id) != before)

    def restore(self) -> None:
        self.writer.is_stopped.set()
        self.writer.join(60)
        self.cluster.ctl("restore-point", "qualification", "--yes")
        self.discarded = {self.writer.number + 1}
        self.cluster.sql(self.cluster.leader(), f"INSERT INTO {TABLE} VALUES ({self.writer.number + 1})")
        self.cluster.ctl("restore", "--to-name", "qualification", "--confirm", self.cluster.project["cluster"])

    def count_rows(self) -> int:
        """Returns the number of acknowledged rows, once every member has them."""
        wait_until(600, "the cluster is healthy", lambda: bool(self.cluster.leader()))
        written = len(self.writer.acknowledged)
        if self.writer.is_alive():
            wait_until(120, "a row is written", lambda: len(self.writer.acknowledged) > written)
        expected = self.writer.acknowledged.copy()

        def has_rows(member: str) -> bool:
            rows = set(map(int, self.cluster.sql(member, f"SELECT n FROM {TABLE}").split()))
            if expected - rows or rows & self.discarded:
                raise Failure(
                    "rows", f"It lacks {len(expected - rows)}, and has {len(rows & self.discarded)} too many."
                )
            return True

        for member in self.cluster.members:
            try:
                wait_until(60, f"{member} has the right rows", lambda: has_rows(member))
            except Failure as failure:
                raise Failure("wrong rows", str(failure)) from None
        return len(expected)

    def steps(self) -> List[Tuple[str, Callable[[], None]]]:
        def reboot(name: str) -> Callable[[], None]:
            return lambda: self.reboot(name)

        steps = [("Deploy", self.deploy), ("Change a parameter, and restart", self.change_parameter)]
        steps += [("Switch over", self.switch_over)] if len(self.cluster.members) > 1 else []
        steps += [(f"Reboot host {number}", reboot(name)) for number, name in enumerate(self.cluster.hosts, 1)]
        return steps + [("Restore to a named point", self.restore)]

    def run(self) -> Tuple[List[str], Optional[Failure]]:
        rows, failure = [], None
        for title, step in self.steps():
            if failure:
                rows.append(f"| {title} | not run | | |")
                continue
            print(title, file=sys.stderr)
            began = time.monotonic()
            try:
                step()
                rows.append(f"| {title} | passed | {self.count_rows()} | {time.monotonic() - began:.0f} |")
            except Failure as error:
                failure = error
                rows.append(f"| {title} | failed: {error.code} | | {time.monotonic() - began:.0f} |")
        self.writer.is_stopped.set()
        return rows, failure

    def print_table(self, steps: List[str]) -> None:
        version = execute([self.cluster.options.howdahctl, "--version"], 60).stdout.strip()
        print(f"{version}; repository type: {self.cluster.setting('backup', 'type')}\n")
        print("| Host | Roles | System | Programs |\n|---|---|---|---|")
        for number, (name, host) in enumerate(self.cluster.hosts.items(), 1):
            lines = ["unreachable"]
            with suppress(Failure):
                lines = self.cluster.on(name, DESCRIBE_HOST).splitlines()
            print(f"| {number} | {', '.join(host.get('roles', []))} | {lines[0]} | {', '.join(lines[1:])} |")
        print("\n| Step | Result | Rows on every member | Seconds |\n|---|---|---|---|", *steps, sep="\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("project")
    parser.add_argument(
        "--confirm", required=True, metavar="CLUSTER", help="the cluster's name: its hosts are rebooted"
    )
    parser.add_argument("--howdahctl", default="howdahctl", metavar="PROGRAM")
    parser.add_argument("--secrets", metavar="FILE", help="as for howdahctl")
    parser.add_argument("--known-hosts", metavar="FILE", help="as for howdahctl")
    options = parser.parse_args()
    try:
        validation = execute([options.howdahctl, "check", "--offline", options.project], 60)
        if validation.returncode != 0:
            parser.error(validation.stderr + validation.stdout)
        qualification = Qualification(Cluster(options))
    except (OSError, Failure, yaml.YAMLError) as error:
        parser.error(str(error))
    if options.confirm != qualification.cluster.project["cluster"]:
        parser.error("--confirm is not the name of the project's cluster")
    try:
        qualification.refuse_used_hosts()
    except Failure as refusal:
        print(f"qualify: {refusal}. No host was changed.", file=sys.stderr)
        return 4
    steps, failure = qualification.run()
    if failure and failure.code == "refused":
        print(f"qualify: {failure}. The repository was not changed.", file=sys.stderr)
        return 4
    qualification.print_table(steps)
    print(f"qualify: {failure}" if failure else "Every step has passed.", file=sys.stderr)
    print(f"To remove the cluster, run: howdahctl decommission {qualification.cluster.file}", file=sys.stderr)
    return 1 if failure else 0


if __name__ == "__main__":
    sys.exit(main())
