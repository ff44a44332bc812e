# shellcheck shell=sh
# MEMBER…: waits until these members are running.
#
# Patroni before 3.0.4 calls a replica that streams "running".
. core/tools/scripts/patronictl.sh
. core/workflow/update/member_session.sh
while :; do
    list=$(run_patronictl 30 "$config" list -f tsv "$cluster" | tr '\t' '|')
    away=
    for other; do
        printf '%s\n' "$list" | grep -F "|$other|" | grep -qE '\|(running|streaming)\|' || away="$away $other"
    done
    [ -n "$away" ] || exit 0
    bear 120 "$member cannot be stopped while these members are not running:$away"
done
