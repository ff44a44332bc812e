"""Sets the passwords of roles."""

from typing import Dict

from howdah.process import output_of
from howdah.server.member import patroni_settings, psql


def patroni_passwords() -> Dict[str, str]:
    return {account["username"]: account["password"] for account in patroni_settings()["authentication"].values()}


def set_passwords(socket: str, passwords: Dict[str, str]) -> None:
    def literal(text: str) -> str:
        return "convert_from(decode('%s', 'hex'), 'UTF8')" % str(text).encode("utf-8", "surrogateescape").hex()

    change = "SELECT format('ALTER ROLE %%I PASSWORD %%L', rolname, %s) FROM pg_roles WHERE rolname = %s \\gexec\n"
    output_of(psql(socket, "SET synchronous_commit = local;\n" + "".join(change % (literal(password), literal(role)) for role, password in passwords.items())))
