"""Chooses a backup, replays WAL to the recovery target, and verifies the result."""

import json
import os
import re
import sys
from typing import Any, Dict, List, Optional

from howdah.process import Stop, TIME, output_of, parse_time, time_text, values_of, write_synced
from howdah.restore.archive import Archive, Backup, Damaged, Unsuitable, fetch_command
from howdah.restore.bad_pages import BadFile, accepted_bad_files, name_relations, summary as bad_pages_summary
from howdah.restore.drop_search import DropSearch
from howdah.restore.files import restore_files
from howdah.restore.live_state import apply_logins, live_state
from howdah.restore.order import RESTORE
from howdah.restore.replay_meter import ReplayMeter
from howdah.restore.search import find_target
from howdah.server.member import MEMBER, psql
from howdah.server.private import Server, unusable_databases
from howdah.server.resources import shared_buffers
from howdah.wal import parse_lsn, timeline_of


def postgres_time(seconds: float) -> str:
    return time_text(seconds).replace("T", " ").replace("Z", "+00")


class Restore:
    def __init__(self, scratch: str) -> None:
        self.scratch = scratch
        self.archive = Archive(scratch)
        if self.archive.is_earlier:  # the member's files are of another major version
            RESTORE.seed = False
        self.timeline = RESTORE.timeline
        self.target: Optional[float] = RESTORE.target / 1000 if RESTORE.target else None
        self.kind = RESTORE.target_kind
        self.position: Optional[int] = parse_lsn(RESTORE.target_value) if self.kind == "lsn" else None  # of the target; see stop_at_position()
        self.is_rebuild = self.kind == "latest" and not self.timeline  # no running cluster knows which timeline is the right one
        self.auto_conf = b""
        self.report: Dict[str, Any] = {"damaged": []}
        self.last_commit: Optional[float] = None
        self.end = 0  # the LSN of the last replayed record
        self.unusable: Dict[str, str] = {}
        self.bad_pages: List[BadFile] = []

    def replay(self, backup: Backup, target: List[str], to_position: bool = False) -> bool:
        """Restores, replays, promotes and inspects the copy. False: the WAL ends before the target."""
        self.auto_conf = restore_files(backup, target)
        archive = self.archive
        archive.read_segment_size()
        self.timeline = self.timeline or archive.active_timeline()
        gap = archive.first_gap(self.timeline, backup)
        if gap and archive.number(gap) <= archive.number(backup["archive"]["stop"]):
            raise Damaged()
        if to_position:
            self.stop_at_position(backup)
        is_own = timeline_of(backup["archive"]["start"]) == self.timeline  # its history file may predate the archive
        # PostgreSQL numbers the new timeline after the last history file that it finds.
        reserved = ["%s/pg_wal/%08X.history" % (MEMBER.copy, number) for number in range(self.timeline + 1, RESTORE.used_timeline + 1)]
        for path in reserved:
            write_synced(path, b"")
        meter = ReplayMeter(archive, self.timeline, backup)
        server = Server(self.scratch, archive_command="", restore_command=fetch_command(self.scratch),
                        shared_buffers=shared_buffers(backup["info"]["size"] + meter.total),
                        recovery_target_timeline="current" if is_own else str(self.timeline))
        try:
            is_open = server.opens(meter.take)
            if is_open:
                self.inspect(server)
        finally:
            server.stop()
            for path in reserved:
                os.unlink(path)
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
        self.report["subscriptions"] = values_of(subscriptions) if not self.is_rebuild and not RESTORE.clone_config and not MEMBER.only_copy else []
        self.unusable = unusable_databases(server.socket)
        name_relations(server.socket, self.bad_pages)
        if not MEMBER.only_copy:
            apply_logins(server, self.unusable)

    def reached(self, backup: Backup) -> float:
        return max(self.last_commit or 0, float(backup["timestamp"]["stop"]))

    def stop_at_position(self, backup: Backup) -> None:
        """Sets an LSN as the target of the restored files. The archive cannot be searched earlier, because archive-get reads pg_control."""
        if self.position is None or self.kind == "lsn":
            self.position = find_target(self.archive, self.timeline, self.kind, RESTORE.target_value)
        if self.ends_after_target(backup):
            raise Unsuitable()
        self.report["target_lsn"] = "%X/%X" % divmod(self.position, 1 << 32)
        settings = "recovery_target_lsn = '%s'\nrecovery_target_inclusive = %s\nrecovery_target_action = promote\n"
        with open(MEMBER.copy + "/postgresql.auto.conf", "rb") as file:
            auto_conf = file.read()
        write_synced(file.name, auto_conf + (settings % (self.report["target_lsn"], "off" if RESTORE.target_exclusive else "on")).encode())

    def ends_after_target(self, backup: Backup) -> bool:
        if self.target is not None:
            return bool(backup["timestamp"]["stop"] > self.target)
        return self.position is not None and parse_lsn(backup.get("lsn", {}).get("stop") or "0/0") > self.position

    def replay_to_target(self, backup: Backup) -> None:
        """Raises an error unless the target is reached."""
        if self.target is not None:
            is_open = self.replay(backup, ["--type=time", "--target=" + postgres_time(self.target)])
        elif self.kind == "backup":
            self.timeline = timeline_of(backup["archive"]["stop"])  # even if a restore has abandoned it
            is_open = self.replay(backup, ["--type=immediate"])
        else:
            is_open = self.replay(backup, [], to_position=self.kind != "latest")
        gap, reached = self.archive.first_gap(self.timeline, backup), time_text(self.reached(backup))
        if not is_open and self.target is not None and reached >= time_text(self.target):
            self.replay(backup, [])  # the target is the last commit that can be reached, and PostgreSQL stops only at a later one
        elif gap and self.archive.number(gap) * self.archive.size <= self.end:  # PostgreSQL has read an ancestor's version of that segment
            raise Stop("restore-gap", "%s %s" % (gap, time_text(backup["timestamp"]["stop"])))
        elif not is_open or (gap and self.kind == "latest"):
            raise Stop("restore-gap", "%s %s" % (gap, reached)) if gap else Stop("restore-short", reached)

    def recover_to_target(self, backup: Backup) -> None:
        self.replay_to_target(backup)
        if self.unusable and self.kind not in ("backup", "latest"):
            # Recovery stops before the first commit after the target. DROP DATABASE removes the files before it commits.
            commit = self.archive.last_commit(self.timeline, self.end) if self.last_commit else None
            if abs((commit.time if commit else 0) - (self.last_commit or 0)) < 1e-5:
                is_after_backup = commit and commit.lsn // self.archive.size > self.archive.number(backup["archive"]["stop"])
                self.replay(backup, ["--type=lsn", "--target=%X/%X" % divmod(commit.lsn, 1 << 32)] if commit and is_after_backup else ["--type=immediate"])
        # A database that the running cluster cannot open either does not prevent the restore.
        tolerated = set(live_state()["unusable"]) if self.unusable else set()
        for name in sorted(set(self.unusable) - tolerated):
            raise Stop("restore-database", "%s %s" % (json.dumps(name), self.unusable[name]))
        self.record_target(postgres_time(self.reached(backup) + 0.001 if self.target is None else self.target))

    def record_target(self, target_text: str) -> None:
        """Howdah finds abandoned timelines by the time in the history file, which PostgreSQL writes only if a time target stopped the replay."""
        path = max(MEMBER.copy + "/pg_wal/" + name for name in os.listdir(MEMBER.copy + "/pg_wal") if name.endswith(".history"))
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
        if problems and self.bad_pages:  # the next run needs the consent to both
            problems.append(bad_pages_summary(backup["label"], self.bad_pages))
        summary = "%s on timeline %d; %s" % (time_text(reached), self.timeline, "; ".join(problems))
        if problems and summary != RESTORE.accepted:
            write_synced(RESTORE.incomplete_file, summary.encode("utf-8", "replace"))
            raise Stop("restore-incomplete", summary)

    def is_candidate(self, backup: Backup) -> bool:
        if self.kind == "backup":
            return bool(backup["label"] == RESTORE.target_value)
        return not self.ends_after_target(backup) and (not self.timeline or self.archive.contains(self.timeline, backup))

    def aim_before_drop(self) -> None:
        drops = DropSearch(self.archive, self.timeline).run()
        self.kind, self.position, RESTORE.target_exclusive = "lsn", drops[0][1].lsn, True
        RESTORE.target_value = "%X/%X" % divmod(self.position, 1 << 32)
        self.report["drops"] = [dict(command=command, time=time_text(commit.time), xid=commit.xid) for command, commit in drops[:5]]

    def follows_gap_with_bad_pages(self, intact: Backup) -> bool:
        """Whether a backup with bad pages starts after the first WAL segment that this one lacks."""
        gap = self.archive.size and self.archive.first_gap(self.timeline, intact)
        return bool(gap) and not intact.get("error") and any(
            other.get("error") and self.is_candidate(other) and self.archive.number(other["archive"]["start"]) > self.archive.number(str(gap))
            for other in self.archive.backups)

    def run(self) -> None:
        if self.kind == "before-drop":
            self.aim_before_drop()
        backups = self.archive.backups
        for backup in sorted(backups, key=lambda one: bool(one.get("error"))):  # those with page checksum errors come last
            if not self.is_candidate(backup):
                continue
            try:
                if backup.get("error"):
                    self.bad_pages = accepted_bad_files(backup, self.is_rebuild or bool(RESTORE.clone_config))
                if self.is_rebuild:
                    self.recover_to_end(backup)
                else:
                    self.recover_to_target(backup)
            except Unsuitable:
                continue
            except Stop as stop:
                if stop.args[0] in ("restore-gap", "restore-incomplete") and self.follows_gap_with_bad_pages(backup):
                    continue
                raise
            except Damaged:
                self.report["damaged"].append(backup["label"])
                continue
            if not backup.get("error"):
                self.report["damaged"] += [newer["label"] for newer in backups[:backups.index(backup)] if newer.get("error") and self.is_candidate(newer)]
            if not MEMBER.only_copy:
                write_synced(MEMBER.copy + "/postgresql.auto.conf", self.auto_conf)
            self.report.update(backup=backup["label"], timeline=self.timeline, unusable=sorted(self.unusable),
                               last_commit=time_text(self.last_commit) if self.last_commit else "")
            self.report.update(bad_pages=self.bad_pages, repository=RESTORE.repository, archive_end="".join(self.archive.path(self.timeline)[-1:]))
            print("howdah-restored " + json.dumps(self.report))
            return
        if self.report["damaged"]:
            raise Stop("restore-damaged", ", ".join(self.report["damaged"]))
        if self.position is not None:
            raise Stop("restore-target-early", "%X/%X" % divmod(self.position, 1 << 32))
        raise Stop("restore-no-backup", RESTORE.target_value if self.kind == "backup" else "timeline %d" % self.timeline)
