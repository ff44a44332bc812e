# shellcheck shell=sh
# NAME: promotes the learner as soon as it has caught up.
. core/plan/scripts/etcd_session.sh
. core/plan/scripts/retry.sh
name=$1
members=$(run_etcdctl 5 member list)
id=$(printf '%s\n' "$members" | awk -F', ' -v name="$name" '$3 == name { print $1 }')
if [ -z "$id" ]; then
    echo "$name is not in the etcd member list" >&2
    exit 1
fi
has_vote() { run_etcdctl 5 member list | awk -F', ' -v id="$id" '$1 == id && $6 == "false" { found = 1 } END { exit !found }'; }
promote() { has_vote || run_etcdctl 5 member promote "$id"; }
if ! until_so 60 promote; then
    run_etcdctl 5 member promote "$id" >&2
    exit 1
fi
