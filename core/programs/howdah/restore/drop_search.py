"""Finds the last transaction that dropped or truncated a table.

A commit record lists the files that it removes and the relations whose cache entries it invalidates, but no names. Each such commit is a
candidate, and the catalogs just before and just after it decide.
"""

import json
import os
import re
from typing import Dict, Iterable, List, NamedTuple, Set, Tuple

from howdah.process import Stop, TIME, parse_time, time_text, values_of
from howdah.restore.archive import Archive, Backup, Damaged
from howdah.restore.files import restore_files
from howdah.restore.order import RESTORE
from howdah.restore.search import wal_records
from howdah.restore.stepped_replay import SteppedReplay
from howdah.server.member import MEMBER, psql
from howdah.server.sql import sql_name, sql_string, tool_error
from howdah.wal import parse_lsn

PAGE = 8192
FIRST_USER_OID = 16384
MOST_UNREAD = 10
COMMIT = re.compile(r"(?m)/ *(\d+), tx: +(\d+), lsn: (\S+), prev (\S+), desc: COMMIT(?:_PREPARED (\d+):)? " + TIME + r"[^;\n]*; rels:([^;\n]*)(.*)")
# The table, and then its partitions.
FAMILY_SQL = """
WITH RECURSIVE family(oid) AS (
    SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE (nspname, relname) = ({0}, {1}) AND relkind IN ('r', 'p')
    UNION ALL SELECT inhrelid FROM pg_inherits JOIN family ON inhparent = oid JOIN pg_class c ON c.oid = family.oid AND relkind = 'p'
) SELECT oid FROM family"""


class Candidate(NamedTuple):
    lsn: int
    previous: int  # the LSN of the record before it
    end: int
    xid: str
    time: float
    databases: Set[int]  # of the files that it removes
    relations: Set[int]


Storage = NamedTuple("Storage", [("file", int), ("tablespace", int)])


def end_of_record(lsn: int, length: int, segment_size: int) -> int:
    """Each further page starts with a header, which is longer at the start of a segment."""
    while length > PAGE - lsn % PAGE:
        length -= PAGE - lsn % PAGE
        lsn += PAGE - lsn % PAGE
        lsn += 40 if lsn % segment_size == 0 else 24
    return lsn + length


def catalog_rewrites(archive: Archive, timeline: int, segments: List[str]) -> Set[str]:
    """The transactions that lock a system catalog exclusively, as VACUUM FULL does. No session can start just before their commit."""
    return {xid for text in wal_records(archive, timeline, segments, "Standby")
            for xid, oid in re.findall(r"xid (\d+) db \d+ rel (\d+)", text) if int(oid) < FIRST_USER_OID}


def candidates_between(archive: Archive, timeline: int, start: int, end: int) -> List[Candidate]:
    """Oldest first. The segment after the last is read too, because a record can extend into it."""
    segments = [name for name in archive.path(timeline) if start // archive.size <= archive.number(name) <= end // archive.size + 1]
    found, with_catalogs = {}, set()
    for text in wal_records(archive, timeline, segments, "Transaction"):
        for length, xid, lsn, previous, prepared, seconds, fraction, files, rest in COMMIT.findall(text):
            invalidated = set(map(int, re.findall(r"relcache (\d+)", rest)))
            relations = {oid for oid in invalidated if oid >= FIRST_USER_OID}
            if relations and start <= parse_lsn(lsn) < end:
                found[lsn] = Candidate(parse_lsn(lsn), parse_lsn(previous), end_of_record(parse_lsn(lsn), int(length), archive.size), prepared or xid,
                                       parse_time(seconds, fraction), set(map(int, re.findall(r"/(\d+)/\d+\b", files))), relations)
                if relations != invalidated:
                    with_catalogs.add(prepared or xid)
    skipped = with_catalogs and with_catalogs & catalog_rewrites(archive, timeline, segments)
    return sorted((candidate for candidate in found.values() if candidate.xid not in skipped), key=lambda candidate: candidate.lsn)


def command_of(table: int, before: Dict[int, Storage], after: Dict[int, Storage], relations: Set[int]) -> str:
    """VACUUM FULL, CLUSTER and ALTER TABLE also replace a file, but with that of a transient table, which is named after that table's OID."""
    if table not in after:
        return "DROP"
    stored = [oid for oid in before if before[oid].file]
    is_truncated = all(oid in after and after[oid].file not in {before[oid].file, *relations} and after[oid].tablespace == before[oid].tablespace
                       for oid in stored)
    return "TRUNCATE" if stored and is_truncated else ""


class DropSearch:
    def __init__(self, archive: Archive, timeline: int) -> None:
        self.archive, self.timeline = archive, timeline
        self.database, self.schema, self.table = json.loads(RESTORE.target_value)

    def storage(self, oids: Iterable[int]) -> Dict[int, Storage]:
        """Reads no table but pg_class, because the transaction holds its locks."""
        statement = "SELECT oid, relfilenode, reltablespace FROM pg_class WHERE oid IN (%s)" % ", ".join("%d::oid" % oid for oid in oids)
        values = list(map(int, self.query(statement)))
        return {oid: Storage(file, tablespace) for oid, file, tablespace in zip(values[::3], values[1::3], values[2::3])}

    def query(self, statement: str) -> List[str]:
        return self.query_in(self.database, statement)

    def query_in(self, database: str, statement: str) -> List[str]:
        """Another transaction may hold a lock on a catalog, and cannot release it while replay waits."""
        result = psql(self.archive.scratch, "SET lock_timeout = '10s'; SET client_encoding = 'UTF8'; " + statement, database)
        if result.returncode != 0:
            raise Stop("extract-drop-unreadable", tool_error(result.stderr))
        return values_of(result.stdout)

    def examine(self, replay: SteppedReplay, candidate: Candidate) -> str:
        """Returns the command, or "" if the transaction neither dropped nor truncated the table."""
        replay.advance(candidate.previous, candidate.lsn)
        databases = self.query_in("postgres", "SELECT oid, datname = %s FROM pg_database" % sql_string(self.database))
        others = {int(oid) for oid, is_ours in zip(databases[::2], databases[1::2]) if is_ours == "f"}
        if "t" not in databases or candidate.databases <= others:
            return ""
        family = list(map(int, self.query(FAMILY_SQL.format(sql_string(self.schema), sql_string(self.table)))))
        if not candidate.relations.intersection(family):
            return ""
        before = self.storage(family)
        replay.advance(candidate.lsn, candidate.end)
        return command_of(family[0], before, self.storage(family), candidate.relations)

    def drops_after(self, backup: Backup, candidates: List[Candidate]) -> List[Tuple[str, Candidate]]:
        """Newest first. The copy has the files of the backup."""
        replay = SteppedReplay(self.archive, self.timeline, backup)
        drops: List[Tuple[str, Candidate]] = []
        unread: List[Candidate] = []  # since the last drop, so any of them could be a later one
        try:
            for number, candidate in enumerate(candidates, 1):
                print("examining commit %d of %d, from %s" % (number, len(candidates), time_text(candidate.time)))
                try:
                    command = self.examine(replay, candidate)
                    if command:
                        drops, unread = [(command, candidate), *drops], []
                except Stop as stop:
                    if stop.args[0] != "extract-drop-unreadable":
                        raise
                    print("could not examine it: %s" % stop.args[1])
                    unread.append(candidate)
                    if len(unread) == MOST_UNREAD:
                        break
        finally:
            replay.stop()
        if unread:
            raise Stop("extract-drop-unreadable", self.archive.segment(self.timeline, unread[0].lsn // self.archive.size))
        os.unlink(MEMBER.copy + "/standby.signal")
        return drops

    def run(self) -> List[Tuple[str, Candidate]]:
        """The last one, and then the others since the same backup. An older backup is restored only if a candidate follows it."""
        archive, end, oldest = self.archive, 1 << 63, ""
        for backup in (backup for backup in archive.backups if archive.contains(self.timeline, backup)):
            try:
                is_restored = not archive.size
                if is_restored:  # archive-get reads pg_control
                    restore_files(backup, [])
                    archive.read_segment_size()
                gap = archive.first_gap(self.timeline, backup)
                if gap and archive.number(gap) * archive.size < end:
                    raise Stop("extract-drop-unreadable", gap)
                start = parse_lsn(backup.get("lsn", {}).get("stop") or "0/0") or (archive.number(backup["archive"]["stop"]) + 1) * archive.size
                candidates = candidates_between(archive, self.timeline, start, end)
                if candidates and not is_restored:
                    restore_files(backup, [])
            except Damaged:
                continue
            drops = self.drops_after(backup, candidates) if candidates else []
            if drops:
                return drops
            end, oldest = start, backup["label"]
        if not oldest:
            raise Stop("restore-damaged", ", ".join(backup["label"] for backup in archive.backups))
        raise Stop("extract-no-drop", "%s %s" % (oldest, sql_name(self.schema, self.table)))
