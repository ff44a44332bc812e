"""Takes one table or database from a temporary restored data directory. The result is one line, "howdah-extracted JSON" (extract_report.cpp).

Modes:  check  whether the running cluster can take the new table or database; the copy is then its data directory
        load   into the running cluster, on the leader; a failed load leaves nothing there
        dump   into a file on this host
"""

import hashlib
import json
import os
import sys
import tempfile
from typing import Any, Dict, List, Union

from howdah.extract.database import RecoveredDatabase
from howdah.extract.order import EXTRACT
from howdah.extract.table import RecoveredTable, check_table_destination
from howdah.extract.transfer import Connection, MIB, transfer
from howdah.process import Stop, output_of, run, unwind_on_sigterm
from howdah.server.member import MEMBER, program
from howdah.server.private import Server
from howdah.server.settings import lock_settings
from howdah.server.sql import sql_name

ORDERS = [EXTRACT]
MOST_NAMES = 50  # in one list of the result; the last entry counts the rest


def checked_leader() -> Connection:
    live = Connection(MEMBER.live_socket, "postgres")
    if live.column("SELECT pg_is_in_recovery()")[0]:
        raise Stop("extract-not-leader", "")
    if EXTRACT.table:
        check_table_destination(live)
    elif live.has_database(EXTRACT.new_name):
        raise Stop("extract-exists", sql_name(EXTRACT.new_name))
    return live


def dump_to_file(source: Connection, selection: List[str]) -> Dict[str, Any]:
    try:
        transfer(source, selection)
    except BaseException:
        if os.path.exists(EXTRACT.file):
            os.unlink(EXTRACT.file)
        raise
    digest = hashlib.sha256()
    with open(EXTRACT.file, "rb") as file:
        for block in iter(lambda: file.read(MIB), b""):
            digest.update(block)
    return {"bytes": os.path.getsize(EXTRACT.file), "sha256": digest.hexdigest()}


def extract(socket: str) -> Dict[str, Any]:
    if not Connection(socket, "postgres").has_database(EXTRACT.database):
        raise Stop("extract-missing", sql_name(EXTRACT.database))
    source = Connection(socket, EXTRACT.database)
    # The locks of a prepared transaction would block the dump.
    source.execute("".join(source.column("SELECT format('ROLLBACK PREPARED %L;', gid) FROM pg_prepared_xacts WHERE database = current_database()")))
    subject: Union[RecoveredTable, RecoveredDatabase] = RecoveredTable(source) if EXTRACT.table else RecoveredDatabase(source)
    if EXTRACT.mode == "load":
        subject.load(checked_leader())
    else:
        subject.report.update(dump_to_file(source, subject.dump_selection() if isinstance(subject, RecoveredTable) else []))
    for names in subject.report.values():
        if isinstance(names, list) and len(names) > MOST_NAMES and isinstance(names[0], str):
            names[MOST_NAMES:] = ["(+%d)" % (len(names) - MOST_NAMES)]
    return subject.report


def main() -> None:
    unwind_on_sigterm()
    if EXTRACT.mode == "check":
        checked_leader()
        return
    with tempfile.TemporaryDirectory(prefix="howdah-extract.") as scratch:
        # Reading sets hint bits, which writes WAL and unshares the blocks of a reflink copy. That WAL is discarded.
        locks = lock_settings(MEMBER.copy, output_of(run([program("pg_controldata"), MEMBER.copy])))
        server = Server(scratch, watched=True, archive_command="true", autovacuum="off", **locks)
        try:
            if not server.opens():
                sys.exit(1)
            sys.stdout.write("howdah-extracted %s\n" % json.dumps(extract(server.socket)))  # one write: another thread prints the log
        finally:
            server.stop()
