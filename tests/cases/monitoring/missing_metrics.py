#!/usr/bin/env python3
"""missing_metrics.py NAMES RULES DASHBOARD OWN_RULES: fails if the rules or the dashboard use a metric that is not among NAMES.

NAMES is Prometheus's response to /api/v1/label/__name__/values. The dashboard's queries are printed as rules, for promtool to check.
The metrics of the pooler and the virtual IP are required only if OWN_RULES, those of the cluster, use them.
"""

import json
import pathlib
import re
import sys

# These have a series only during a fault, or with a subscription, a sequence, a restore test or a second site.
CONDITIONAL = {"howdah_" + name for name in (
    "postgres_setting_overridden", "postgres_slot_left", "postgres_slot_withheld", "unit_disabled", "watchdog_unusable",
    "postgres_subscription_asynchronous", "postgres_subscription_failing", "subscription_copy_failing", "sequence_used_ratio",
    "balancer_port_unbound", "balancer_server_closed", "member_backup_failed", "member_login_fails", "member_repository_down",
    "member_commits_lost", "member_slot_missing", "restore_estimate_seconds", "site_condition", "site_lag_seconds", "site_standby")}


def main() -> None:
    names, rules, dashboard, own_rules = (pathlib.Path(path).read_text() for path in sys.argv[1:])
    queries = [target["expr"] for panel in json.loads(dashboard)["panels"] for target in panel["targets"]]
    # Every metric has a selector. A recorded one has no series until its condition holds.
    used = set(re.findall(r"([A-Za-z_][\w:]*)\{(?:job|cluster)=", "\n".join([rules] + queries)))
    used -= {name for name in used if re.match("howdah_(pooler|virtual_ip|keepalived)_", name) and name not in own_rules}
    missing = used - CONDITIONAL - set(re.findall(r"- record: (\S+)", rules)) - set(json.loads(names)["data"])
    if missing or "up" not in used:
        sys.exit("Prometheus lacks these metrics: %s" % " ".join(sorted(missing)))
    print(json.dumps({"groups": [{"name": "dashboard", "rules": [{"record": "panel%d" % n, "expr": query} for n, query in enumerate(queries)]}]}))


main()
