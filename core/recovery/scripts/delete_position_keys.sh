# shellcheck shell=sh
# CLUSTER: deletes Patroni's keys that refer to the former leader and its WAL position.
. core/plan/scripts/etcd_session.sh
for key in status optime/leader sync failover; do
    run_etcdctl 10 del "/service/$1/$key" >/dev/null
done
