"""The settings that a server in recovery must have at least as high as the primary that wrote the WAL."""

import re
import subprocess
from typing import Dict

# With their names in pg_control, where the replay stores each change before the WAL that depends on it.
LIMITS = {
    "max_connections": "max_connections",
    "max_wal_senders": "max_wal_senders",
    "max_worker_processes": "max_worker_processes",
    "max_prepared_transactions": "max_prepared_xacts",
    "max_locks_per_transaction": "max_locks_per_xact",
}
# Of these limits, only those of prepared transactions and their locks can be exceeded without hot standby.
EXCEEDED = re.compile(r"FATAL: .*(maximum number of prepared transactions reached|out of shared memory)")
MOST_ORIGINS = 65535  # an origin's ID has 16 bits; templates/copy-leader has the same value


def origin_limit(version: int) -> Dict[str, str]:
    """Room for every replication origin that WAL or a checkpoint can have, in at most 25 MB of shared memory.

    pg_control does not record this limit, and the configuration of a backup can predate an increase.
    """
    return {"max_active_replication_origins" if version >= 18 else "max_replication_slots": str(MOST_ORIGINS)}


def recorded_limits(pg_controldata: str, data: str) -> Dict[str, str]:
    control = subprocess.check_output([pg_controldata, data], env={"LC_ALL": "C"}, universal_newlines=True)
    return {name: re.findall(label + r" setting: +(\d+)", control)[0] for name, label in LIMITS.items()}


def replay_limits(pg_controldata: str, data: str) -> Dict[str, str]:
    """For a server without hot standby, which needs no workers or WAL senders."""
    limits = recorded_limits(pg_controldata, data)
    return {
        name: limits[name] for name in ("max_connections", "max_prepared_transactions", "max_locks_per_transaction")
    }
