# shellcheck shell=sh
# apply|undo CLUSTER COUNT SECONDS: sets synchronous_node_count, and restores its value. For start_temporary_change.sh.
#
# The former value is kept in the dynamic configuration. If this host is lost, the leader restores it after SECONDS (temporary_settings.py).
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/patronictl.sh
config=/etc/patroni_$2.yml
patronictl_wrapper=as_postgres
export LC_ALL=C.UTF-8
# COUNT KEPT
set_count() { run_patronictl 30 "$config" edit-config --force --quiet --set "synchronous_node_count=$1" --set "howdah_temporary=$2"; }
settings=$(run_patronictl 30 "$config" show-config)
kept=$(printf '%s\n' "$settings" | sed -n '/^howdah_temporary:/,/^[^ ]/s/^  //p')
former=$(printf '%s\n' "${kept:-$settings}" | sed -n 's/^synchronous_node_count: //p')
if [ "$1" = apply ]; then
    set_count "$3" "{expires: $(($(date +%s) + $4))${former:+, synchronous_node_count: $former}}"
elif [ -n "$kept" ]; then
    set_count "${former:-null}" null || set_count "${former:-null}" null
fi
