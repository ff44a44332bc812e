# shellcheck shell=sh
# CLUSTER: deletes Patroni's keys that refer to the former leader and its WAL position.
# In failsafe mode, only the members that the former leader last listed in the key "failsafe" can be elected.
. core/plan/scripts/etcd_session.sh
for key in status optime/leader sync failover failsafe; do
    run_etcdctl 10 del "/service/$1/$key" >/dev/null
done
