"""Turns a copy of a member's stopped data into a replica of the restored leader, with pg_rewind.

After any failure, the caller removes the copy and the member is reinitialized.
"""

import os
import re
import subprocess
import sys
import tempfile
from typing import Dict, List, Tuple

from howdah.order import Order
from howdah.process import Stop, output_of, run, write_synced
from howdah.restore.archive import fetch_command
from howdah.restore.files import run_watched
from howdah.restore.order import RESTORE, select_repository
from howdah.server.layout import clear_directory, copy_directories, create_copy_directory, create_part, links_of, point_link, refuse_shared_parts, remove_unlinked_parts
from howdah.server.member import MEMBER, patroni_settings, program
from howdah.server.sandbox import confined_environment, confinement
from howdah.server.settings import major_version, session_options
from howdah.wal import parse_history

NEWEST_HISTORY = r"""SELECT convert_from(pg_read_binary_file('pg_wal/' || max(name)), 'SQL_ASCII') FROM pg_ls_dir('pg_wal', true, false) name
                     WHERE name ~ '^[0-9A-F]{8}\.history$'"""


class RewindOrder(Order):
    original: str  # the directory to copy; "" = the copy exists already
    source: str  # the leader's address


REWIND = RewindOrder()
ORDERS = [RESTORE, REWIND]


def copy_entries(source: str, destination: str, without: List[str]) -> None:
    """Links are left out, because they lead back to the original."""
    entries = [source + "/" + name for name in os.listdir(source) if name not in without and not os.path.islink(source + "/" + name)]
    if entries and run_watched(["cp", "-a", "--reflink=auto", "-t", destination, *entries], [destination]) != 0:
        sys.exit("could not copy " + source)


def copy_original(original: str) -> None:
    kept_suffix = original[len(MEMBER.data):]
    create_copy_directory(MEMBER.data, MEMBER.copy)
    os.chmod(MEMBER.copy, os.stat(original).st_mode & 0o777)
    os.mkdir(MEMBER.copy + "/pg_tblspc", 0o700)
    copy_entries(original, MEMBER.copy, ["pg_tblspc"])
    copy_entries(original + "/pg_tblspc", MEMBER.copy + "/pg_tblspc", [])
    for link, kept in links_of(original).items():
        if not kept.endswith(kept_suffix):
            raise Stop("shared-part", original + "/" + link)
        part = create_part(kept[:-len(kept_suffix)])
        point_link(link, part)
        copy_entries(kept, part, [])


def source_connection(scratch: str) -> str:
    """As Patroni connects for pg_rewind. The password is in a file."""
    account: Dict[str, str] = dict(patroni_settings()["authentication"]["rewind"])
    password = re.sub(r"([\\:])", r"\\\1", str(account.pop("password")))
    write_synced(scratch + "/pgpass", ("*:*:*:*:%s\n" % password).encode())
    os.chmod(scratch + "/pgpass", 0o600)
    account.update(user=account.pop("username"), host=REWIND.source, port=str(MEMBER.port), dbname="postgres", passfile=scratch + "/pgpass",
                   connect_timeout="30", target_session_attrs="any", options=session_options(major_version(MEMBER.copy), is_superuser=False))
    return " ".join("%s='%s'" % (key, re.sub(r"([\\'])", r"\\\1", str(value))) for key, value in account.items())


def timeline_ends(history: str) -> List[Tuple[int, int]]:
    return [(fork.timeline, fork.lsn) for fork in parse_history(history)]


def divergence_is_listed_first(source: List[Tuple[int, int]], target: List[Tuple[int, int]]) -> bool:
    """pg_rewind compares only the first entries that differ. After a recovery to before an earlier fork, a later entry has a lower position."""
    common = next((index for index, (ours, theirs) in enumerate(zip(source, target)) if ours != theirs), min(len(source), len(target)))
    first = [lsn for _, lsn in source[common:common + 1] + target[common:common + 1]]
    return not first or min(first) == min(lsn for _, lsn in source[common:] + target[common:])


def query_source(connection: str, statement: str) -> "subprocess.CompletedProcess[str]":
    return run([program("psql"), "-XAtqw", "-v", "ON_ERROR_STOP=1", "-d", connection], statement)


def check_histories(connection: str) -> None:
    source = output_of(query_source(connection, NEWEST_HISTORY))
    names = sorted(name for name in os.listdir(MEMBER.copy + "/pg_wal") if name.endswith(".history"))
    with open(MEMBER.copy + "/pg_wal/" + names[-1] if names else os.devnull, errors="replace") as file:
        if not divergence_is_listed_first(timeline_ends(source), timeline_ends(file.read())):
            sys.exit("pg_rewind cannot find where the timelines diverge")


def rewind(scratch: str) -> None:
    if REWIND.original:
        copy_original(REWIND.original)
    for path in (MEMBER.copy + "/" + name for name in os.listdir(MEMBER.copy) if name != "pg_wal"):
        if os.path.islink(path):
            os.unlink(path)
    refuse_shared_parts()
    connection, directories = source_connection(scratch), copy_directories()
    check_histories(connection)
    with open(MEMBER.copy + "/postgresql.conf", "a") as file:  # Patroni rewrites this file before it starts the server
        file.write("\nrestore_command = '%s'\n" % fetch_command().replace("\\", "\\\\").replace("'", "''"))
    # It can write only to the copy. If the leader has a tablespace that this member lacks, it fails instead of using the live path.
    protected = [REWIND.original, *links_of(REWIND.original).values()] if REWIND.original else []
    confine = confinement({directory: directory for directory in [scratch, *directories]}, protected)
    argv = [program("pg_rewind"), "--target-pgdata=" + MEMBER.copy, "--source-server=" + connection, "--restore-target-wal", "--no-ensure-shutdown"]
    if run_watched(argv, directories, preexec_fn=confine, env=confined_environment(scratch)) != 0:
        sys.exit("pg_rewind failed")
    # The member opens only once it has replayed to the leader's insert position. After a WAL switch, that takes one more record.
    query_source(connection, "SET synchronous_commit = local; SELECT txid_current()")
    clear_directory(MEMBER.copy + "/pg_replslot")  # pg_rewind leaves the slots if there was nothing to rewind
    remove_unlinked_parts(directories[1:])
    refuse_shared_parts()
    write_synced(MEMBER.copy + "/standby.signal", b"")
    output_of(run(["sync", "-f", *copy_directories()]))  # pg_rewind does not sync if there was nothing to rewind


def main() -> None:
    select_repository(RESTORE.repository)
    with tempfile.TemporaryDirectory(prefix="howdah-rewind.") as scratch:
        try:
            rewind(scratch)
        except (Stop, subprocess.SubprocessError) as error:
            sys.exit("cannot rewind: " + " ".join(error.args))
