# shellcheck shell=sh
# CONFIG CLUSTER MEMBER: pauses the cluster, waits until every member knows it, and fails unless MEMBER is the leader then.
. core/tools/scripts/patronictl.sh
run_patronictl 30 "$1" show-config "$2" | grep -qx 'pause: true' || run_patronictl 300 "$1" pause --wait "$2"
run_patronictl 30 "$1" list -f tsv "$2" | awk -F '\t' -v member="$3" '$2 == member && $4 == "Leader" { found = 1 } END { exit !found }' || {
    echo "howdah-error upgrade-not-leader $3" >&2
    exit 1
}
