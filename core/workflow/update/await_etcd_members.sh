# shellcheck shell=sh
# Waits until all etcd members are healthy.
. core/plan/scripts/etcd_session.sh
tries=0
until said=$(run_etcdctl 5 endpoint health --cluster 2>&1); do
    tries=$((tries + 1))
    [ "$tries" -gt 1 ] || echo 'waiting: not every voter of etcd answers'
    [ "$tries" -lt 15 ] || { printf '%s\nhowdah-error update-blocked not every voter of etcd answers\n' "$said" >&2 && exit 1; }
    sleep 2
done
