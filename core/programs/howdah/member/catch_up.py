"""SETTINGS: the last part of creating a replica. It replays WAL until the new data is close to the leader.

Patroni gives a replica readers as soon as it is consistent, which for a large database is hours behind. This program
fails only when it is terminated: after any other problem, Patroni starts the replica, which continues the replay.
"""

import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from typing import Dict, List, Optional

from howdah.member.processes import log, processes, read, replace_file
from howdah.member.settings import Settings, read_settings
from howdah.member.wal_directory import Wal
from howdah.patroni import Cluster, read_cluster
from howdah.progress import Activity, Meter
from howdah.rest import Json
from howdah.server.limits import origin_limit, replay_limits
from howdah.server.settings import major_version, private_server_settings
from howdah.wal import parse_lsn, read_redo_lsn

FAR, NEAR = 256 << 20, 32 << 20  # a replica replays less than FAR in seconds
IDLE_SECONDS = 60  # neither the archive nor the leader has the next segment
GAIN_SECONDS = 600  # the leader writes faster than the replica replays
RECOVERY_TARGETS = ["recovery_target" + suffix for suffix in ("", "_name", "_time", "_xid", "_lsn")]


def streaming_settings(settings: Settings, cluster: Cluster, postgresql: Json, scratch: str) -> Dict[str, str]:
    """With the member's slot, but not its name: commits must not wait for this server."""
    account = dict(postgresql["authentication"]["replication"])
    with open(scratch + "/pgpass", "w", encoding="utf-8") as file:
        file.write("*:*:*:*:%s\n" % re.sub(r"([\\:])", r"\\\1", account.pop("password", "")))
    host, _, port = cluster.member(cluster.leader).address.rpartition(":")
    account.update(user=account.pop("username"), host=host.strip("[]"), port=port, passfile=file.name)
    account.update(application_name="howdah_catch_up")
    return {
        "primary_conninfo": " ".join("%s='%s'" % pair for pair in account.items()),
        "primary_slot_name": re.sub("[-.]", "_", settings.member.lower()),
    }


def server_command(settings: Settings, cluster: Cluster, scratch: str) -> List[str]:
    """The server keeps the leader's buffers."""
    postgresql = settings.patroni_file()["postgresql"]
    version = major_version(settings.data)
    values = dict(private_server_settings(scratch, version), **origin_limit(version))
    del values["shared_buffers"], values["huge_pages"]
    values.update(dict.fromkeys(RECOVERY_TARGETS, ""), data_directory=settings.data, update_process_title="on")
    values.update(streaming_settings(settings, cluster, postgresql, scratch), recovery_target_timeline="latest")
    # The backup has the value of its time. If the WAL needs a higher one than both, Patroni continues the replay.
    name, control = "max_prepared_transactions", postgresql["bin_dir"] + "/pg_controldata"
    current = cluster.config["postgresql"].get("parameters", {}).get(name, 0)
    values[name] = str(max(int(current), int(replay_limits(control, settings.data)[name])))
    values["restore_command"] = cluster.config["postgresql"].get("recovery_conf", {}).get("restore_command", "")
    return [postgresql["bin_dir"] + "/postgres", "-D", settings.data] + ["--%s=%s" % pair for pair in values.items()]


def start_lsn(data: str) -> int:
    label = re.match(r"START WAL LOCATION: (\S+)", read(data + "/backup_label"))
    return parse_lsn(label.group(1)) if label else read_redo_lsn(data)


def replayed_lsn(wal: Wal, postmaster: int) -> Optional[int]:
    """The end of the segment in the title of the startup process."""
    titles = "".join(process.file("cmdline") for process in processes() if process.parent == postmaster)
    segment = re.search(r"startup +(?:recovering|waiting for) ([0-9A-F]{24})", titles)
    return wal.end_of(segment.group(1)) if segment else None


def follow(settings: Settings, server: "subprocess.Popen[bytes]", start: int, target: int) -> None:
    wal, patroni, position = Wal(settings.cluster, settings.data), os.getppid(), start
    meter = Meter("replay", lambda line: replace_file(settings.state_directory + "/replica-progress", line + "\n"))
    activity = Activity(IDLE_SECONDS, root=server.pid)
    least_lag, gained = target - start, time.monotonic()
    while server.poll() is None and os.getppid() == patroni and not activity.is_stalled():
        replayed = replayed_lsn(wal, server.pid) or position
        if replayed > position:
            position = replayed
            activity.note_progress()
        with suppress(OSError):
            target = max(target, read_cluster(settings.etcd(), settings.cluster).leader_lsn)
            meter.update(target - start, min(100, 100 * (position - start) / (target - start)))
        if target - position <= NEAR:
            return
        if target - position < least_lag:
            least_lag, gained = target - position, time.monotonic()
        elif time.monotonic() - gained > GAIN_SECONDS:
            break
        time.sleep(1)
    log("the replica starts %d MiB behind the leader, because it does not catch up" % (target - position >> 20))


def catch_up(settings: Settings) -> None:
    cluster, start = read_cluster(settings.etcd(), settings.cluster), start_lsn(settings.data)
    if not cluster.leader or cluster.config.get("standby_cluster") or cluster.leader_lsn - start < FAR:
        return
    log("replaying %d MiB of WAL before the replica accepts connections" % (cluster.leader_lsn - start >> 20))
    with tempfile.TemporaryDirectory(prefix="howdah-catch-up.") as scratch:
        open(settings.data + "/standby.signal", "a").close()
        server = subprocess.Popen(server_command(settings, cluster, scratch))
        shutdown = signal.SIGQUIT
        try:
            follow(settings, server, start, cluster.leader_lsn)
            shutdown = signal.SIGINT
        finally:
            server.send_signal(shutdown)
            server.wait()
            for path in (settings.data + "/postmaster.opts", settings.state_directory + "/replica-progress"):
                with suppress(OSError):
                    os.unlink(path)


def main() -> None:
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    os.umask(0o077)
    try:
        catch_up(read_settings(sys.argv[1]))
    except Exception as error:  # the data is complete, and Patroni would remove it after a failure
        log("could not replay WAL before the replica starts: %r" % error)


if __name__ == "__main__" and sys.argv[1] != "check":
    main()
