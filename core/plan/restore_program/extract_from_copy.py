"""Takes one table or database from a temporary restored data directory. Requires Python 3.6 or later, and continues as postgres.

The only argument is the JSON object that core/workflow/extract/extract_workflow.cpp builds. The modes:
  check   whether the running cluster can take the new table or database; "copy" is then its data directory
  load    into the running cluster, on the leader; a failed load leaves nothing there
  dump    into a file on this host

The result is one line, "howdah-extracted JSON" (extract_report.cpp) or "howdah-error CODE DETAIL" (core/run/diagnosis/extract_patterns.cpp).
"""

import hashlib
import json
import os
import signal
import sys
import tempfile
from typing import Any, Dict, List, Union

from restore_common import COPY, ORDER, Stop, output_of, program, run
from restore_database import RecoveredDatabase
from restore_server import Server
from restore_settings import lock_settings
from restore_table import RecoveredTable, check_table_destination
from restore_transfer import Connection, MIB, sql_name, transfer

LONGEST_LIST = 20


def checked_leader() -> Connection:
    live = Connection(ORDER["live_socket"], "postgres")
    if live.column("SELECT pg_is_in_recovery()")[0]:
        raise Stop("extract-not-leader", "")
    if ORDER["table"]:
        check_table_destination(live)
    elif live.has_database(ORDER["new_name"]):
        raise Stop("extract-exists", sql_name(ORDER["new_name"]))
    return live


def dump_to_file(source: Connection, selection: List[str]) -> Dict[str, Any]:
    try:
        transfer(source, selection)
    except BaseException:
        if os.path.exists(ORDER["file"]):
            os.unlink(ORDER["file"])
        raise
    digest = hashlib.sha256()
    with open(ORDER["file"], "rb") as file:
        for block in iter(lambda: file.read(MIB), b""):
            digest.update(block)
    return {"bytes": os.path.getsize(ORDER["file"]), "sha256": digest.hexdigest()}


def extract(socket: str) -> Dict[str, Any]:
    if not Connection(socket, "postgres").has_database(ORDER["database"]):
        raise Stop("extract-missing", sql_name(ORDER["database"]))
    source = Connection(socket, ORDER["database"])
    subject: Union[RecoveredTable, RecoveredDatabase] = RecoveredTable(source) if ORDER["table"] else RecoveredDatabase(source)
    if ORDER["mode"] == "load":
        subject.load(checked_leader())
    else:
        subject.report.update(dump_to_file(source, subject.selection() if isinstance(subject, RecoveredTable) else []))
    return {key: value[:LONGEST_LIST] if isinstance(value, list) and key != "missing" else value for key, value in subject.report.items()}


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # a canceled run cleans up
    try:
        if ORDER["mode"] == "check":
            checked_leader()
            return
        with tempfile.TemporaryDirectory(prefix="howdah-extract.") as scratch:
            # Reading sets hint bits, which writes WAL and unshares the blocks of a reflink copy. That WAL is discarded.
            locks = lock_settings(COPY, output_of(run([program("pg_controldata"), COPY])))
            server = Server(scratch, watched=True, archive_command="true", autovacuum="off", **locks)
            try:
                if not server.opens():
                    sys.exit(1)
                sys.stdout.write("howdah-extracted %s\n" % json.dumps(extract(server.socket)))  # one write: another thread prints the log
            finally:
                server.stop()
    except Stop as stop:
        sys.exit("howdah-error %s %s" % (stop.args[0], stop.args[1].replace("\n", " ")))


main()
