"""CLUSTER SINCE: prints the state of this host as a JSON object of names and values. It runs as root on a lab host.

The first word of a name is its kind. Files count if they were written after SINCE, in seconds since the epoch.
"""

import hashlib
import json
import os
import re
import subprocess
import sys
import time

CLUSTER, SINCE = sys.argv[1], float(sys.argv[2])
PATRONI = f"/etc/patroni_{CLUSTER}.yml"
# These follow a member's role.
ROLE_SETTINGS = """primary_conninfo primary_slot_name synchronous_standby_names synchronized_standby_slots in_hot_standby
    transaction_read_only restore_command recovery_target_timeline recovery_min_apply_delay archive_cleanup_command
    recovery_end_command hot_standby_feedback recovery_target recovery_target_lsn recovery_target_name recovery_target_time
    recovery_target_xid""".split()
CERTIFICATE_DIGEST = r"(?<=certificates changes: )\w+|@[0-9a-f]{8}(?==)"  # a new cluster has new certificates
ON_MEMBER = {
    "setting": "SELECT name, setting FROM pg_settings WHERE context <> 'internal'",
    "configured": "SELECT name, setting FROM pg_file_settings ORDER BY seqno",
    "rule": """SELECT row_number() OVER (ORDER BY line_number),
        concat_ws(' ', type, database, user_name, address, netmask, auth_method, options, error) FROM pg_hba_file_rules""",
}
ON_LEADER = {
    "slot": "SELECT slot_name, plugin || ' ' || database FROM pg_replication_slots WHERE slot_type = 'logical'",
    "role": """SELECT rolname, concat_ws(' ', rolsuper, rolcanlogin, rolreplication, rolconnlimit,
        ARRAY(SELECT unnest(rolconfig) ORDER BY 1),
        ARRAY(SELECT roleid::regrole::text FROM pg_auth_members WHERE member = r.oid ORDER BY 1)) FROM pg_roles r""",
    "database": """SELECT datname, concat_ws(' ', datdba::regrole, has_database_privilege('public', oid, 'CONNECT'))
        FROM pg_database""",
    "tablespace": "SELECT spcname, pg_tablespace_location(oid) FROM pg_tablespace",
}


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, timeout=60, cwd="/", check=False).stdout


def query(port, statement):
    psql = ["runuser", "-u", "postgres", "--", "psql", "-XAtqz", "-p", port, "-c", statement]
    return [line.split("\0") for line in output(*psql).splitlines()]


def flattened(name, value):
    if not isinstance(value, dict):
        return {name: json.dumps(value)}
    return {key: text for each in value for key, text in flattened(f"{name}.{each}", value[each]).items()}


def server():
    import yaml  # only members have it

    with open(PATRONI, encoding="utf-8") as file:
        port = str(yaml.safe_load(file)["postgresql"]["listen"]).rpartition(":")[2]
    in_recovery = query(port, "SELECT pg_is_in_recovery()")
    state = {"runs": bool(in_recovery)}
    for kind, statement in {**ON_MEMBER, **(ON_LEADER if in_recovery == [["f"]] else {})}.items():
        scope = "cluster " if kind in ON_LEADER else ""
        state.update(
            {f"{scope}{kind} {name}": value for name, value in query(port, statement) if name not in ROLE_SETTINGS}
        )
    if in_recovery == [["f"]]:
        state.update(flattened("cluster dynamic ", yaml.safe_load(output("patronictl", "-c", PATRONI, "show-config"))))
    return state


def settled_server():
    """Patroni restarts a replica to copy a logical slot. The rules are read last, so a restart leaves them out."""
    for _ in range(30):
        state = server()
        if "rule 1" in state:
            break
        time.sleep(1)
    return state


def units():
    names = {
        line.split()[0]
        for line in output("systemctl", "list-unit-files", "--no-legend", "--state=enabled").splitlines()
    }
    active = output("systemctl", "list-units", "--no-legend", "--plain", "--state=active", "--type=service,timer")
    names |= {line.split()[0] for line in active.splitlines()}
    names = sorted(name for name in names if not re.match(r"user[-@]|howdah-|systemd-|.*@\.", name))
    state = {}
    for block in output("systemctl", "show", "-p", "Id,UnitFileState,ActiveState,Type", *names).strip().split("\n\n"):
        unit = dict(line.split("=") for line in block.splitlines())
        state["unit " + unit["Id"]] = unit["UnitFileState"] + (
            "" if unit.get("Type") == "oneshot" else " " + unit["ActiveState"]
        )
    return state


def hidden(line):
    is_secret = re.search(r"pass|secret|-key=|SCRAM|auth |^[\w+/=]{40,}$", line)
    return line[:12] + "… " + hashlib.sha256(line.encode()).hexdigest()[:8] if is_secret else line


def files():
    state = {}
    for top in ("/etc", "/usr/local"):
        for directory, _, names in os.walk(top):
            for path in (os.path.join(directory, name) for name in names if not name.endswith(".pyc")):
                if not os.path.islink(path) and os.stat(path).st_mtime >= SINCE:
                    with open(path, encoding="utf-8", errors="replace") as file:
                        text = re.sub(CERTIFICATE_DIGEST, "", file.read())
                    is_code = path.endswith(".py") or len(text) > 30000
                    lines = [hashlib.sha256(text.encode()).hexdigest()] if is_code else text.splitlines()
                    state["file " + path] = "\n".join(map(hidden, lines))
    return state


print(json.dumps({**units(), **files(), **(settled_server() if os.path.exists(PATRONI) else {})}))
