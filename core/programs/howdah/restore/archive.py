"""Reads the backups and the WAL archive of a repository."""

import json
import os
import re
import shlex
import sys
from typing import Any, Dict, List, NamedTuple, Optional, Set

from howdah.process import Stop, TIME, output_of, parse_time, run, time_text
from howdah.restore.order import RESTORE
from howdah.server.member import MEMBER, program
from howdah.wal import Fork, parse_history, parse_lsn, prefetch_option, segment_name, segment_number, timeline_of

FAILOVER = "no recovery target specified"  # the reason in a history file when no WAL was skipped on purpose

Backup = Dict[str, Any]  # an entry of "pgbackrest info"
Commit = NamedTuple("Commit", [("time", float), ("lsn", int)])


class Damaged(Exception):
    """This backup cannot be restored; an older one may be intact."""


class Unsuitable(Exception):
    """This backup ends after the target."""


def pgbackrest(*words: str) -> List[str]:
    return ["pgbackrest", "--log-level-console=off", "--log-level-stderr=warn", *words]


def pgbackrest_version() -> List[int]:
    return [int(part) for part in re.findall(r"\d+", output_of(run(["pgbackrest", "version"])))]


def database_of_target(backups: List[Backup]) -> int:
    """Each major upgrade, and each rollback, starts a new database in the stanza, with its own backups and WAL."""
    if RESTORE.target:
        backups = [backup for backup in backups if backup["timestamp"]["stop"] <= RESTORE.target / 1000] or backups
    elif RESTORE.target_kind == "backup":
        backups = [backup for backup in backups if backup["label"] == RESTORE.target_value] or backups
    return int(backups[-1]["database"]["id"])


class Archive:
    """The backups, WAL segments and timelines of the stanza."""

    def __init__(self, scratch: str) -> None:
        self.scratch = scratch
        if RESTORE.repository_time and pgbackrest_version() < [2, 54]:  # it would ignore the time
            raise Stop("repository-time", "pgBackRest " + ".".join(map(str, pgbackrest_version())))
        stanza = json.loads(output_of(run(pgbackrest("--stanza=" + RESTORE.stanza, "--output=json", "info"))))[0]
        if stanza["status"]["code"] == 99:  # pgBackRest could not read the repository, which is not the same as an empty one
            sys.exit("could not read repository %s: %s" % (os.environ.get("PGBACKREST_REPO"), stanza["repo"][0]["status"]["message"]))
        if not stanza["backup"]:
            raise Stop("restore-no-backup", stanza["status"]["message"].replace("\n", " "))
        system = database_of_target(stanza["backup"])
        self.is_earlier: bool = system != max(entry["id"] for entry in stanza.get("db") or [{"id": system}])
        self.backups: List[Backup] = [backup for backup in reversed(stanza["backup"]) if backup["database"]["id"] == system]
        self.folder = "archive/%s/%s" % (RESTORE.stanza, next(entry["id"] for entry in stanza["archive"] if entry["database"]["id"] == system))
        names = output_of(run(pgbackrest("--recurse", "repo-ls", self.folder)))
        self.segments: Set[str] = set(re.findall(r"(?m)/([0-9A-F]{24})-[0-9a-f]{40}", names))
        self.histories: Dict[int, Optional[List[Fork]]] = {int(name, 16): None for name in re.findall(r"(?m)^([0-9A-F]{8})\.history$", names)}
        self.commits: Dict[str, List[Commit]] = {}
        self.size = 0  # of a segment; known once a backup is restored
        if RESTORE.reads_earlier():  # the cluster's timeline may have begun later
            RESTORE.timeline = max((known for known in self.timelines() if known <= RESTORE.timeline), default=RESTORE.timeline)

    def read_segment_size(self) -> None:
        self.size = int(re.findall(r"Bytes per WAL segment: *(\d+)", output_of(run([program("pg_controldata"), MEMBER.copy])))[0])

    def forks(self, timeline: int) -> List[Fork]:
        """Where each ancestor of the timeline ends, oldest first."""
        if self.histories.get(timeline, []) is None:
            text = output_of(run(pgbackrest("--stanza=" + RESTORE.stanza, "repo-get", "%s/%08X.history" % (self.folder, timeline))))
            rows = parse_history(text)
            # After a recovery to before an earlier fork, the file still lists that fork. The positions then do not ascend.
            self.histories[timeline] = [fork._replace(lsn=min(later.lsn for later in rows[index:])) for index, fork in enumerate(rows)]
        return self.histories.get(timeline) or []

    def contains(self, timeline: int, backup: Backup) -> bool:
        own = timeline_of(backup["archive"]["stop"])
        end = parse_lsn(backup.get("lsn", {}).get("stop") or "0/0")  # older versions of pgBackRest do not report it
        return own == timeline or any(fork.timeline == own and end <= fork.lsn for fork in self.forks(timeline))

    def timelines(self) -> List[int]:
        return sorted({timeline_of(name) for name in self.segments})

    def number(self, segment: str) -> int:
        return segment_number(segment, self.size)

    def segment(self, timeline: int, number: int) -> str:
        """The file that a recovery along the timeline reads at this position."""
        owner = next((fork.timeline for fork in self.forks(timeline) if number < fork.lsn // self.size), timeline)
        return segment_name(owner, number, self.size)

    def path(self, timeline: int) -> List[str]:
        return sorted((name for name in self.segments if name == self.segment(timeline, self.number(name))), key=self.number)

    def first_gap(self, timeline: int, backup: Backup) -> Optional[str]:
        last = max(self.number(name) for name in self.path(timeline) + [backup["archive"]["stop"]])
        names = (self.segment(timeline, number) for number in range(self.number(backup["archive"]["start"]), last + 1))
        return next((name for name in names if name not in self.segments), None)

    @staticmethod
    def fetch(segment: str, file: str) -> None:
        if run(["sh", "-c", fetch_command().replace("%f", segment).replace("%p", file)]).returncode != 0:
            raise Stop("restore-fetch", segment)

    def commits_in(self, segment: str) -> List[Commit]:
        if segment not in self.commits:
            file = self.scratch + "/" + segment
            self.fetch(segment, file)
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
        own = timeline_of(self.backups[0]["archive"]["stop"])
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
        since_backup = {fork.timeline: fork for fork in self.forks(timeline) if fork.timeline >= timeline_of(backup["archive"]["stop"])}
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


def fetch_command(spool: str = "") -> str:
    """Only exit code 1 means that the file does not exist. Other failures are retried, and then stop the server with a code above 125.

    With `spool`, a prefetch comes first. Its failure decides nothing: before 2.59, it can time out although the repository has the file.
    """
    def fetch(*options: str) -> str:
        words = pgbackrest("--stanza=" + RESTORE.stanza, "--pg1-path=" + MEMBER.copy, *options, "archive-get")
        return '%s %%f "%%p" && exit 0; ' % " ".join(map(shlex.quote, words))

    own = ["--spool-path=" + spool, "--lock-path=" + spool]  # not those of the running member
    prefetch = fetch(*own, prefetch_option(spool), "--archive-timeout=20") if spool and not RESTORE.reads_earlier() else ""
    return prefetch + "for pause in 1 3 9 0; do %s[ $? -ne 1 ] || exit 1; sleep $pause; done; exit 255" % fetch("--no-archive-async")
