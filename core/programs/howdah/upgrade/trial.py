"""Restores the running leader's schema into the new version, as pg_upgrade would. pg_upgrade --check does not do that."""

import os
import re
import subprocess
import time
from typing import Dict, List

from howdah.server.member import MEMBER, program, session
from howdah.server.private import Server
from howdah.upgrade.common import add_finding, database_names, has_finding, query_rows
from howdah.upgrade.order import UPGRADE


def pipe_into_trial(dump: List[str], restore: List[str], socket: str, database: str) -> str:
    """Returns the messages of the restore. The dump can contain passwords, so it is never stored."""
    def environment(host: str) -> Dict[str, str]:
        return dict(os.environ, LC_ALL="C", PGDATABASE=database, **session(host))

    source = subprocess.Popen([*dump, "--binary-upgrade", "--quote-all-identifiers", "--lock-wait-timeout=60s", "-w"], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, env=environment(MEMBER.live_socket))
    target = subprocess.Popen(restore, stdin=source.stdout, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, env=environment(socket))
    if source.stdout:
        source.stdout.close()
    messages = target.communicate()[1].decode("utf-8", "replace")
    errors = source.stderr.read().decode("utf-8", "replace") if source.stderr else ""
    if source.wait() != 0:
        add_finding("dump", "", errors or messages, database)
    elif target.returncode != 0 and "ERROR: " not in messages:
        add_finding("dump", "", messages[-400:], database)
    return messages


def restore_database_schema(socket: str, database: str) -> None:
    """pg_dump locks every table, and must leave half of the leader's lock table to the applications."""
    tables, locks = map(int, query_rows(2, """SELECT count(*), current_setting('max_locks_per_transaction')::int8 * current_setting('max_connections')::int8
                                              FROM pg_class WHERE relkind IN ('r', 'p') AND oid >= 16384""", database)[0])
    if tables > locks // (4 if UPGRADE.old_version >= 19 else 2):
        add_finding("many-tables", str(tables), "", database)
        return
    replaces = ["--clean"] if database in ("template1", "postgres") else []
    restore = [program("pg_restore"), "--verbose", "--create", *replaces, "--no-tablespaces", "-d", "postgres" if database == "template1" else "template1"]
    messages = pipe_into_trial([program("pg_dump"), "--schema-only", "--format=custom"], restore, socket, database)
    failed: List[str] = []
    subject = ""
    for line in messages.splitlines():
        creating, error = re.match(r'pg_restore: creating ([A-Z ]+) "(.*)"$', line), re.match(r"pg_restore: error: .*?ERROR: +(.*)", line)
        if creating:
            subject = "%s %s" % (creating.group(1).lower(), creating.group(2))
        elif error:
            cause = error.group(1)
            is_consequence = (any(re.search(r"(?<!\w)%s(?!\w)" % re.escape(name), cause + " " + subject) for name in failed)
                              or (has_finding("library", "timescaledb") and "could not access file" in cause))
            failed.append(re.sub(r"\(.*", "", subject.partition(".")[2] or subject) or cause)
            if not is_consequence:
                add_finding(*(("newer-minor", "") if "pg_attver" in cause else ("schema", subject)), cause, database)


def report_stranded_extensions(socket: str, database: str) -> None:
    for name, versions in query_rows(2, """
            SELECT name, installed_version || ' ' || default_version FROM pg_available_extensions WHERE installed_version <> default_version
                AND NOT EXISTS (SELECT FROM pg_extension_update_paths(name) WHERE source = installed_version AND target = default_version AND path <> '')""",
                                     database, socket):
        add_finding("extension-path", name, versions, database)


def restore_schema(scratch: str) -> float:
    """Returns the seconds that it took."""
    server = Server(scratch, "-b", watched=True, archive_command="/bin/true", fsync="off")  # -b: binary upgrade mode
    try:
        if not server.opens():
            add_finding("server", "", "".join(line for line in server.lines if "FATAL" in line))
            return 0
        began = time.monotonic()
        roles = pipe_into_trial([program("pg_dumpall"), "--globals-only", "--no-tablespaces", "--no-role-passwords"], [program("psql"), "-Xq"], scratch, "postgres")
        for error in re.findall(r"ERROR: +(.*)", roles):
            add_finding("roles", "", error)
        for database in database_names():
            print("restoring the schema of database " + ascii(database))
            restore_database_schema(scratch, database)
        seconds = time.monotonic() - began
        for database in database_names(scratch):
            report_stranded_extensions(scratch, database)
        return seconds
    finally:
        server.stop()
