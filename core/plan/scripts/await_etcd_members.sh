# shellcheck shell=sh
# Waits until all etcd members are healthy.
. core/plan/scripts/etcd_session.sh
tries=0
until said=$(run_etcdctl 5 endpoint health --cluster 2>&1); do
    tries=$((tries + 1))
    [ "$tries" -gt 1 ] || echo 'waiting: not all etcd members are responding'
    [ "$tries" -lt 15 ] || { printf '%s\nhowdah-error update-blocked not all etcd members are responding\n' "$said" >&2 && exit 1; }
    sleep 2
done
