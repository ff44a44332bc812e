"""Which values a generated series gives to each field of a project.

A field is named by its path, with * for the name of a list item. Switches, words and numbers get their values from the
project's JSON Schema. Every other field must be in VALUES or in EXCLUDED.
"""

from fnmatch import fnmatchcase

LOCATION = "moves a repository, so a restore to the middle of the series needs other options; see `repositories`"
FIXED = "cannot be changed in a running cluster; see `refusals`"
FILE = "needs a file on the DBA's computer"
EXCLUDED = {
    "howdah": "identifies the project",
    "id": "identifies the project",
    "cluster": "identifies the project",
    "accepted_warnings": "is not deployed",
    "ssh/*": "is not deployed",
    "hosts/*/ssh/*": "is not deployed",
    "hosts/*/address": "needs another host; see `new-address`",
    "hosts/*/cluster_address": "needs another host; see `new-address`",
    "hosts/*/roles": "needs another host; see `growth`",
    "hosts/*/adopt": "needs a server to adopt; see `take-over`",
    "hosts/*/devices": FIXED,
    "disks/*": FIXED,
    "os/upgrade": "needs newer packages; see `update`",
    "packages/*": "needs a package repository; see `company`",
    "peer_site/*": "needs a second site; see `standby-site`",
    "patroni/foreign/*": "is for a cluster that Howdah does not deploy",
    "patroni/watchdog": "the lab's hosts have no watchdog; see `watchdog`",
    "postgres/huge_pages": "would change the kernel, which the lab's hosts share",
    "postgres/adopted": "needs a server to adopt; see `take-over`",
    "postgres/stop_other_servers/*": "needs another server; see `another-postgres`",
    "postgres/ldap/*": "needs a directory server; see `ldap-starttls`",
    "postgres/users/*/authentication": "needs a directory server; see `ldap-starttls`",
    "postgres/users/*/adopt": "needs a role that was created by hand; see `users`",
    "postgres/users/*/login": "is set by a rotation; see `users`",
    "postgres/users/*/rotating": "is set by a rotation; see `users`",
    "postgres/unmanaged_parameters": "is meant to keep what a new cluster lacks",
    "postgres/pg_stat_statements": "turning it off drops no extension, so the library stays, unlike in a new cluster",
    "postgres/*version": "is changed by an upgrade; see `upgrade`",
    "postgres/tablespace_cluster": FIXED,
    "backup/type": LOCATION,
    "backup/path": LOCATION,
    "backup/second/type": LOCATION,
    "backup/second/path": LOCATION,
    "backup/host": LOCATION,
    "backup/second/host": LOCATION,
    "backup/*s3/*": LOCATION,
    "backup/*azure/*": LOCATION,
    "backup/*sftp/*": LOCATION,
    "backup/source/*": "applies only to a new cluster; see `clone`",
    "backup/start_from_*": "applies only to a new cluster; see `repositories`",
    "monitoring/alerting": "is not deployed",
    "monitoring/pagerduty": "would connect to the Internet",
    "monitoring/ca_file": FILE,
    "security/ca_*file": FILE,
    "security/certificates": "needs certificates from a company's CA; see `company`",
}
# Only the full cluster has their packages.
FULL_ONLY = ["pooler/*", "monitoring/*", "haproxy/virtual_*", "backup/second/*"]

# $net stands for the first three bytes of the lab's addresses.
SCHEDULES = ["", "*-*-* 03:30:00", "*:0/5", "Sun *-*-* 25:00:00"]
VALUES = {
    "postgres/extensions": [["postgis"], ["timescaledb"], []],
    "postgres/postgis_exclude": [["postgis_tiger_geocoder"]],
    "postgres/client_networks": [["$net.0/24", "198.51.100.0/24"], ["$net.0/25"], ["198.51.100.0/24"]],
    "postgres/hba": [["hostssl app app 198.51.100.0/24 scram-sha-256"], ["host all all all reject"], ["local all"]],
    "postgres/first_leader": ["pg2", "lb1"],
    "postgres/locale": ["en_US.UTF-8"],
    "postgres/data_parent": ["/srv"],
    "postgres/wal_parent": ["/srv"],
    "postgres/temp_parent": ["/data1", ""],
    "postgres/tablespaces/*/parent": ["/data1"],
    "postgres/databases/*/owner": ["shop", "app", ""],
    "postgres/databases/*/extensions": [["pg_trgm"], ["pg_stat_statements"], ["missing"], []],
    "postgres/slots/*/database": ["app", "postgres", "missing"],
    "postgres/slots/*/plugin": ["pgoutput", "test_decoding", "missing"],
    "postgres/users/*/access": [{"app": "read-only"}, {"app": "read-write"}, {"missing": "read-only"}],
    "postgres/users/*/settings": [{"work_mem": "16MB"}, {"statement_timeout": "5s"}, {"timezone": "Europe/Berln"}],
    "postgres/users/*/networks": [["$net.0/24"], ["198.51.100.0/24"]],
    "patroni/synchronous_mode": ["on", "strict"],  # the checker expects every acknowledged row to survive
    "patroni/synchronous_node_count": [1, 2, 3, "unmanaged"],
    "patroni/ttl": [20, 31, 60, 15, "auto"],
    "patroni/retry_timeout": [5, 11, 20, 1, "auto"],
    "patroni/primary_start_timeout": [0, 60, "unmanaged", "auto"],
    "etcd/data_parent": ["/srv"],
    "backup/*_schedule": SCHEDULES,
    "backup/test/schedule": SCHEDULES,
    "backup/options": [{"compress-level": 6}, {"compress-type": "lz4"}, {"compress-level": 99}, {"process-max": 2}],
    "backup/test/database": ["app", "missing"],
    "backup/test/directory": ["/var/tmp", "/missing"],
    "backup/test/host": ["pg2", "lb1"],
    "backup/test/sql": ["SELECT 1", "SELECT '$HOME %i \"'"],
    "haproxy/stats_bind": ["0.0.0.0", "198.51.100.7"],
    "haproxy/stats_user": ["admin"],
    "haproxy/virtual_ip": ["$net.201", ""],
    "monitoring/hosts": [["lb1"], ["pg1", "lb2"]],
    "monitoring/scrapers": [["198.51.100.7"], ["$net.0/24"]],
    "monitoring/email/to": [["dba@example.net"]],
    "monitoring/email/from": ["howdah@example.net"],
    "monitoring/email/server": ["127.0.0.1"],
    "monitoring/email/user": ["alerts"],
    "security/names": [["db.example.net"], ["db.example.net", "198.51.100.7"]],
}
# For each list: the names of the items that a series edits, and the fields that a new item needs.
ITEMS = {
    "hosts": (["pg1", "pg2", "pg3"], {}),
    "postgres/databases": (["shop", "app"], {"owner": "shop"}),
    "postgres/slots": (["cdc", "feed"], {"database": "app"}),
    "postgres/tablespaces": (["archive"], {}),
    "postgres/users": (["bi", "etl"], {"access": {"app": "read-only"}}),
}
# Fields that have no effect without others.
COMPANIONS = {
    "monitoring/email/*": {
        "monitoring/email/" + key: VALUES["monitoring/email/" + key][0] for key in ("to", "from", "server")
    }
}


def lookup(table, path):
    return next((value for pattern, value in table.items() if fnmatchcase(path, pattern)), None)


def leaves(node, path=""):
    """Pairs of a path and its schema."""
    is_list = "properties" in node.get("items", {})
    children = node["items"]["properties"] if is_list else node.get("properties")
    if not children:
        yield path[1:], node
    for key, child in (children or {}).items():
        if not (is_list and key == "name"):
            yield from leaves(child, f"{path}/*/{key}" if is_list else f"{path}/{key}")


def implied_values(path, node):
    if "enum" in node:
        switches = [value for value in node["enum"] if isinstance(value, bool)]
        words = [value for value in node["enum"] if isinstance(value, str)]
        return switches if "yes" in words else words
    if node.get("type") != "integer":
        raise SystemExit(f"the field {path} has no values: add it to VALUES or EXCLUDED in {__file__}")
    default = node["default"]
    if path.endswith("port") or "/ports/" in path:
        return [default + 10, default + 10, default + 20, 22, 5432]
    return [default + 1, default * 2 or 50, default // 2, node.get("minimum", 1), node.get("maximum", 1000000)]


def field_values(schema, cluster):
    """The values for each field that a series can draw. It draws parameters from the server instead."""
    fields = {
        path: lookup(VALUES, path) or implied_values(path, node)
        for path, node in leaves(schema)
        if path != "postgres/parameters" and not lookup(EXCLUDED, path)
    }
    skipped = dict.fromkeys([] if cluster == "full" else FULL_ONLY, True)
    return {path: values for path, values in fields.items() if not lookup(skipped, path)}
