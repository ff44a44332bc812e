# shellcheck shell=sh
# INITIAL-CLUSTER: starts etcd as a new member of a running cluster.
. core/plan/scripts/start_etcd_once.sh
systemctl stop "$service"
start_once "ETCD_INITIAL_CLUSTER=$1" ETCD_INITIAL_CLUSTER_STATE=existing
