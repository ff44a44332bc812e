# shellcheck shell=sh
# Makes another member the leader of etcd, if this one is. Patroni's requests fail during an election.
. core/plan/scripts/etcd_session.sh
id_of() { printf '%x' "$(printf '%s\n' "$status" | sed -n "s/^\"$1\" : //p" | head -n 1)"; }
status=$(run_etcdctl 5 endpoint status -w fields) && [ "$(id_of Leader)" = "$(id_of MemberID)" ] || exit 0
run_etcdctl 5 member list | awk -F', ' -v own="$(id_of MemberID)" '$1 != own && $6 != "true" { print $1, $5 }' | while read -r id url; do
    if (etcdctl_session "$url" && serves) >/dev/null 2>&1 && run_etcdctl 5 move-leader "$id"; then break; fi
done
