# shellcheck shell=sh
# PEER-URL…: removes these etcd members.
#
# Once the list is as it should be, there is nothing to remove. One that leads etcd hands that over to this voter first, if it can be reached:
# once removed it answers "not a primary lessor" for a moment, and a Patroni that hears this stops its leader at once.
. core/plan/scripts/etcd_session.sh
id_of() { printf '%x' "$(printf '%s\n' "$status" | sed -n "s/^\"$1\" : //p" | head -n 1)"; }
for url in "$@"; do
    members=$(run_etcdctl 5 member list)
    printf '%s\n' "$members" | awk -F', ' -v url="$url" '$4 == url { print $1, $5 }' | while read -r id at; do
        if status=$(run_etcdctl 5 endpoint status -w fields) && [ "$(id_of Leader)" = "$id" ]; then
            (etcdctl_session "$at" && run_etcdctl 10 move-leader "$(id_of MemberID)") || :
        fi
        run_etcdctl 10 member remove "$id"
    done
done
