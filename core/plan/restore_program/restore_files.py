"""Restores the files of a backup. With the key "seed" in the order, it starts from reflinks to the member's files."""

import os
import re
import shutil
import signal
import subprocess
import sys
import time
from typing import Any, Dict, List

from restore_common import Backup, COPY, Damaged, ORDER, Stop, output_of, pgbackrest, program, run, write_synced
from restore_layout import LIVE, SUFFIX, clear_directory, create_copy_directory, has_live_data, link_part, manifest_links, prepare_parts, refuse_shared_parts
from restore_seed import seed_copy
from restore_settings import ISOLATION
from restore_space import SpaceWatch

DAMAGE_CODES = (26, 29, 55, 95)  # pgBackRest: checksum, format, missing file, decryption


def links_in_backup(backup: Backup) -> Dict[str, Dict[str, str]]:
    for name in ("backup.manifest", "backup.manifest.copy"):
        result = run(pgbackrest("repo-get", "backup/%s/%s/%s" % (ORDER["stanza"], backup["label"], name)))
        if result.returncode not in DAMAGE_CODES and "[backup:target]" in output_of(result):
            return manifest_links(result.stdout)
    raise Damaged()


def run_watched(argv: List[str], directories: List[str], total: int = 0, **options: Any) -> int:
    """Runs a program that writes to the directories, and returns its exit code.

    pgBackRest's line for each file becomes "howdah-progress DONE TOTAL RATE", in bytes and bytes per second.
    """
    process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace", start_new_session=True,
                               **options)
    watch = SpaceWatch(directories, lambda: os.killpg(process.pid, signal.SIGKILL))
    began, reported = time.monotonic(), 0.0
    try:
        for line in process.stdout or []:
            share = re.search(r" DETAIL: restore .*, ([\d.]+)%\)", line)
            if share and time.monotonic() - reported >= 2:
                reported, done = time.monotonic(), total * float(share.group(1)) / 100
                print("howdah-progress %d %d %d" % (done, total, done / (reported - began) if reported - began >= 1 else 0))
            elif " DETAIL: " not in line:
                print(line, end="")
    except BaseException:
        os.killpg(process.pid, signal.SIGKILL)
        raise
    finally:
        process.wait()
        watch.end()
    return process.returncode


def prepare_copy(backed_up: Dict[str, Dict[str, str]]) -> Dict[str, str]:
    """Returns the copy's directory for each link."""
    if not SUFFIX or (LIVE and os.path.realpath(COPY) == os.path.realpath(LIVE)):
        raise Stop("shared-part", COPY)
    create_copy_directory(LIVE, COPY)
    if os.path.exists(COPY + "/postmaster.pid"):
        if run([program("pg_ctl"), "-D", COPY, "status"]).returncode == 0:
            sys.exit("a server is running on %s; stop it, then try again" % COPY)
        os.unlink(COPY + "/postmaster.pid")
    parts = prepare_parts(backed_up)
    refuse_shared_parts()
    if ORDER.get("seed") and has_live_data():
        seed_copy(parts)
    open(COPY + "/PG_VERSION", "a").close()  # without this file, pgBackRest ignores --delta
    return parts


def restore_files(backup: Backup, target: List[str]) -> bytes:
    """Returns postgresql.auto.conf as pgBackRest wrote it."""
    backed_up = links_in_backup(backup)
    parts = prepare_copy(backed_up)
    maps = ["--link-map=pg_wal=" + part if link == "pg_wal" else "--tablespace-map=%s=%s" % (os.path.basename(link), part)
            for link, part in parts.items() if link in backed_up]
    argv = ["pgbackrest", "--stanza=" + ORDER["stanza"], "--pg1-path=" + COPY, "--delta", "--set=" + backup["label"], *maps,
            "--log-level-console=detail", *target, *([] if "--type=immediate" in target else ["--target-timeline=current"]),
            *(["--target-action=promote"] if target else []), "restore"]
    status = run_watched(argv, [COPY, *parts.values()], backup.get("info", {}).get("size", 0))
    if status in DAMAGE_CODES:
        raise Damaged()
    if status != 0:
        sys.exit(status)
    if "pg_wal" in parts and "pg_wal" not in backed_up:  # older versions of pgBackRest map only the links that a backup has
        clear_directory(parts["pg_wal"])
        for name in os.listdir(COPY + "/pg_wal"):
            shutil.move(COPY + "/pg_wal/" + name, parts["pg_wal"])
        link_part("pg_wal", parts["pg_wal"])
    refuse_shared_parts()
    # A copy that is started by hand must not archive into the cluster's repository.
    with open(COPY + "/postgresql.auto.conf", "rb") as file:
        auto_conf = file.read()
    settings = dict(ISOLATION, unix_socket_directories=COPY, hba_file=COPY + "/pg_hba.conf", ident_file=COPY + "/pg_ident.conf", archive_mode="off")
    lines = "".join("%s = '%s'\n" % (name, value.replace("'", "''")) for name, value in settings.items())
    write_synced(COPY + "/postgresql.auto.conf", auto_conf + lines.encode())
    return auto_conf
