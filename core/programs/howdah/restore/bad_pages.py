"""The pages in which pgBackRest found checksum errors when it took a backup."""

import json
import re
from typing import Dict, List

from howdah.process import Stop, values_of, write_synced
from howdah.restore.archive import Backup
from howdah.restore.files import manifest_of
from howdah.restore.order import RESTORE
from howdah.server.member import psql

BadFile = Dict[str, str]  # file, pages and relation, as BadPages in core/plan/restore/restore_report.h
MOST_NAMED = 10  # each relation costs two queries


def bad_files(manifest: str) -> List[BadFile]:
    """The output of a restore is no substitute: with --delta, it omits the files that were already there."""
    files = []
    for name, text in re.findall(r'(?m)^(?:pg_data/)?(.+?)=(\{.*"checksum-page":false.*\})$', manifest):
        ranges = [entry if isinstance(entry, list) else [entry] for entry in json.loads(text).get("checksum-page-error", [])]
        files.append(dict(file=name, pages=", ".join("-".join(map(str, entry)) for entry in ranges), relation=""))
    return files


def summary(label: str, files: List[BadFile]) -> str:
    shown = ["%s (pages %s)" % (bad["file"], bad["pages"][:80] or "?") for bad in files[:3]]
    return "backup %s has checksum errors in %s%s" % (label, ", ".join(shown), " and %d more files" % (len(files) - 3) if files[3:] else "")


def accepted_bad_files(backup: Backup, is_deployment: bool) -> List[BadFile]:
    """Stops without consent. A restore has an option for it, and a deployment shows the text of the incomplete file as a loss."""
    files = bad_files(manifest_of(backup))
    text = summary(backup["label"], files)
    if not RESTORE.allow_bad_pages and text not in RESTORE.accepted:
        if is_deployment:
            write_synced(RESTORE.incomplete_file, text.encode("utf-8", "replace"))
        raise Stop("restore-bad-pages", text)
    return files


def name_relations(socket: str, files: List[BadFile]) -> None:
    """A relation that was dropped or rewritten after the backup gets no name."""
    for bad in files[:MOST_NAMED]:
        path = re.match(r"(?:base|pg_tblspc/(\d+)/[^/]+)/(\d+)/(\d+)", bad["file"])
        if not path:
            continue
        for database in values_of(psql(socket, "SELECT datname FROM pg_database WHERE oid = " + path.group(2)).stdout):
            for relation in values_of(psql(socket, "SELECT pg_filenode_relation(%s, %s)" % (path.group(1) or 0, path.group(3)), database).stdout):
                bad["relation"] = relation and "%s: %s" % (database, relation)
