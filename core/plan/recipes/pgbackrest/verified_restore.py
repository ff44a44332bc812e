"""Restores a backup into a directory beside the data, replays WAL, and verifies the result. Runs as postgres, with Python 3.6 or later.

The only argument is the JSON object that core/plan/verified_restore.cpp builds. The restored server has no TCP port and archives nothing until
the mode "publish": its new timeline waits in pg_wal. An interrupted run can be repeated.

The result is one line, "howdah-restored JSON" (core/run/restore_report.cpp) or "howdah-error CODE DETAIL" (core/run/diagnosis/diagnosis_patterns.cpp).
"""

import datetime
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import threading
import time
from typing import Any, Dict, List, NamedTuple, Optional, Set

ORDER: Dict[str, Any] = json.loads(sys.argv[1])
COPY: str = ORDER["copy"]
TIME = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(?:\.(\d+))?"
FAILOVER = "no recovery target specified"  # the reason in a history file when no WAL was skipped on purpose
DAMAGE_CODES = (26, 29, 55, 95)  # pgBackRest: checksum, format, missing file, decryption
# Keeps the copy away from the server that runs on the same host: no port, little memory, no jobs, no subscriptions.
ISOLATION = dict(listen_addresses="", ssl="off", hot_standby="off", huge_pages="off", shared_buffers="128MB", max_worker_processes="0",
                 max_logical_replication_workers="0", synchronous_standby_names="", logging_collector="off", log_destination="stderr",
                 log_timezone="UTC", timezone="UTC", lc_messages="C", ident_file=COPY + "/pg_ident.conf")

Backup = Dict[str, Any]  # an entry of "pgbackrest info"
Commit = NamedTuple("Commit", [("time", float), ("lsn", int)])
Fork = NamedTuple("Fork", [("timeline", int), ("lsn", int), ("reason", str)])


class Stop(Exception):
    """The arguments are an error code and its detail."""


class Damaged(Exception):
    """This backup cannot be restored; an older one may be intact."""


class Unsuitable(Exception):
    """This backup ends after the target."""


def parse_lsn(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def parse_time(seconds: str, fraction: Optional[str]) -> float:
    whole = datetime.datetime.strptime(seconds + " +0000", "%Y-%m-%d %H:%M:%S %z")
    return whole.timestamp() + float("0." + (fraction or "0"))


def time_text(seconds: float) -> str:
    """Rounded up to a millisecond, so that the text is a recovery target that includes the commit."""
    whole, milliseconds = divmod(-(-round(seconds * 1e6) // 1000), 1000)
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(whole)) + ".%03dZ" % milliseconds


def run(argv: List[str], stdin: str = "", **variables: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(argv, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8", errors="surrogateescape",
                          env=dict(os.environ, TZ="UTC", LC_ALL="C", **variables))


def output_of(result: "subprocess.CompletedProcess[str]") -> str:
    if result.returncode != 0:
        sys.exit(result.stderr.strip() or "%s exited with code %d" % (result.args[0], result.returncode))
    return result.stdout


def pgbackrest(*words: str) -> List[str]:
    return ["pgbackrest", "--log-level-console=off", "--log-level-stderr=warn", *words]


def program(name: str) -> str:
    with open(COPY + "/PG_VERSION") as file:
        version = file.read().strip()
    folders = [ORDER["bin"], "/usr/lib/postgresql/%s/bin" % version, "/usr/pgsql-%s/bin" % version]
    return next((folder + "/" + name for folder in folders if folder and os.access(folder + "/" + name, os.X_OK)), name)


def psql(socket: str, statements: str, database: str = "postgres") -> "subprocess.CompletedProcess[str]":
    options = "-c search_path=pg_catalog -c default_transaction_read_only=off -c statement_timeout=0 -c log_statement=none " \
              "-c log_min_messages=panic -c log_min_error_statement=panic -c pg_stat_statements.track_utility=off"
    return run([program("psql"), "-XAtqw0z", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", "-h", socket, "-p", str(ORDER["port"])], statements,
               PGDATABASE=database, PGUSER="postgres", PGCLIENTENCODING="SQL_ASCII", PGOPTIONS=options, PGCONNECT_TIMEOUT="60")


def values_of(text: str) -> List[str]:
    return text.split("\0")[:-1]


def write_synced(path: str, content: bytes) -> None:
    with open(path, "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())


class Archive:
    """The backups, WAL segments and timelines of the stanza."""

    def __init__(self, scratch: str) -> None:
        self.scratch = scratch
        stanza = json.loads(output_of(run(pgbackrest("--stanza=" + ORDER["stanza"], "--output=json", "info"))))[0]
        if not stanza["backup"]:
            raise Stop("restore-no-backup", stanza["status"]["message"].replace("\n", " "))
        system = stanza["backup"][-1]["database"]["id"]
        self.backups: List[Backup] = [backup for backup in reversed(stanza["backup"]) if backup["database"]["id"] == system]
        self.folder = "archive/%s/%s" % (ORDER["stanza"], next(entry["id"] for entry in stanza["archive"] if entry["database"]["id"] == system))
        names = output_of(run(pgbackrest("--recurse", "repo-ls", self.folder)))
        self.segments: Set[str] = set(re.findall(r"(?m)/([0-9A-F]{24})-[0-9a-f]{40}", names))
        self.histories: Dict[int, Optional[List[Fork]]] = {int(name, 16): None for name in re.findall(r"(?m)^([0-9A-F]{8})\.history$", names)}
        self.commits: Dict[str, List[Commit]] = {}
        self.size = 0  # of a segment; known once a backup is restored

    def forks(self, timeline: int) -> List[Fork]:
        """Where each ancestor of the timeline ends, oldest first."""
        if self.histories.get(timeline, []) is None:
            text = output_of(run(pgbackrest("repo-get", "%s/%08X.history" % (self.folder, timeline))))
            rows = re.findall(r"(?m)^(\d+)\t(\S+)\t(.*)$", text)
            # After a recovery to before an earlier fork, the file still lists that fork. The positions then do not ascend.
            self.histories[timeline] = [Fork(int(parent), min(parse_lsn(later[1]) for later in rows[index:]), reason)
                                        for index, (parent, _, reason) in enumerate(rows)]
        return self.histories.get(timeline) or []

    def contains(self, timeline: int, backup: Backup) -> bool:
        own = int(backup["archive"]["stop"][:8], 16)
        end = parse_lsn(backup.get("lsn", {}).get("stop") or "0/0")  # older versions of pgBackRest do not report it
        return own == timeline or any(fork.timeline == own and end <= fork.lsn for fork in self.forks(timeline))

    def timelines(self) -> List[int]:
        return sorted({int(name[:8], 16) for name in self.segments})

    def number(self, segment: str) -> int:
        return (int(segment[8:16], 16) << 32) // self.size + int(segment[16:], 16)

    def segment(self, timeline: int, number: int) -> str:
        """The file that a recovery along the timeline reads at this position."""
        owner = next((fork.timeline for fork in self.forks(timeline) if number < fork.lsn // self.size), timeline)
        return "%08X%08X%08X" % (owner, *divmod(number, (1 << 32) // self.size))

    def path(self, timeline: int) -> List[str]:
        return sorted((name for name in self.segments if name == self.segment(timeline, self.number(name))), key=self.number)

    def first_gap(self, timeline: int, backup: Backup) -> Optional[str]:
        last = max(self.number(name) for name in self.path(timeline) + [backup["archive"]["stop"]])
        names = (self.segment(timeline, number) for number in range(self.number(backup["archive"]["start"]), last + 1))
        return next((name for name in names if name not in self.segments), None)

    def commits_in(self, segment: str) -> List[Commit]:
        if segment not in self.commits:
            file = self.scratch + "/" + segment
            if run(["sh", "-c", fetch_command().replace("%f", segment).replace("%p", file)]).returncode != 0:
                raise Stop("restore-fetch", segment)
            dump = run([program("pg_waldump"), "--rmgr=Transaction", file])
            os.unlink(file)
            text = dump.stdout if re.search("WAL record|could not find", dump.stderr) else output_of(dump)  # the end of the WAL is an error, too
            rows = re.findall(r"lsn: (\S+), prev \S+ desc: (?:COMMIT|ABORT)(?:_PREPARED \d+:)? " + TIME, text)
            self.commits[segment] = [Commit(parse_time(seconds, fraction), parse_lsn(lsn)) for lsn, seconds, fraction in rows]
        return self.commits[segment]

    def last_commit(self, timeline: int, before: int = 1 << 64) -> Optional[Commit]:
        """The last transaction that ended in the history of the timeline."""
        names = (name for name in reversed(self.path(timeline)) if self.number(name) * self.size < before)
        return next((commit for name in names for commit in reversed(self.commits_in(name)) if commit.lsn < before), None)

    def active_timeline(self) -> int:
        """The timeline with the latest commit, among those that contain the newest backup. The highest number may be that of a restore test."""
        own = int(self.backups[0]["archive"]["stop"][:8], 16)
        candidates = [timeline for timeline in sorted({own, *self.timelines()}) if self.contains(timeline, self.backups[0])]
        return max(candidates, key=lambda timeline: ((self.last_commit(timeline) or Commit(0, 0)).time, timeline))

    def overlaps(self, timeline: int, other: int, commit: Commit) -> bool:
        """Whether the other timeline had this commit while both were being written, as with a restore test or split-brain."""
        ours, theirs = ({**{fork.timeline: fork.lsn for fork in self.forks(each)}, each: 1 << 64} for each in (timeline, other))
        diverged = max((min(ours[common], theirs[common]) for common in ours.keys() & theirs.keys()), default=1 << 64)
        names = (name for name in self.path(timeline) if self.number(name) >= diverged // self.size)
        since = (own for name in names for own in self.commits_in(name) if own.lsn >= diverged)
        return commit.lsn >= diverged and next(since, commit).time < commit.time

    def later_timelines(self, timeline: int, backup: Backup, reached: float, end: int) -> List[str]:
        """Describes each timeline with commits that the replay left out and that no later write superseded."""
        since_backup = {fork.timeline: fork for fork in self.forks(timeline) if fork.timeline >= int(backup["archive"]["stop"][:8], 16)}
        found = []
        for other in self.timelines():
            commit, fork = self.last_commit(other), since_backup.get(other)
            if commit is None:
                continue
            skipped = fork is not None and commit.lsn >= fork.lsn and (fork.reason != FAILOVER or commit.lsn > end)
            is_concurrent = other != timeline and commit.time > backup["timestamp"]["stop"] and self.overlaps(timeline, other, commit)
            if skipped or is_concurrent or commit.time > reached + 1e-6:
                found.append("timeline %d has commits until %s" % (other, time_text(commit.time)))
        return found


def fetch_command(asynchronous: bool = False) -> str:
    """Only exit code 1 means that the file does not exist. Other failures are retried, and then stop the server with a code above 125."""
    fetch = pgbackrest("--stanza=" + ORDER["stanza"], "--pg1-path=" + COPY, *([] if asynchronous else ["--no-archive-async"]), "archive-get")
    return 'for pause in 1 3 9 0; do %s %%f "%%p" && exit 0; [ $? -ne 1 ] || exit 1; sleep $pause; done; exit 255' % " ".join(map(shlex.quote, fetch))


class Server:
    """PostgreSQL on the copy, reachable only through a socket in the private scratch directory."""

    def __init__(self, scratch: str, **settings: str) -> None:
        self.socket = scratch
        self.lines: List[str] = []
        write_synced(scratch + "/hba", b"local all postgres trust\n")
        settings = dict(ISOLATION, data_directory=COPY, unix_socket_directories=scratch, hba_file=scratch + "/hba", log_min_messages="warning",
                        archive_mode="on", **settings)
        argv = [program("postgres"), "-D", COPY, "-p", str(ORDER["port"])] + ["--%s=%s" % pair for pair in settings.items()]
        self.process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
        self.reader = threading.Thread(target=self.read_log)
        self.reader.start()

    def read_log(self) -> None:
        for line in self.process.stdout or []:
            print(line, end="")
            if "restored log file" not in line:
                self.lines.append(line)

    def opens(self) -> bool:
        """Waits for the end of recovery. The unit's time limit bounds the wait."""
        while self.process.poll() is None:
            if run([program("pg_isready"), "-h", self.socket, "-p", str(ORDER["port"]), "-U", "postgres"]).returncode == 0:
                return True
            time.sleep(0.5)
        return False

    def stop(self) -> None:
        if self.process.poll() is None:
            output_of(run([program("pg_ctl"), "-D", COPY, "-m", "fast", "-w", "-t", "3600", "stop"]))
        self.process.wait()
        self.reader.join()

    def logged(self, pattern: str) -> Optional[Any]:
        return re.search(pattern, "".join(self.lines))


def unusable_databases(socket: str) -> Dict[str, str]:
    """The error of each database that does not open. Empty if the server itself does not answer."""
    errors = {}
    for name in values_of(psql(socket, "SELECT datname FROM pg_database WHERE datallowconn OR datconnlimit = -2").stdout):  # -2: partly dropped
        result = psql(socket, "SELECT count(*) FROM pg_class", name)
        if "timescaledb-" in result.stderr and socket != ORDER["live_socket"]:  # this host has only a newer version of its library
            psql(socket, "ALTER EXTENSION timescaledb UPDATE", name)
            result = psql(socket, "SELECT count(*) FROM pg_class", name)
        if result.returncode != 0:
            errors[name] = re.split(r"(?:FATAL|ERROR):\s+", result.stderr)[-1].split("\n")[0]
    return errors


def apply_passwords(server: Server) -> None:
    """The backup may predate a rotation. The running member's verifiers are preferred; Patroni's file has the passwords of its own roles."""
    import yaml  # type: ignore  # a dependency of Patroni, whose interpreter runs this script

    with open(ORDER["patroni_config"], encoding="utf-8") as file:
        passwords = {account["username"]: account["password"] for account in yaml.safe_load(file)["postgresql"]["authentication"].values()}
    live = values_of(psql(ORDER["live_socket"], "SELECT rolname, rolpassword FROM pg_authid WHERE rolpassword IS NOT NULL").stdout)
    passwords.update((role, verifier) for role, verifier in zip(live[::2], live[1::2]) if role in ORDER["roles"])

    def literal(text: str) -> str:
        return "convert_from(decode('%s', 'hex'), 'UTF8')" % str(text).encode("utf-8", "surrogateescape").hex()

    change = "SELECT format('ALTER ROLE %%I PASSWORD %%L', rolname, %s) FROM pg_roles WHERE rolname = %s \\gexec\n"
    output_of(psql(server.socket, "".join(change % (literal(password), literal(role)) for role, password in passwords.items())))


class Restore:
    def __init__(self, scratch: str) -> None:
        self.scratch = scratch
        self.archive = Archive(scratch)
        self.timeline: int = ORDER["timeline"]  # 0: to be found in the archive
        self.target: Optional[float] = ORDER["target"] / 1000 if ORDER["target"] else None
        self.auto_conf = b""
        self.report: Dict[str, Any] = {"damaged": []}
        self.last_commit: Optional[float] = None
        self.end = 0  # the LSN of the last replayed record
        self.unusable: Dict[str, str] = {}

    def restore_files(self, backup: Backup, target: List[str]) -> None:
        os.makedirs(COPY, 0o700, exist_ok=True)
        if os.path.exists(COPY + "/postmaster.pid") and run([program("pg_ctl"), "-D", COPY, "status"]).returncode != 0:
            os.unlink(COPY + "/postmaster.pid")
        if not {"backup.manifest", "PG_VERSION"} & set(os.listdir(COPY)):  # --delta requires one of them, or an empty directory
            output_of(run(["find", COPY, "-mindepth", "1", "-depth", "-type", "d", "-exec", "rmdir", "{}", "+"]))
        status = subprocess.call(["pgbackrest", "--stanza=" + ORDER["stanza"], "--pg1-path=" + COPY, "--delta", "--set=" + backup["label"],
                                  "--log-level-console=info", *target, *([] if "--type=immediate" in target else ["--target-timeline=current"]),
                                  *(["--target-action=promote"] if target else []), "restore"])
        if status in DAMAGE_CODES:
            raise Damaged()
        if status != 0:
            sys.exit(status)
        # A copy that is started by hand must not archive into the cluster's repository.
        with open(COPY + "/postgresql.auto.conf", "rb") as file:
            self.auto_conf = file.read()
        settings = dict(ISOLATION, unix_socket_directories=COPY, hba_file=COPY + "/pg_hba.conf", archive_mode="off")
        lines = "".join("%s = '%s'\n" % (name, value.replace("'", "''")) for name, value in settings.items())
        write_synced(COPY + "/postgresql.auto.conf", self.auto_conf + lines.encode())
        control = output_of(run([program("pg_controldata"), COPY]))
        self.archive.size = int(re.findall(r"Bytes per WAL segment: *(\d+)", control)[0])

    def replay(self, backup: Backup, target: List[str]) -> bool:
        """Restores, replays, promotes and inspects the copy. False: the WAL ends before the target."""
        self.restore_files(backup, target)
        archive = self.archive
        self.timeline = self.timeline or archive.active_timeline()
        gap = archive.first_gap(self.timeline, backup)
        if gap and archive.number(gap) <= archive.number(backup["archive"]["stop"]):
            raise Damaged()
        # Before 2.59 an asynchronous archive-get can time out at a timeline switch.
        version = [int(part) for part in re.findall(r"\d+", output_of(run(["pgbackrest", "version"])))]
        is_own = int(backup["archive"]["start"][:8], 16) == self.timeline  # its history file may predate the archive
        server = Server(self.scratch, archive_command="", restore_command=fetch_command(version >= [2, 59]),
                        recovery_target_timeline="current" if is_own else str(self.timeline))
        try:
            is_open = server.opens()
            if is_open:
                self.inspect(server)
        finally:
            server.stop()
        commit, end = server.logged("last completed transaction was at log time " + TIME), server.logged(r"redo done at (\w+/\w+)")
        self.last_commit = parse_time(*commit.groups()) if commit else None
        self.end = parse_lsn(end.group(1)) if end else 0
        unread = server.logged(r'FATAL: .*could not restore file "(\S+)" from archive')
        if unread:
            raise Stop("restore-fetch", unread.group(1))
        if server.logged("stop point is before consistent recovery point"):  # pgBackRest reports the end of a backup in whole seconds
            raise Unsuitable()
        if not is_open and not server.logged("recovery ended before configured recovery target"):
            sys.exit(1)
        return is_open

    def inspect(self, server: Server) -> None:
        subscriptions = output_of(psql(server.socket, "SELECT subname FROM pg_subscription ORDER BY 1"))
        self.report["subscriptions"] = values_of(subscriptions) if self.target else []
        self.unusable = unusable_databases(server.socket)
        if not ORDER["only_copy"]:
            apply_passwords(server)

    def reached(self, backup: Backup) -> float:
        return max(self.last_commit or 0, float(backup["timestamp"]["stop"]))

    def recover_to_target(self, backup: Backup, target: float) -> None:
        target_text = time_text(target).replace("T", " ").replace("Z", "+00")
        is_open = self.replay(backup, ["--type=time", "--target=" + target_text])
        gap, reached = self.archive.first_gap(self.timeline, backup), time_text(self.reached(backup))
        if not is_open and reached < time_text(target):
            raise Stop("restore-gap", "%s %s" % (gap, reached)) if gap else Stop("restore-short", reached)
        if not is_open:  # the target is the last commit that can be reached, and PostgreSQL stops only at a later one
            self.replay(backup, [])
        elif gap and self.archive.number(gap) * self.archive.size <= self.end:  # PostgreSQL has read an ancestor's version of that segment
            raise Stop("restore-gap", "%s %s" % (gap, time_text(backup["timestamp"]["stop"])))
        if self.unusable:
            # Recovery stops before the first commit after the target. DROP DATABASE removes the files before it commits.
            commit = self.archive.last_commit(self.timeline, self.end) if self.last_commit else None
            if abs((commit.time if commit else 0) - (self.last_commit or 0)) < 1e-5:
                is_after_backup = commit and commit.lsn // self.archive.size > self.archive.number(backup["archive"]["stop"])
                self.replay(backup, ["--type=lsn", "--target=%X/%X" % divmod(commit.lsn, 1 << 32)] if commit and is_after_backup else ["--type=immediate"])
        # A database that the running cluster cannot open either does not prevent the restore.
        tolerated = set(unusable_databases(ORDER["live_socket"])) if self.unusable else set()
        for name in sorted(set(self.unusable) - tolerated):
            raise Stop("restore-database", "%s %s" % (json.dumps(name), self.unusable[name]))
        self.record_target(target_text)

    def record_target(self, target_text: str) -> None:
        """Howdah finds abandoned timelines by the time in the history file, which PostgreSQL writes only if a time target stopped the replay."""
        path = max(COPY + "/pg_wal/" + name for name in os.listdir(COPY + "/pg_wal") if name.endswith(".history"))
        with open(path, "rb") as file:
            head, reason = file.read().rsplit(b"\t", 1)
        if not re.match(rb"before \d{4}-", reason):
            write_synced(path, head + b"\tbefore " + target_text.encode() + b"\n")

    def recover_to_end(self, backup: Backup) -> None:
        self.replay(backup, [])
        reached = self.reached(backup)
        gap = self.archive.first_gap(self.timeline, backup)
        problems = ["WAL segment %s is missing" % gap] if gap else []
        newest = self.archive.backups[0]
        if self.archive.number(newest["archive"]["stop"]) > self.end // self.archive.size:
            problems.append("the WAL ends before backup %s" % newest["label"])
        problems += self.archive.later_timelines(self.timeline, backup, reached, self.end)
        problems += ["database %s does not open: %s" % (json.dumps(name), error) for name, error in sorted(self.unusable.items())]
        summary = "%s on timeline %d; %s" % (time_text(reached), self.timeline, "; ".join(problems))
        if problems and summary != ORDER["accepted"]:
            write_synced(ORDER["incomplete_file"], summary.encode("utf-8", "replace"))
            raise Stop("restore-incomplete", summary)

    def run(self) -> None:
        for backup in self.archive.backups:
            is_too_new = self.target is not None and backup["timestamp"]["stop"] > self.target
            if is_too_new or (self.timeline and not self.archive.contains(self.timeline, backup)):
                continue
            if backup.get("error") and any(not other.get("error") for other in self.archive.backups[self.archive.backups.index(backup):]):
                self.report["damaged"].append(backup["label"])  # pgBackRest found wrong page checksums
                continue
            try:
                if self.target is None:
                    self.recover_to_end(backup)
                else:
                    self.recover_to_target(backup, self.target)
            except Unsuitable:
                continue
            except Damaged:
                self.report["damaged"].append(backup["label"])
                continue
            if not ORDER["only_copy"]:
                write_synced(COPY + "/postgresql.auto.conf", self.auto_conf)
            self.report.update(backup=backup["label"], timeline=self.timeline, unusable=sorted(self.unusable),
                               last_commit=time_text(self.last_commit) if self.last_commit else "")
            print("howdah-restored " + json.dumps(self.report))
            return
        raise Stop("restore-damaged", ", ".join(self.report["damaged"])) if self.report["damaged"] else Stop("restore-no-backup", "timeline %d" % self.timeline)


def publish(scratch: str) -> None:
    """Starts the verified data once with archiving on. It also ends the recovery of a copy that an earlier release left in recovery."""
    push = pgbackrest("--stanza=" + ORDER["stanza"], "--pg1-path=" + COPY, "archive-push")
    server = Server(scratch, archive_command=" ".join(map(shlex.quote, push)) + " %p", restore_command=fetch_command(), recovery_target_action="promote")
    try:
        if not server.opens():
            sys.exit(1)
    finally:
        server.stop()


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="howdah-restore.") as scratch:
        try:
            if ORDER["mode"] == "publish":
                publish(scratch)
            else:
                Restore(scratch).run()
        except Stop as stop:
            sys.exit("howdah-error %s %s" % stop.args)


main()
