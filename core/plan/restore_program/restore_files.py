"""Restores the files of a backup."""

import os
import subprocess
import sys
from typing import List

from restore_common import Backup, COPY, Damaged, ORDER, output_of, program, run, write_synced
from restore_server import ISOLATION

DAMAGE_CODES = (26, 29, 55, 95)  # pgBackRest: checksum, format, missing file, decryption


def restore_files(backup: Backup, target: List[str]) -> bytes:
    """Returns postgresql.auto.conf as pgBackRest wrote it."""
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
        auto_conf = file.read()
    settings = dict(ISOLATION, unix_socket_directories=COPY, hba_file=COPY + "/pg_hba.conf", archive_mode="off")
    lines = "".join("%s = '%s'\n" % (name, value.replace("'", "''")) for name, value in settings.items())
    write_synced(COPY + "/postgresql.auto.conf", auto_conf + lines.encode())
    return auto_conf
