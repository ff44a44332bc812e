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
# Without hot standby, only prepared transactions and their locks can exceed a limit.
EXCEEDED = re.compile(r"FATAL: .*(maximum number of prepared transactions reached|out of shared memory)")


def recorded_limits(pg_controldata: str, data: str) -> Dict[str, str]:
    control = subprocess.check_output([pg_controldata, data], env={"LC_ALL": "C"}, universal_newlines=True)
    return {name: re.findall(label + r" setting: +(\d+)", control)[0] for name, label in LIMITS.items()}


def replay_limits(pg_controldata: str, data: str) -> Dict[str, str]:
    """For a server without hot standby, which needs no workers or WAL senders."""
    limits = recorded_limits(pg_controldata, data)
    return {
        name: limits[name] for name in ("max_connections", "max_prepared_transactions", "max_locks_per_transaction")
    }
