# shellcheck shell=sh
# CONFIG CLUSTER: withholds every declared logical slot. It reads them from etcd, because Patroni may be stopped.
. core/tools/scripts/patronictl.sh
. core/tools/scripts/patroni_python.sh
config=$(run_patronictl 30 "$1" show-config "$2")
patch=$(printf '%s\n' "$config" | run_patroni_python -c '
import json, sys, yaml
slots = (yaml.safe_load(sys.stdin) or {}).get("slots") or {}
logical = {name: slot for name, slot in slots.items() if slot and slot.get("plugin") and slot.get("database") and slot.get("type") != "physical"}
if logical:
    print(json.dumps({"slots": dict.fromkeys(logical), "withheld_slots": logical}))')
[ -z "$patch" ] || printf '%s\n' "$patch" | run_patronictl 30 "$1" edit-config --apply - --force --quiet "$2"
