"""Lets the server judge the users' new settings, in transactions that are rolled back. core/plan/trial.h describes the output."""

from howdah.access.catalog import Catalog, State, execute
from howdah.access.roles import setting_sql
from howdah.server.member import psql
from howdah.server.sql import tool_error

TRIAL = "BEGIN; CREATE ROLE howdah_trial; %s; ROLLBACK"


def try_settings(socket: str, wanted: State) -> None:
    execute(socket, TRIAL % "")  # any failure of this one has another cause
    present = Catalog(socket).roles
    for role, items in wanted["roles"].items():
        for key, value in items.items():
            if not key.startswith("set:") or present.get(role, {}).get("items", {}).get(key) == value:
                continue
            result = psql(socket, TRIAL % setting_sql("howdah_trial", "", key[4:], value), "postgres")
            if result.returncode != 0:
                fields = ["howdah-trial", "refused", "PostgreSQL", "%s: %s = '%s'" % (role, key[4:], value), tool_error(result.stderr)]
                print("\t".join(" ".join(field.split()) for field in fields))
