# shellcheck shell=sh
# NAME PEER-URL: replaces any etcd member with this name or URL by a learner, and prints its ETCD_INITIAL_CLUSTER.
#
# An unstarted member has no name yet.
. core/plan/scripts/etcd_session.sh
name=$1 url=$2
members=$(run_etcdctl 5 member list)
printf '%s\n' "$members" | awk -F', ' -v name="$name" -v url="$url" '$3 == name || $4 == url { print $1 }' |
    while read -r id; do run_etcdctl 10 member remove "$id" >&2; done
# etcd takes nobody while the last one that came has not been connected for five seconds.
add() { answer=$(run_etcdctl 10 member add "$name" --learner --peer-urls="$url" 2>&1); }
tries=0
until add; do
    tries=$((tries + 1))
    if [ "$tries" -ge 30 ]; then
        printf '%s\n' "$answer" >&2
        exit 1
    fi
    sleep 1
done
printf '%s\n' "$answer" | sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"$/\1/p'
