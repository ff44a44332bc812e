"""The settings of a private server, which runs on a copy of the data, and of a maintenance session."""

import glob
import os
import re
from typing import Dict

# Keeps a copy away from the member on the same host and from other servers: no port, little memory, no jobs, no subscriptions.
ISOLATION = dict(listen_addresses="", ssl="off", hot_standby="off", huge_pages="off", shared_buffers="128MB", max_worker_processes="0",
                 max_logical_replication_workers="0", synchronous_standby_names="", logging_collector="off", log_destination="stderr",
                 log_timezone="UTC", timezone="UTC", lc_messages="C", ident_file="/dev/null")

# These override what the cluster, a database or the role postgres has set. core/tools/scripts/maintenance_session.sh has the same ones.
SESSION = dict(role="none", statement_timeout="0", lock_timeout="0", idle_session_timeout="0", idle_in_transaction_session_timeout="0",
               default_transaction_read_only="off", default_transaction_isolation=r"read\ committed", temp_file_limit="-1")


def major_version(directory: str) -> int:
    with open(directory + "/PG_VERSION") as file:
        return int(file.read())


def private_server_settings(scratch: str, version: int) -> Dict[str, str]:
    """Only postgres can connect, through a socket in the scratch directory."""
    with open(scratch + "/hba", "w") as file:
        file.write("local all postgres trust\n")
    settings = dict(ISOLATION, unix_socket_directories=scratch, hba_file=scratch + "/hba", external_pid_file=scratch + "/pid")
    if version >= 15:
        settings["archive_library"] = ""
    if version >= 17:  # a login trigger could reject the session, or write to a table whose file the original shares
        settings["event_triggers"] = "off"
    return settings


def count_relations(directory: str, first_file: int = 0) -> int:
    databases = [path for pattern in ("/base/[0-9]*", "/pg_tblspc/*/PG_*/[0-9]*") for path in glob.glob(glob.escape(directory) + pattern)]
    return sum(name.isdigit() and int(name) >= first_file for database in databases for name in os.listdir(database))


def lock_settings(directory: str, control_data: str) -> Dict[str, str]:
    """Lets pg_dump lock every table at once. The files include indexes, which leaves a margin for partitioned tables.

    PostgreSQL 19 needs twice the value for the same number of locks.
    """
    locks, connections = (int(re.findall(name + r" setting: +(\d+)", control_data)[0]) for name in ("max_locks_per_xact", "max_connections"))
    return {"max_locks_per_transaction": str(locks + 2 * count_relations(directory) // connections)}


def session_options(version: int, is_superuser: bool = True, **more: str) -> str:
    """For PGOPTIONS."""
    settings = dict(SESSION, **({"transaction_timeout": "0"} if version >= 17 else {}), **more)
    if is_superuser:
        settings["pg_stat_statements.track"] = "none"
    return " ".join("-c %s=%s" % pair for pair in settings.items() if is_superuser or pair[0] != "temp_file_limit")
