# shellcheck shell=sh
# CLUSTER: gives the cluster the system identifier on stdin, and deletes what Patroni knows of its members. The configuration stays.
# It does nothing once the cluster has been resumed with that identifier.
. core/plan/scripts/etcd_session.sh
read -r identifier
current=$(run_etcdctl 10 get --print-value-only "/service/$1/initialize")
config=$(run_etcdctl 10 get --print-value-only "/service/$1/config")
if [ "$current" = "$identifier" ] && ! printf '%s\n' "$config" | grep -Eq '"pause": *true'; then exit 0; fi
{
    echo
    for key in status optime/leader history sync failover failsafe leader; do echo "del /service/$1/$key"; done
    printf '%s\n' "del /service/$1/members/ --prefix" "put /service/$1/initialize $identifier" '' ''
} | run_etcdctl 10 txn --interactive=false >/dev/null
