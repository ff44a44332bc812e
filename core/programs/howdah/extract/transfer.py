"""Connections to the restored and the running server, and pg_dump and pg_restore between them."""

import contextlib
import json
import os
import pathlib
import re
import subprocess
import tempfile
from typing import IO, Any, Dict, Iterable, List, Optional, cast

from howdah.compare.data import PLANNING_SQL
from howdah.extract.order import EXTRACT
from howdah.process import Stop
from howdah.server.member import MEMBER, program, psql, session
from howdah.server.space import reserve_of
from howdah.server.sql import sql_string, tool_error

MIB = 1 << 20


class Connection:
    """One database of a server. Each call opens a session of its own."""

    def __init__(self, socket: str, database: str) -> None:
        self.socket = socket
        self.database = database
        self.computing: Dict[str, str] = {}  # the settings with which a load computes values
        # In the restored data, the application's event triggers must not block or react to the renaming.
        self.settings = "SET client_encoding = 'UTF8'; " + ("" if socket == MEMBER.live_socket else "SET session_replication_role = replica; ")

    def execute(self, statements: str) -> str:
        result = psql(self.socket, self.settings + statements, self.database)
        if result.returncode != 0:
            raise Stop("extract-failed", tool_error(result.stderr))
        return result.stdout

    def rows(self, query: str) -> List[Dict[str, Any]]:
        return list(json.loads(self.execute("SELECT coalesce(json_agg(result), '[]') FROM (%s) result" % query).rstrip("\0")))

    def column(self, query: str) -> List[Any]:
        return [next(iter(row.values())) for row in self.rows(query)]

    def has_database(self, name: str) -> bool:
        return bool(self.rows("SELECT oid FROM pg_database WHERE datname = " + sql_string(name)))

    def count_rows(self, tables: List[str]) -> int:
        return sum(map(int, self.execute(PLANNING_SQL + "".join("SELECT count(*) FROM %s;" % table for table in tables)).split("\0")[:-1]))

    def sizes(self, condition: str) -> Dict[str, int]:
        """Bytes by tablespace, of the tables that meet the condition and their indexes."""
        return {row["spcname"]: row["size"] for row in self.rows(
            "SELECT spcname, sum(pg_table_size(c.oid))::int8 AS size FROM pg_class c LEFT JOIN pg_index ON indexrelid = c.oid "
            "JOIN pg_database d ON datname = current_database() JOIN pg_tablespace t ON t.oid = coalesce(nullif(reltablespace, 0), dattablespace) "
            "WHERE relkind IN ('r', 'm', 'i') AND relnamespace <> 'pg_toast'::regnamespace AND coalesce(indrelid, c.oid) %s GROUP BY 1" % condition)}

    def reordered_tables(self, condition: str) -> List[str]:
        """Of the tables whose OID meets the condition. A dump creates an inheritance child with the columns of its parents first."""
        tables = {row["name"]: row for row in self.rows(
            "SELECT oid::regclass::text AS name, "
            "ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) AS columns, "
            "ARRAY(SELECT inhparent::regclass::text FROM pg_inherits WHERE inhrelid = c.oid AND inhparent {0} ORDER BY inhseqno) AS parents "
            "FROM pg_class c WHERE relkind IN ('r', 'f') AND NOT relispartition AND oid {0} "
            "AND oid IN (SELECT unnest(ARRAY[inhrelid, inhparent]) FROM pg_inherits)".format(condition))}

        def dumped_columns(name: str) -> List[str]:
            return list(dict.fromkeys([column for parent in tables[name]["parents"] for column in dumped_columns(parent)] + tables[name]["columns"]))

        return sorted(name for name, table in tables.items() if dumped_columns(name) != table["columns"])

    def start(self, tool: str, options: List[str], **streams: Any) -> "subprocess.Popen[bytes]":
        # A bare name that contains "=" would be read as a connection string.
        database = "dbname='%s'" % self.database.replace("\\", "\\\\").replace("'", "\\'")
        argv = [program(tool), "-w", "-d", database, *options]
        # The names are in UTF-8. Otherwise the data keeps its encoding, because a database in SQL_ASCII can hold any bytes.
        encoding = {"PGCLIENTENCODING": "UTF8"} if re.search("[^ -~]", "".join(options)) else {}
        # A session does not start with a text search configuration that is missing.
        settings = {name: re.sub(r"([\\ ])", r"\\\1", value) for name, value in self.computing.items() if name != "default_text_search_config"}
        return subprocess.Popen([word.encode("utf-8", "surrogateescape") for word in argv], **streams,
                                env=dict(os.environ, LC_ALL="C", **session(self.socket, lc_monetary="C", array_nulls="on", **settings), **encoding))


def spare_bytes(folder: str) -> int:
    """The free space of a disk, less a reserve for the running server."""
    disk = os.statvfs(folder)
    return disk.f_bavail * disk.f_frsize - reserve_of(disk.f_blocks * disk.f_frsize)


def live_folders(live: Connection) -> Dict[str, str]:
    """The directory of each tablespace, and under the name "" that of the WAL."""
    data = live.column("SELECT current_setting('data_directory')")[0]
    folders = {row["spcname"]: row["path"] or data for row in live.rows("SELECT spcname, pg_tablespace_location(oid) AS path FROM pg_tablespace")}
    return {**folders, "": data + "/pg_wal/"}


def require_load_space(live: Connection, sizes: Dict[str, int]) -> None:
    folders = live_folders(live)
    wal = min(sum(sizes.values()), live.column("SELECT pg_size_bytes(current_setting('max_wal_size'))")[0])
    needs: Dict[int, int] = {}
    for tablespace, size in [*sizes.items(), ("", wal)]:
        folder = folders.get(tablespace, folders["pg_default"])
        device = os.stat(folder).st_dev
        needs[device] = needs.get(device, 0) + size
        if needs[device] > spare_bytes(folder):
            raise Stop("extract-space", "%d MiB %s" % (needs[device] // MIB + 1, folder))
    for replica, free in sorted(EXTRACT.replica_space.items()):
        if sizes.get("pg_default", 0) + 64 * MIB > free:
            raise Stop("extract-space", "%d MiB %s" % (sizes.get("pg_default", 0) // MIB + 64, replica))


def await_tools(processes: List["subprocess.Popen[bytes]"], folders: List[str]) -> None:
    """Terminates them before they fill one of these disks."""
    try:
        for process in reversed(processes):
            while process.poll() is None:
                full = next((folder for folder in folders if spare_bytes(folder) < 0), None)
                if full:
                    raise Stop("extract-full", full)
                try:
                    process.wait(0.5)
                except subprocess.TimeoutExpired:
                    pass
    finally:
        for process in processes:
            process.terminate()
            process.wait()


def transfer(source: Connection, selection: List[str], target: Optional[Connection] = None) -> None:
    """Dumps into the target, or without one into the order's file. pg_restore fails on a dump that ends early."""
    options = ["--format=custom", "--strict-names", "--no-subscriptions", *selection]
    with tempfile.TemporaryFile() as errors:
        if target is None:
            with open(os.open(EXTRACT.file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
                processes = [source.start("pg_dump", options, stdout=file, stderr=errors)]
            await_tools(processes, [EXTRACT.file])
        else:
            folders = list(live_folders(target).values())
            dump = source.start("pg_dump", options + ["--compress=0"], stdout=subprocess.PIPE, stderr=errors)
            processes = [dump, target.start("pg_restore", ["--exit-on-error"], stdin=dump.stdout, stderr=errors)]
            if dump.stdout:
                dump.stdout.close()  # pg_dump ends when pg_restore does
            await_tools(processes, folders)
        require_success(processes[-1:], errors)


def transfer_schema(source: Connection, live: Connection, after_extensions: str) -> None:
    """Creates the source's database with what precedes its data. A dump does not have the functions of extensions, so
    `after_extensions` can change them before a table's definition calls one."""
    created = Connection(live.socket, source.database)
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as errors:
        archive, listing = folder + "/dump", pathlib.Path(folder, "list")

        def run(connection: Connection, tool: str, *options: str, output: Optional[IO[bytes]] = None) -> None:
            processes = [connection.start(tool, list(options), stdout=output, stderr=errors)]
            await_tools(processes, [])
            require_success(processes, errors)

        def restore(target: Connection, lines: Iterable[bytes], *options: str) -> None:
            listing.write_bytes(b"".join(lines))
            run(target, "pg_restore", "--exit-on-error", "--use-list=%s" % listing, *options, archive)

        run(source, "pg_dump", "--format=custom", "--no-subscriptions", "--create", "--section=pre-data", "--file=" + archive)
        with listing.open("wb") as file:
            run(live, "pg_restore", "--list", "--create", archive, output=file)
        entries = listing.read_bytes().splitlines(keepends=True)
        split = max((at + 1 for at, line in enumerate(entries) if re.match(br"\d+; \d+ \d+ EXTENSION ", line)), default=0)
        # pg_restore takes the entries about the database itself only with --create.
        own = (line for line in entries[split:] if re.match(br"\d+; \d+ \d+ (DATABASE |(ACL|COMMENT|SECURITY LABEL) - DATABASE )", line))
        restore(live, [*entries[:split], *own], "--create")
        created.execute(after_extensions)
        restore(created, entries[split:])


def transfer_in_transaction(source: Connection, selection: List[str], target: Connection, before: str, after: str) -> str:
    """Loads the dump between the statements, and commits only if it is complete. Returns the output of `after`."""
    folders = list(live_folders(target).values())
    with tempfile.TemporaryFile() as errors, tempfile.TemporaryFile() as output:
        load = target.start("psql", ["-XAtq", "-v", "ON_ERROR_STOP=1"], stdin=subprocess.PIPE, stdout=output, stderr=errors)
        processes, pipe = [load], cast(IO[bytes], load.stdin)
        try:
            with contextlib.suppress(BrokenPipeError), open(os.dup(pipe.fileno()), "wb") as script:
                script.write(("\\o /dev/null\nBEGIN; SET client_encoding = 'UTF8'; SET search_path = pg_catalog; SET standard_conforming_strings = on;\n"
                              + before).encode("utf-8"))
                script.flush()
                processes.append(source.start("pg_dump", ["--strict-names", "--no-subscriptions", *selection], stdout=pipe, stderr=errors))
                await_tools(processes[1:], folders)
                if processes[1].returncode == 0:
                    script.write(("SET client_encoding = 'UTF8';\n\\o\n" + after + "COMMIT;\n").encode("utf-8"))
            pipe.close()
            await_tools([load], folders)
        finally:
            load.terminate()
            load.wait()
        require_success(processes, errors)
        output.seek(0)
        return output.read().decode("utf-8", "replace")


def require_success(processes: List["subprocess.Popen[bytes]"], errors: IO[bytes]) -> None:
    code = next((process.returncode for process in processes if process.returncode != 0), 0)
    if code == 0:
        return
    errors.seek(0)
    text = errors.read().decode("utf-8", "replace")
    print(text, end="")
    # A function can need another search path than the one that it is pinned to.
    caller = re.search(r'(?s)does not exist.*?CONTEXT: +(?:PL/pgSQL function ([^\n]*?) line|SQL function "([^\n]*?)")', text)
    if caller:
        raise Stop("extract-search-path", "%s: %s" % (caller.group(1) or caller.group(2), tool_error(text)))
    raise Stop("extract-failed", tool_error(text) or "exit code %d" % code)
