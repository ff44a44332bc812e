"""Sessions on the member's running server."""

from typing import List, Optional

from howdah.server.settings import major_version, session_options
from howdah.settings.config import Member
from howdah.settings.scratch import PATRONI_QUERY, PATRONI_SESSION, CannotRun, call


def psql_argv(member: Member) -> List[str]:
    options = ["-XAtqw", "-v", "ON_ERROR_STOP=1", "-h", member.socket, "-p", str(member.port)]
    return [member.bin + "/psql"] + options + ["-U", "postgres", "postgres"]


def query(member: Member, statements: str) -> Optional[str]:
    """In a maintenance session. None if it fails."""
    options = session_options(major_version(member.data), search_path="pg_catalog")
    try:
        result = call(psql_argv(member), statements, PGOPTIONS=options, PGCONNECT_TIMEOUT="5", PGCLIENTENCODING="UTF8")
    except CannotRun:
        return None
    return result.stdout.strip() if result.returncode == 0 else None


def login_error(member: Member) -> str:
    """With the default settings, as Patroni and the applications have them. Empty if Patroni's query works."""
    try:
        result = call(psql_argv(member), PATRONI_QUERY, PGCONNECT_TIMEOUT="5", **PATRONI_SESSION)
    except CannotRun as error:
        return str(error)
    return "" if result.returncode == 0 else result.stderr.strip().partition("\n")[0] or "psql failed"
