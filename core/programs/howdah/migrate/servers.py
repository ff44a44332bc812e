"""The source and the member."""

from howdah.migrate.order import REQUEST
from howdah.process import Stop
from howdah.server.connection import TEXT_FORM, Row, Server, options_of
from howdah.server.member import MEMBER
from howdah.server.sql import tool_error

SOURCE, TARGET = Server("source", "migration-failed"), Server("cluster", "migration-failed")


def connect_target() -> None:
    TARGET.connect_locally(MEMBER.live_socket)


def connect_source() -> Row:
    SOURCE.conninfo, SOURCE.variables = REQUEST["conninfo"], {}
    result = SOURCE.with_defaults().attempt("SHOW server_version_num; SELECT pg_catalog.pg_is_in_recovery()", limit=60)
    if result.returncode != 0:
        raise Stop("migration-source", tool_error(result.stderr))
    version, in_recovery = result.stdout.split()
    SOURCE.version = int(version) // 10000
    limits = ["statement_timeout", "lock_timeout"] + [name for name, since in [("idle_in_transaction_session_timeout", 10), ("idle_session_timeout", 14),
                                                                              ("transaction_timeout", 17)] if SOURCE.version >= since]
    settings = dict(TEXT_FORM, default_transaction_read_only="off", default_transaction_isolation=r"read\ committed", synchronous_commit="local",
                    **dict.fromkeys(limits, "0"))
    SOURCE.variables = {"PGOPTIONS": options_of(settings)}
    return {"in_recovery": in_recovery == "t"}
