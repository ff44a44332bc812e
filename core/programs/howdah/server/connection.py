"""Sessions on a server, and PostgreSQL's client programs."""

import json
import os
import subprocess
from typing import Any, Dict, List, NamedTuple, Optional

from howdah.process import Stop
from howdah.server.member import program, session
from howdah.server.sql import conninfo_word, tool_error

Row = Dict[str, Any]

# Two servers must write and read every value, and parse every query, in the same form.
TEXT_FORM = dict(search_path="pg_catalog", DateStyle="ISO", IntervalStyle="postgres", TimeZone="GMT", bytea_output="hex", lc_monetary="C",
                 extra_float_digits="3", xmloption="content", row_security="off", client_min_messages="warning", standard_conforming_strings="on",
                 array_nulls="on", quote_all_identifiers="off", jit="off")
PSQL = ["-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse"]


def options_of(settings: Dict[str, str]) -> str:
    return "".join(" -c %s=%s" % pair for pair in settings.items())


class Server:
    """Each call opens a session of its own. The database "" is the default one. `code` is that of its errors."""

    def __init__(self, label: str, code: str) -> None:
        self.label, self.code = label, code
        self.conninfo = ""
        self.variables: Dict[str, str] = {}
        self.psql_options = ""
        self.version = 0

    def connect_locally(self, socket: str, **settings: str) -> "Server":
        """The statements can contain passwords, and are not logged. Triggers fire only in pg_restore, which TimescaleDB relies on."""
        unlogged = {"log_statement": "none", "log_min_duration_statement": "-1", "log_min_error_statement": "panic", "pg_stat_statements.track_utility": "off"}
        self.conninfo = "dbname=postgres connect_timeout=60"
        self.variables = session(socket, synchronous_commit="local", lc_monetary="C", array_nulls="on", **unlogged, **settings)
        self.version = int(self.execute("SHOW server_version_num")) // 10000
        self.variables["PGOPTIONS"] += " -c event_triggers=off" * (self.version >= 17)
        self.psql_options = options_of(dict(TEXT_FORM, session_replication_role="replica"))
        return self

    def with_defaults(self) -> "Server":
        """Its sessions have the settings that any other client gets, but no time limit."""
        plain = Server(self.label, self.code)
        plain.conninfo, plain.variables = self.conninfo, dict(self.variables, PGOPTIONS="-c statement_timeout=0")
        return plain

    def start(self, tool: str, database: str, options: List[str], **streams: Any) -> "subprocess.Popen[bytes]":
        """pg_dump keeps the encoding of the data, because a database in SQL_ASCII can hold any bytes."""
        argv = [program(tool), "-w", "-d", self.conninfo + (conninfo_word("dbname", database) if database else ""), *options]
        variables = {name: value for name, value in os.environ.items() if name not in ("PGTZ", "PGDATESTYLE")}
        variables.update(LC_ALL="C", PGAPPNAME="howdah_" + self.code.split("-")[0], **self.variables)
        if tool == "psql":
            variables.update(PGCLIENTENCODING="UTF8", PGOPTIONS=variables.get("PGOPTIONS", "") + self.psql_options)
        return subprocess.Popen([word.encode("utf-8", "surrogateescape") for word in argv], **streams, env=variables)

    def attempt(self, statements: str, database: str = "", limit: Optional[int] = 600) -> "subprocess.CompletedProcess[str]":
        process = self.start("psql", database, PSQL, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        try:
            out, err = process.communicate(statements.encode("utf-8"), limit)
        except subprocess.TimeoutExpired:
            raise Stop(self.code, "%s: no answer within %s s" % (self.label, limit)) from None
        finally:
            process.kill()
            process.wait()
        return subprocess.CompletedProcess("psql", process.returncode, out.decode("utf-8", "replace"), err.decode("utf-8", "replace"))

    def execute(self, statements: str, database: str = "", limit: Optional[int] = 600) -> str:
        result = self.attempt(statements, database, limit)
        if result.returncode != 0:
            raise self.failure(result.stderr, database)
        return result.stdout.strip()

    def errors_of(self, statements: List[str], database: str = "") -> List[str]:
        """Continues after an error."""
        result = self.attempt("\\unset ON_ERROR_STOP\n" + "".join(statement + ";\n" for statement in statements), database)
        if result.returncode != 0:
            raise self.failure(result.stderr, database)
        return [tool_error(line) for line in result.stderr.splitlines() if "ERROR:" in line]

    def rows(self, query: str, database: str = "") -> List[Row]:
        return list(json.loads(self.execute(rows_sql(query), database)))

    def column(self, query: str, database: str = "") -> List[Any]:
        return [next(iter(row.values())) for row in self.rows(query, database)]

    def value(self, expression: str, database: str = "") -> Any:
        return self.column("SELECT " + expression, database)[0]

    def failure(self, stderr: str, database: str = "") -> Stop:
        return Stop(self.code, "%s%s: %s" % (self.label, ", database " + database if database else "", tool_error(stderr)))

    def timeline(self) -> int:
        return int(self.value("left(pg_walfile_name(pg_current_wal_lsn()), 8)"), 16)


def rows_sql(query: str) -> str:
    return "SELECT coalesce(json_agg(result), '[]') FROM (%s) result" % query


class Database(NamedTuple):
    server: Server
    name: str
