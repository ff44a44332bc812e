# shellcheck shell=sh
# Disarms etcd's alarms, and fails if it is still out of space.
. core/plan/scripts/etcd_session.sh
run_etcdctl 10 alarm disarm
# A lease is refused where there is no room still, and leaves no trace.
if ! answer=$(run_etcdctl 10 lease grant 5 2>&1); then
    printf '%s\n' "$answer" >&2
    echo 'etcd is still out of space. The most common key prefixes are:' >&2
    run_etcdctl 30 get '' --prefix --keys-only | grep . | cut -d / -f 1-3 | sort | uniq -c | sort -rn | head -n 3 >&2
    echo 'Delete the keys that do not belong to this cluster. Patroni stores its keys under /service/' >&2
    exit 1
fi
