"""CHECK REPOSITORY: prints Prometheus metrics for the output of a check of `status`, which is on stdin.

archive, backup: check_repository.sh.   databases: check_databases.sh.   requirements: member_facts in member.sh.
"""

import collections
import hashlib
import json
import sys
from typing import Dict, List, Tuple

WAL_PER_DIRECTORY = 1 << 32
MOST_SEGMENTS = 100000
MOST_SEQUENCES = 10


class Metrics:
    def __init__(self) -> None:
        self.samples: Dict[str, Dict[str, float]] = {}

    def add(self, metric: str, value: float, **labels: str) -> None:
        pairs = ['%s="%s"' % (key, text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")) for key, text in sorted(labels.items())]
        self.samples.setdefault("howdah_" + metric, {})["{%s}" % ",".join(pairs) if pairs else ""] = value

    def text(self) -> str:
        """node_exporter requires that a metric has the same help text in all files."""
        return "".join("# HELP %s The result of a check.\n" % metric + "".join("%s%s %g\n" % (metric, labels, value) for labels, value in samples.items())
                       for metric, samples in self.samples.items())


def parse_lsn(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def timeline_of(name: str) -> int:
    try:
        return int(name[:8], 16)
    except ValueError:
        return 0


def timeline_ends(history: str) -> Dict[int, int]:
    """After a recovery to before an earlier switch, the history still lists that switch."""
    ends: Dict[int, int] = {}
    for fields in (line.split("\t") for line in history.splitlines()):
        if len(fields) > 1 and fields[0].strip().isdigit():
            end = parse_lsn(fields[1])
            ends = {timeline: min(earlier, end) for timeline, earlier in ends.items()}
            ends[int(fields[0])] = end
    return ends


def check_archive(listing: Dict[str, List[str]]) -> Tuple[bool, int]:
    """Whether the newest backup is outside the primary's history, and how many files the archive lacks. As checkArchive() in archive_listing.cpp."""
    position = json.loads(listing["position"][0])
    size, current, ends = position["segment_size"], timeline_of(position["timeline"]), timeline_ends(position["history"] or "")

    def start_of(segment: str) -> int:
        return int(segment[-16:-8], 16) * WAL_PER_DIRECTORY + int(segment[-8:], 16) * int(size)

    start, first = start_of(listing["start"][0]), timeline_of(listing["start"][0])
    if first < current and not ends:
        raise ValueError("the timeline history is unknown")
    if first != current and ends.get(first, 0) < (parse_lsn(listing["stop"][0]) if any(listing["stop"]) else start + 1):
        return True, 0
    waiting = position["waiting"] or {}
    histories = {"%08X.history" % timeline for timeline in [*ends, current] if timeline > first}
    missing = len(histories - set(listing["entry"]) - set(waiting.get("history") or []))
    end = parse_lsn(position["lsn"]) // size * size
    if waiting.get("segment"):
        end = min(end, start_of(waiting["segment"]))
    stored, switches = {line[:24] for line in listing["segment"] + listing["unlisted"] + listing["verified"]}, sorted(ends.items())
    for lsn in range(max(start, end - (MOST_SEGMENTS + 256 * len(listing["verified"])) * size), end, size):
        timeline = next((number for number, switch in switches if lsn + size <= switch), current)  # a switch is read from the new timeline
        name = "%08X%08X%08X" % (timeline, lsn // WAL_PER_DIRECTORY, lsn % WAL_PER_DIRECTORY // size)
        missing += name not in stored and name[:16] not in stored
    return False, missing


def report_repository(metrics: Metrics, check: str, repository: str, lines: List[str]) -> None:
    listing: Dict[str, List[str]] = collections.defaultdict(list)
    for keyword, _, rest in (line.partition(" ") for line in lines):
        listing[keyword].append(rest)
    if check == "backup":
        findings = {"missing_backup_files": int(listing["missing"][0].split()[0]) if listing["missing"] else 0}
    else:
        diverged, missing = check_archive(listing) if any(listing["backup"]) else (False, 0)
        later = [number for number in map(timeline_of, listing["entry"]) if number > timeline_of(json.loads(listing["position"][0])["timeline"])]
        findings = {"diverged_backup": diverged, "missing_wal_files": missing, "foreign_timeline": max(later, default=0)}
    for finding, value in findings.items():
        metrics.add("repository_finding", value, repo=repository, finding=finding)


def report_databases(metrics: Metrics, lines: List[str]) -> None:
    rows = [json.loads(line) for line in lines if line.startswith("{")]
    for row in sorted((row for row in rows if "used" in row), key=lambda row: -float(row["used"]))[:MOST_SEQUENCES]:
        metrics.add("sequence_used_ratio", row["used"], database=row["database"], sequence=row["name"])
    for row in rows:
        if "md5" in row:
            metrics.add("md5_roles", len(row["md5"] or []))
        if "subscription" in row:
            metrics.add("subscription_copy_failing", 1, subscription=row["database"] + "." + row["subscription"])


def report_requirements(metrics: Metrics, lines: List[str]) -> None:
    for _, found, kind, name, setting, _ in (line.split("\t") for line in lines if line.startswith("requirement\t")):
        if setting.endswith("_command"):  # what looks like a path there may be a secret
            name = "%s of %s" % (hashlib.sha256(name.encode("utf-8", "replace")).hexdigest()[:6], setting)
        metrics.add("requirement_found", bool(found), kind=kind, name=name)
    if "primary" in lines and lines[-1] == "complete":
        metrics.add("collation_mismatches", sum(line.startswith("collation\t") for line in lines))


def main() -> None:
    check, repository = sys.argv[1:]
    lines = [line for line in sys.stdin.buffer.read().decode("utf-8", "replace").split("\n") if line]
    if not lines:  # a replica
        return
    metrics, is_complete = Metrics(), lines[-1] == "complete"
    try:
        if check == "databases":
            report_databases(metrics, lines)
        elif check == "requirements":
            report_requirements(metrics, lines)
        elif is_complete:
            report_repository(metrics, check, repository, lines)
    except (ValueError, LookupError, TypeError):
        is_complete = False
    metrics.add("check_complete", is_complete, check=check + repository)
    sys.stdout.buffer.write(metrics.text().encode("utf-8", "replace"))


main()
