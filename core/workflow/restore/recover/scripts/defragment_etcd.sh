# shellcheck shell=sh
# Defragments the local etcd member's database.
. core/plan/scripts/etcd_session.sh
run_etcdctl 600 defrag
