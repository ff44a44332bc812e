"""SCHEMA FIRST: prints a JSON array with edits of every field of a project: field, is_choice, before, and a list after.

Each edit begins with a project in which the field is in use. FIRST is the project from which those are derived.
"""

import copy
import json
import sys

from edit import apply, value_at
from fields import VALUES, implied_values, leaves, lookup

HOST_KEY = "ssh-ed25519 " + "A" * 68
SOURCES = "Types: deb\nURIs: https://packages.example.net/{}\nSuites: trixie\nComponents: main\n"
STORES = {
    "s3": {"bucket": "backups", "region": "eu-west-1", "endpoint": "s3.example.net"},
    "azure": {"account": "account", "container": "backups"},
    "sftp": {"host": "sftp.example.net", "user": "backup", "host_key": HOST_KEY},
}
PEER = {
    "id": "1b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f",
    "cluster": "dr",
    "hosts": [{"name": "dr1", "address": "10.2.0.11", "roles": ["postgres", "etcd", "haproxy"]}],
    "backup": {"type": "posix", "path": "/shared/dr"},
}
MONITORED = {
    "monitoring": {
        "prometheus": True,
        "webhook": True,
        "email": {"to": ["ops@example.net"], "from": "db@example.net", "server": "mail.example.net"},
    }
}
BACKUP_HOSTS = {
    "hosts/lb1/roles": ["haproxy", "backup"],
    "hosts/bk1/address": "10.1.0.31",
    "hosts/bk1/roles": ["backup"],
}
COMMON = {
    "howdah": 2,
    "disks": {"mode": "format", "mount_points": ["/data1"]},
    **{f"hosts/{host}/devices": {"/data1": "/dev/vdb"} for host in ("pg1", "pg2", "pg3")},
    "backup/test/sql": "SELECT 2",
    "postgres/data_parent": "/data1",
    "hosts/lb2": None,
    "haproxy/stats_user": "stats",
    "postgres/parameters": {"wal_level": "logical"},
    "postgres/slots": [{"name": "cdc", "database": "app"}],
    "postgres/tablespaces": [{"name": "archive", "parent": "/data1/spaces"}],
    "postgres/users": [{"name": "bi", "access": {"app": "read-only"}}],
    "monitoring": {"alerting": "none"},
}
FILE = "the file's content is compared, which is read before the plan is made"
PERMISSION = "permits or prevents a step that something else makes necessary"
EXEMPT = {
    "howdah": "is the format of the file",
    "accepted_warnings": "applies to the validation",
    "monitoring/alerting": "applies to the validation",
    "*ssh/*": "says how this computer connects",
    "patroni/foreign/*": "is for a cluster that Howdah does not deploy",
    "*ca_file": FILE,
    "*key_file": FILE,
    "security/names": "changes the certificates, which are issued before the plan is made",
    "backup/source/isolated": "needs a restored clone",
    "backup/source/host": "only names the host in messages",
    "security/firewall": "needs a host with a firewall",
    "haproxy/virtual_router_id": "needs a running keepalived",
    "disks/allow_wipe/*": PERMISSION,
    "disks/mode": PERMISSION,
    "os/*": PERMISSION,
    "packages/additional/*/extensions": "applies to the next installation",
    "packages/proxy": "applies to the next installation",
    "postgres/postgis_exclude": PERMISSION,
    "postgres/stop_other_servers/*": PERMISSION,
    "postgres/unmanaged_parameters": PERMISSION,
}
# What else a field needs to be in use.
NEEDS = {
    "backup/host": {**BACKUP_HOSTS, "backup/type": "host", "backup/host": "lb1"},
    "backup/second/host": {**BACKUP_HOSTS, "backup/second": {"type": "host", "host": "lb1"}},
    "backup/source/host_*": {"backup/source": {"type": "host", "host_address": "10.1.0.98", "cluster": "old"}},
    "backup/source/target*": {
        "backup/source": {
            "type": "posix",
            "path": "/shared/old",
            "cluster": "old",
            "target_type": "xid",
            "target": "900",
        }
    },
    "backup/source/*": {"backup/source": {"type": "posix", "path": "/shared/old", "cluster": "old"}},
    "backup/start_from_time": {
        "backup/start_from_backup": True,
        "backup/type": "s3",
        "backup/s3": STORES["s3"],
        "backup/start_from_path": "/old",
    },
    "backup/start_from_[pr]*": {"backup/start_from_backup": True},
    "packages/additional/*": {"packages/additional": [{"name": "more", "definition": SOURCES.format("more")}]},
    "packages/repository/*": {"packages": {"source": "custom", "repository": {"definition": SOURCES.format("own")}}},
    "backup/server_port": {"backup/from_replica": True},
    "monitoring/prometheus": {**MONITORED, "monitoring/scrapers": ["10.1.0.50"]},
    "monitoring/*": MONITORED,
    "thresholds/site_lag_seconds": {**MONITORED, "peer_site": PEER, "postgres/slots": []},
    "thresholds/*": MONITORED,
    "backup/restore_objective_minutes": MONITORED,
    "haproxy/virtual_ip": {"hosts/pg3/roles": ["postgres", "etcd", "haproxy"]},
    "peer_site/*": {"peer_site": PEER, "postgres/slots": []},
    "postgres/ldap/*": {
        "postgres/ldap": {"servers": ["ldap.example.net"], "base_dn": "dc=example,dc=net"},
        "postgres/users/bi/authentication": "ldap",
    },
    "postgres/users/*/authentication": {"postgres/ldap": {"servers": ["ldap.example.net"], "base_dn": "dc=net"}},
    "postgres/pgdg_version": {"packages/source": "pgdg"},
}
MORE_VALUES = {
    "backup/host": ["bk1"],
    "backup/second/host": ["bk1"],
    "*/host_key": [HOST_KEY[:-1] + "B"],
    "*/endpoint": ["other.example.net"],
    "*/region": ["eu-west-2"],
    "*path": ["/other"],
    "*address": ["10.1.0.99"],
    "*/roles": [["postgres"], ["postgres", "etcd", "haproxy"]],
    "*/definition": [SOURCES.format("other")],
    "*/id": ["2b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f"],
    "id": ["2b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f"],
    "backup/source/target": ["901"],
    "backup/start_from_time": ["2026-01-01T00:00:00Z"],
    "disks/mount_points": [["/data1", "/data2"]],
    "hosts/*/devices": [{"/data1": "/dev/disk/by-id/other"}],
    "hosts/*/adopt": ["/var/lib/postgresql/17/main"],
    "packages/additional/*/key": ["-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nAAAA\n-----END PGP PUBLIC KEY BLOCK-----\n"],
    "postgres/data_parent": ["/data1/other"],
    "postgres/users/*/networks": [["10.1.0.0/25"]],
    "haproxy/virtual_ip": ["10.1.0.201"],
    "postgres/client_networks": [["10.1.0.0/23"]],
    "monitoring/hosts": [["pg1"]],
    "patroni/quorum_commit": [False],
    "packages/extra": [["htop"]],
    "packages/folder": ["/srv/packages"],
    "packages/repository/bin_dir": ["/opt/postgresql/bin"],
    "packages/repository/names": [{"patroni": "vendor-patroni"}],
    "peer_site/networks": [["10.2.0.0/24"]],
    "peer_site/virtual_ip": ["10.2.0.200"],
    "postgres/ldap/*_dn": ["dc=other,dc=net"],
    "postgres/ldap/filter": ["(cn=$username)"],
    "postgres/ldap/servers": [["other.example.net"]],
    "postgres/parameters": [{"wal_level": "logical", "work_mem": "77MB"}],
    "postgres/*version": [16],
}


def needs(field):
    edit = copy.deepcopy(lookup(NEEDS, field) or {})
    *repository, store, _ = ["", *field.split("/")]
    if store in STORES:
        path = "/".join(repository[1:])
        edit |= {f"{path}/type": store, f"{path}/{store}": STORES[store], f"{path}/path": "/" + repository[-1]}
    elif field.startswith("peer_site/second_backup/"):
        edit["peer_site/second_backup"] = {"type": "posix", "path": "/shared/dr-second"}
    if field.endswith("/type"):
        edit[field.replace("/type", "/s3")] = STORES["s3"]
    return edit


def values(field, node):
    if "enum" in node or node.get("type") == "integer":
        return lookup(MORE_VALUES, field) or lookup(VALUES, field) or implied_values(field, node)
    return lookup(MORE_VALUES, field) or lookup(VALUES, field) or [["other"] if "items" in node else "other"]


def changed(project, field, value):
    """None if the field has that value already. Of a list, one item is edited."""
    items, _, key = field.partition("/*/")
    after = copy.deepcopy(project)
    node = value_at(after, items.split("/"))[1 if items == "hosts" else 0] if key else after
    if value_at(node, (key or field).split("/")) == value:
        return None
    apply(node, {}, {key or field: value})
    if field == "disks/mount_points":
        for host in after["hosts"][:3]:
            host["devices"]["/data2"] = "/dev/vdc"
    return after


def edits(schema, first):
    for field, node in leaves(schema):
        if lookup(EXEMPT, field):
            continue
        before = apply(apply(copy.deepcopy(first), {}, copy.deepcopy(COMMON)), {}, needs(field))
        yield {
            "field": field,
            "is_choice": "enum" in node,
            "before": before,
            "after": list(filter(None, (changed(before, field, value) for value in values(field, node)))),
        }


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as schema_file, open(sys.argv[2], encoding="utf-8") as first_file:
        print(json.dumps(list(edits(json.load(schema_file), json.load(first_file)))))
