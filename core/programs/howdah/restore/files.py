"""Restores the files of a backup. It can start from reflinks to the member's files."""

import os
import re
import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any, Dict, List, Optional

from howdah.process import Stop, output_of, run, write_synced
from howdah.progress import Meter
from howdah.restore.archive import Backup, Damaged, pgbackrest, pgbackrest_version
from howdah.restore.order import RESTORE
from howdah.restore.seed import seed_copy
from howdah.server.layout import clear_directory, create_copy_directory, has_live_data, link_part, manifest_links, prepare_parts, refuse_shared_parts
from howdah.server.member import MEMBER, program
from howdah.server.resources import processes
from howdah.server.settings import ISOLATION
from howdah.server.space import SpaceWatch

BAD_FORMAT, MISSING_FILE = 29, 55
DAMAGE_CODES = (26, BAD_FORMAT, MISSING_FILE, 95)  # pgBackRest: checksum, format, missing file, decryption


class FileMeter:
    """Follows a restore of files. Small ones cost a request each, and do not become more as a database grows."""

    def __init__(self) -> None:
        self.meter, self.began = Meter(), time.monotonic()
        self.percent = self.large_percent = self.large_seconds = 0.0

    def take(self, line: str, total: int) -> bool:
        """Whether it is the line of a file."""
        share = re.search(r" DETAIL: restore .*?([MGT]B)?, ([\d.]+)%\)", line)
        if share:
            percent = float(share.group(2))
            if " (bundle " not in line and share.group(1):
                self.large_percent += percent - self.percent
                self.large_seconds = time.monotonic() - self.began
            self.percent = percent
            self.meter.update(total, percent)
        return bool(share)

    def transfer_seconds(self) -> float:
        """The part of the time that grows with the data: all of it at the rate of the large files, which come first."""
        elapsed = time.monotonic() - self.began
        return min(elapsed, self.large_seconds * 100 / self.large_percent) if self.large_percent > 0 else elapsed


def manifest_of(backup: Backup) -> str:
    for name in ("backup.manifest", "backup.manifest.copy"):
        result = run(pgbackrest("--stanza=" + RESTORE.stanza, "repo-get", "backup/%s/%s/%s" % (RESTORE.stanza, backup["label"], name)))
        if result.returncode not in DAMAGE_CODES and "[backup:target]" in output_of(result):
            return result.stdout
    raise Damaged()


def run_watched(argv: List[str], directories: List[str], total: int = 0, meter: Optional[FileMeter] = None, **options: Any) -> int:
    """Runs a program that writes to the directories, and returns its exit code.

    pgBackRest's line for each file becomes a report of the progress.
    """
    process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace", start_new_session=True,
                               **options)
    watch = SpaceWatch(directories, lambda: os.killpg(process.pid, signal.SIGKILL))
    meter, is_cut_short = meter or FileMeter(), False
    try:
        for line in process.stdout or []:
            if not meter.take(line, total) and " DETAIL: " not in line:
                print(line, end="")
                # Damage to a block incremental file. A broken connection has the same code, but another message.
                is_cut_short = is_cut_short or bool(re.search(r"ERROR: \[042\]: (.*: )?unexpected eof$", line))
    except BaseException:
        os.killpg(process.pid, signal.SIGKILL)
        raise
    finally:
        process.wait()
        watch.end()
    return BAD_FORMAT if is_cut_short and process.returncode else process.returncode


def prepare_copy(backed_up: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """Returns the copy's directory for each link."""
    if not MEMBER.suffix or (MEMBER.data and os.path.realpath(MEMBER.copy) == os.path.realpath(MEMBER.data)):
        raise Stop("shared-part", MEMBER.copy)
    create_copy_directory(MEMBER.data, MEMBER.copy)
    if os.path.exists(MEMBER.copy + "/postmaster.pid"):
        if run([program("pg_ctl"), "-D", MEMBER.copy, "status"]).returncode == 0:
            sys.exit("a server is running on %s; stop it, then try again" % MEMBER.copy)
        os.unlink(MEMBER.copy + "/postmaster.pid")
    parts = prepare_parts(backed_up)
    refuse_shared_parts()
    if RESTORE.seed and has_live_data():
        seed_copy(parts)
    open(MEMBER.copy + "/PG_VERSION", "a").close()  # without this file, pgBackRest ignores --delta
    return parts


def remove_invalid_standby_names() -> None:
    """Patroni 4.0 writes this value when it bootstraps with strict quorum commit, so the first backup can have it. No server starts with it."""
    line = b"synchronous_standby_names = 'ANY None (*)'\n"
    with suppress(FileNotFoundError), open(MEMBER.copy + "/postgresql.conf", "rb") as file:
        text = file.read()
        if line in text:
            write_synced(file.name, text.replace(line, b""))


def restore_files(backup: Backup, target: List[str], meter: Optional[FileMeter] = None) -> bytes:
    """Returns postgresql.auto.conf as pgBackRest wrote it."""
    backed_up = manifest_links(manifest_of(backup))
    parts = prepare_copy(backed_up)
    maps = ["--link-map=pg_wal=" + part if link == "pg_wal" else "--tablespace-map=%s=%s" % (os.path.basename(link), part)
            for link, part in parts.items() if link in backed_up]
    argv = ["pgbackrest", "--stanza=" + RESTORE.stanza, "--pg1-path=" + MEMBER.copy, "--delta", "--set=" + backup["label"], *maps,
            "--process-max=%d" % (RESTORE.processes or processes()), "--log-level-console=detail", *target,
            *([] if "--type=immediate" in target else ["--target-timeline=current"]),
            *(["--no-checksum-page-error"] if backup.get("error") and pgbackrest_version() >= [2, 60] else []),
            *(["--target-action=promote"] if target else []), "restore"]
    status = run_watched(argv, [MEMBER.copy, *parts.values()], backup.get("info", {}).get("size", 0), meter)
    if status == MISSING_FILE:  # before pgBackRest 2.59, an SFTP socket error has this code too
        status = run_watched(argv, [MEMBER.copy, *parts.values()])
    if status in DAMAGE_CODES:
        raise Damaged()
    if status != 0:
        sys.exit(status)
    if "pg_wal" in parts and "pg_wal" not in backed_up:  # older versions of pgBackRest map only the links that a backup has
        clear_directory(parts["pg_wal"])
        for name in os.listdir(MEMBER.copy + "/pg_wal"):
            shutil.move(MEMBER.copy + "/pg_wal/" + name, parts["pg_wal"])
        link_part("pg_wal", parts["pg_wal"])
    refuse_shared_parts()
    remove_invalid_standby_names()
    # A copy that is started by hand must not archive into the cluster's repository.
    with open(MEMBER.copy + "/postgresql.auto.conf", "rb") as file:
        auto_conf = file.read()
    settings = dict(ISOLATION, unix_socket_directories=MEMBER.copy, hba_file=MEMBER.copy + "/pg_hba.conf", ident_file=MEMBER.copy + "/pg_ident.conf", archive_mode="off")
    lines = "".join("%s = '%s'\n" % (name, value.replace("'", "''")) for name, value in settings.items())
    write_synced(MEMBER.copy + "/postgresql.auto.conf", auto_conf + lines.encode())
    return auto_conf
