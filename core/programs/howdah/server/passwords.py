"""Sets the passwords of roles."""

from typing import Dict, List

from howdah.process import output_of, values_of
from howdah.server.member import MEMBER, patroni_settings, psql


def patroni_passwords() -> Dict[str, str]:
    return {account["username"]: account["password"] for account in patroni_settings()["authentication"].values()}


def set_passwords(socket: str, passwords: Dict[str, str]) -> None:
    def literal(text: str) -> str:
        return "convert_from(decode('%s', 'hex'), 'UTF8')" % str(text).encode("utf-8", "surrogateescape").hex()

    change = "SELECT format('ALTER ROLE %%I PASSWORD %%L', rolname, %s) FROM pg_roles WHERE rolname = %s \\gexec\n"
    output_of(psql(socket, "SET synchronous_commit = local;\n" + "".join(change % (literal(password), literal(role)) for role, password in passwords.items())))


def live_verifiers() -> List[str]:
    """Names and verifiers in turn. Empty if the member does not respond."""
    return values_of(psql(MEMBER.live_socket, "SELECT rolname, rolpassword FROM pg_authid WHERE rolpassword IS NOT NULL").stdout)


def set_current_passwords(socket: str, verifiers: List[str], roles: List[str], pooler_sql: str) -> None:
    """Older data may predate a rotation. The verifiers are preferred; Patroni's file has the passwords of its own roles."""
    passwords = patroni_passwords()
    passwords.update((role, verifier) for role, verifier in zip(verifiers[::2], verifiers[1::2]) if role in roles)
    # The data may also predate the pooler, or come from a cluster that had one: pg_hba.conf would no longer restrict that role.
    output_of(psql(socket, "SET synchronous_commit = local;\n" + (
        pooler_sql or "SELECT 'ALTER ROLE howdah_pooler NOLOGIN' FROM pg_roles WHERE rolname = 'howdah_pooler' \\gexec\n")))
    set_passwords(socket, passwords)
