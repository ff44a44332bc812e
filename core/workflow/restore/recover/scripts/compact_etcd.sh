# shellcheck shell=sh
# Compacts etcd's history up to the current revision.
. core/plan/scripts/etcd_session.sh
revision=$(run_etcdctl 5 endpoint status -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')
answer=$(run_etcdctl 300 compact --physical "$revision" 2>&1) || case $answer in
    *'has been compacted'*) ;;
    *)
        printf '%s\n' "$answer" >&2
        exit 1
        ;;
esac
