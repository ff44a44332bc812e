# shellcheck shell=sh
# Restarts the local etcd member as the only member of its cluster, with its keys.
. core/plan/scripts/start_etcd_once.sh
. core/plan/scripts/retry.sh
systemctl stop "$service"
start_once ETCD_FORCE_NEW_CLUSTER=true
# Once more without it: what serves from now on is what any later start brings.
systemctl restart "$service"
until_so 60 serves || { etcd_says_why; exit 1; }
