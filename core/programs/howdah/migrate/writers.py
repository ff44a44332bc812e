"""Locks the writers out of the source's databases, and lets them back in. Its other databases and its roles are not changed.

Revoking CONNECT stops every role but superusers and the migration's own. For those, the database becomes read-only by default, so that they
get errors instead of losing writes.
"""

import time
from typing import Dict, List

from howdah.migrate.catalog import databases_of, is_among
from howdah.migrate.order import MIGRATE, REQUEST
from howdah.migrate.record import RECORD, save_record
from howdah.migrate.roles import entry_sql
from howdah.migrate.servers import SOURCE
from howdah.process import Stop
from howdah.server.connection import Row
from howdah.server.sql import sql_name

READ_ONLY = "default_transaction_read_only"


def sessions() -> List[Row]:
    return SOURCE.rows("""SELECT pid, usename || ' in ' || datname AS shown, backend_xid IS NOT NULL AS writes,
        other.rolsuper OR (NOT own.rolsuper AND pg_has_role(other.oid, own.oid, 'USAGE')) AS returns,
        own.rolsuper OR (NOT other.rolsuper AND (pg_has_role('pg_signal_backend', 'USAGE') OR pg_has_role(other.oid, 'USAGE'))) AS can_end
    FROM pg_stat_activity JOIN pg_roles other ON other.oid = usesysid JOIN pg_roles own ON own.rolname = current_user
    WHERE %s AND usename <> 'rdsadmin' AND backend_type IS DISTINCT FROM 'autovacuum worker'
        AND application_name !~ '^(howdah_migration$|%s_|TimescaleDB Background Worker Scheduler)'""" % (is_among("datname", REQUEST["databases"]), REQUEST["prefix"]))


def lasting(found: List[Row]) -> List[str]:
    """Monitoring connects only briefly."""
    if found:
        time.sleep(1)
        pids = {session["pid"] for session in sessions()}
        found = [session for session in found if session["pid"] in pids or session["writes"]]
    return sorted({session["shown"] for session in found})


def obstacles(databases: Dict[str, Row]) -> List[str]:
    """Why the writers cannot be locked out."""
    return (["the user does not own database " + name for name in REQUEST["databases"] if not databases[name]["owned"]]
            + ["sessions of " + shown for shown in lasting([session for session in sessions() if session["returns"] or not session["can_end"]])])


def prepared_transactions(seconds: int) -> List[str]:
    return SOURCE.column("SELECT 'prepared transaction ' || gid FROM pg_prepared_xacts WHERE prepared <= clock_timestamp() - interval '%d s' AND %s"
                         % (seconds, is_among("database", REQUEST["databases"])))


def require_lockable(databases: Dict[str, Row]) -> None:
    """A transaction manager commits within moments what it has prepared."""
    found = ([] if MIGRATE.writers_stopped else obstacles(databases)) + prepared_transactions(5)
    if found:
        raise Stop("migration-writers", "; ".join(found[:5]))


def connect_grantees(database: Row) -> List[str]:
    return [sql_name(grant["role"]) if grant["role"] else "PUBLIC" for grant in database["grants"] if grant["privilege"] == "CONNECT"]


def lock_out() -> None:
    """The record has the databases as they were before."""
    for name, before in RECORD["locks"].items():
        if before["owned"]:
            revokes = "".join("REVOKE CONNECT ON DATABASE %s FROM %s CASCADE;" % (sql_name(name), grantee) for grantee in connect_grantees(before))
            SOURCE.execute("BEGIN; {1} GRANT CONNECT ON DATABASE {0} TO CURRENT_USER; ALTER DATABASE {0} SET {2} = on; COMMIT".format(sql_name(name), revokes, READ_ONLY))
    for _ in range(2):  # a session that was just starting is not listed yet
        pids = ", ".join(["0"] + [str(session["pid"]) for session in sessions() if session["can_end"]])
        for attempts_left in reversed(range(300)):
            if not SOURCE.value("count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE pid IN (%s)" % pids):
                break
            if not attempts_left:
                raise Stop("migration-writers", "a session does not terminate")
            time.sleep(0.1)
        time.sleep(0.2)
    require_no_writer()


def require_no_writer() -> None:
    found = ["sessions of " + shown for shown in lasting([session for session in sessions() if session["writes"] or not MIGRATE.writers_stopped])]
    found += prepared_transactions(0)
    if found:
        raise Stop("migration-writers", "; ".join(found[:5]))


def unlock_sql(name: str, before: Row) -> str:
    grants = [grant for grant in before["grants"] if grant["privilege"] == "CONNECT"]
    statements = ["REVOKE CONNECT ON DATABASE %s FROM %s" % (sql_name(name), sql_name(before["locker"])), "ALTER DATABASE %s RESET %s" % (sql_name(name), READ_ONLY)]
    statements += ["GRANT CONNECT ON DATABASE %s TO %s%s" % (sql_name(name), grantee, " WITH GRANT OPTION" * grant["grantable"])
                   for grantee, grant in zip(connect_grantees(before), grants)]
    statements += [entry_sql(None, name, setting["entry"]) for setting in before["settings"] if not setting["role"] and setting["entry"].startswith(READ_ONLY + "=")]
    return "BEGIN READ WRITE; %s; COMMIT;" % "; ".join(statements)


def unlock_statements() -> List[str]:
    return [unlock_sql(name, before) for name, before in RECORD["locks"].items() if before["owned"]]


def let_back_in() -> None:
    present = databases_of(SOURCE)
    for name, before in RECORD["locks"].items():
        if before["owned"] and name in present:
            SOURCE.execute(unlock_sql(name, before))
    save_record(locks={})
