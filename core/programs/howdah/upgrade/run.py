"""Runs initdb and pg_upgrade on the copy."""

import glob
import os
import re
import subprocess
from typing import Dict, List

from howdah.process import Stop, output_of, run
from howdah.server.layout import refuse_shared_parts
from howdah.server.member import MEMBER, program
from howdah.server.settings import count_relations, lock_settings, private_server_settings, session_options
from howdah.upgrade.common import add_finding, has_finding, old_control_data, old_program, query_rows
from howdah.upgrade.copy import copy_configuration, copy_last_wal, copy_old_data, create_new_directories, old_copy, sync_copy, unshare_files
from howdah.upgrade.order import UPGRADE


def isolated_settings(scratch: str) -> Dict[str, str]:
    """The servers that pg_upgrade starts have the member's configuration, except for these settings."""
    # Early releases of PostgreSQL 17 reject a limit for slots in binary upgrade mode.
    return dict(private_server_settings(scratch, UPGRADE.old_version), archive_mode="off", max_slot_wal_keep_size="-1", log_statement="none",
                log_min_duration_statement="-1", log_min_error_statement="panic", temp_tablespaces="", default_tablespace="",
                **{"timescaledb.restoring": "on"})


def create_new_cluster(scratch: str) -> None:
    """With the checksums, WAL segment size, encoding and locale of the old one."""
    control = old_control_data(MEMBER.data)
    encoding, collate, ctype, provider, locale = query_rows(5, """
        SELECT pg_encoding_to_char(encoding), datcollate, datctype, more ->> 'datlocprovider', coalesce(more ->> 'datlocale', more ->> 'daticulocale')
        FROM pg_database, to_jsonb(pg_database) AS more WHERE datname = 'template0'""")[0]
    options = ["--encoding=" + encoding, "--lc-collate=" + collate, "--lc-ctype=" + ctype, "--auth=reject", "--username=postgres", "--no-sync",
               "--wal-segsize=%d" % (int(control["Bytes per WAL segment"]) >> 20)]
    options += {"i": ["--locale-provider=icu", "--icu-locale=" + locale], "b": ["--locale-provider=builtin", "--builtin-locale=" + locale]}.get(provider, [])
    if control["Data page checksum version"] != "0":
        options.append("--data-checksums")
    elif UPGRADE.new_version >= 18:
        options.append("--no-data-checksums")
    wal = create_new_directories()
    output_of(run([program("initdb"), "-D", MEMBER.copy, *options, *(["--waldir=" + wal] if wal else [])]))
    copy_configuration(MEMBER.copy, isolated_settings(scratch))


def call_pg_upgrade(scratch: str, old: str, *options: str) -> "subprocess.CompletedProcess[str]":
    os.chdir(scratch)  # it writes scripts into the current directory
    try:
        return run([program("pg_upgrade"), "-b", UPGRADE.old_bin, "-B", MEMBER.bin, "-d", old, "-D", MEMBER.copy, "-U", "postgres", "-s", scratch,
                    "-p", str(MEMBER.port), "-P", str(MEMBER.port ^ 1), *options], PGCTLTIMEOUT="3600", PGOPTIONS=session_options(UPGRADE.old_version))
    finally:
        os.chdir("/")


def pg_upgrade_files(pattern: str) -> Dict[str, str]:
    texts = {}
    for path in glob.glob(glob.escape(MEMBER.copy) + "/pg_upgrade_output.d/*/" + pattern):
        with open(path, encoding="utf-8", errors="replace") as file:
            texts[os.path.basename(path)] = file.read()
    return texts


def pg_upgrade_failure(result: "subprocess.CompletedProcess[str]") -> str:
    """Its own explanation, and the errors in its logs. The statements in those logs can contain passwords, and are left out."""
    explanation = re.split(r"(?m)\bfatal$|^\*failure\*$|\bok$", result.stdout + result.stderr)[-1]
    explanation = re.sub(r"(?s)(A list of|Consult the last few lines|Failure, exiting).*", "", explanation)
    errors = [line for text in pg_upgrade_files("log/*.log").values() for line in re.findall(r"(?m)(?:ERROR|FATAL): +(?!lock file)(.*?)(?: at character \d+)?$", text)]
    return " ".join(explanation.split() + sorted(set(errors))[:3])


def check_with_pg_upgrade(scratch: str) -> None:
    """Against the running server. It stops at the first kind of problem."""
    result = call_pg_upgrade(scratch, MEMBER.data, "--check")
    if result.returncode == 0:
        return
    lists = pg_upgrade_files("*.txt")
    for name, text in lists.items():
        database = ""
        for line in filter(None, map(str.strip, text.splitlines())):
            if line.startswith("In database: "):
                database = line[len("In database: "):]
            elif name in ("tables_using_reg.txt", "tables_using_aclitem.txt"):
                add_finding("column-type", line, "reg*" if "reg" in name else "aclitem", database)
            elif name != "loadable_libraries.txt" or not has_finding("library", "timescaledb"):
                add_finding("pg-upgrade-object", line, pg_upgrade_failure(result), database)
    if not lists:
        add_finding("pg-upgrade", "", pg_upgrade_failure(result))


def restore_lock_settings() -> Dict[str, str]:
    """pg_upgrade creates 1000 objects in a transaction, for which PostgreSQL 19 needs its default lock table.

    The value is raised only if necessary, because replicas start with it and then need a restart.
    """
    control = old_control_data(old_copy())
    connections, needed = int(control["max_connections setting"]), min(128 * 100, 4 * count_relations(old_copy(), first_file=16384))
    if UPGRADE.new_version < 19 or int(control["max_locks_per_xact setting"]) * connections >= needed:
        return {}
    return {"max_locks_per_transaction": str(needed // connections + 1)}


def upgrade_copy_of(source: str, scratch: str, user_files: List[str], first_wal: str = "") -> None:
    """Upgrades a copy of the stopped data directory into the cluster that create_new_cluster() has made."""
    copy_old_data(source, hard_links=UPGRADE.hard_links)
    if UPGRADE.hard_links:
        unshare_files(source, set(user_files))
    copy_last_wal(source, first_wal)
    locks = lock_settings(old_copy(), output_of(run([old_program("pg_controldata"), old_copy()])))
    copy_configuration(old_copy(), dict(isolated_settings(scratch), **locks))
    copy_configuration(MEMBER.copy, dict(isolated_settings(scratch), **restore_lock_settings()))
    print("running pg_upgrade --link")
    result = call_pg_upgrade(scratch, old_copy(), "--link", "--no-sync", "--jobs=%d" % UPGRADE.jobs)
    if result.returncode != 0:
        raise Stop("pg-upgrade", pg_upgrade_failure(result))
    refuse_shared_parts()
    copy_configuration(MEMBER.copy)
    sync_copy()
