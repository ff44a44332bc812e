# shellcheck shell=sh
# apply|undo CLUSTER COUNT: sets synchronous_node_count, and restores its value. For start_temporary_change.sh.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/patronictl.sh
config=/etc/patroni_$2.yml saved=$0.saved
patronictl_wrapper=as_postgres
export LC_ALL=C.UTF-8
set_count() { run_patronictl 30 "$config" edit-config --force --quiet --set "synchronous_node_count=$1"; }
if [ "$1" = apply ]; then
    settings=$(run_patronictl 30 "$config" show-config)
    count=$(printf '%s\n' "$settings" | sed -n 's/^synchronous_node_count: //p')
    echo "${count:-null}" >"$saved"
    set_count "$3"
elif [ -e "$saved" ]; then
    set_count "$(cat "$saved")" || set_count "$(cat "$saved")"
    rm -f "$saved"
fi
