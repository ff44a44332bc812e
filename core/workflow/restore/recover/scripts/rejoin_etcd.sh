# shellcheck shell=sh
# DATA KEPT ENVIRONMENT-FILE…: renames etcd's data to KEPT, and joins the cluster whose ETCD_INITIAL_CLUSTER is on stdin.
. core/plan/scripts/start_etcd_once.sh
data=$1 kept=$2
shift 2
read -r cluster
for settings; do [ ! -e "$settings" ] || break; done
# Repeated after a lost connection, what lies there is the new member's own: without that it could not come back under its number.
mark=/run/howdah-joined-${kept##*/}
if [ ! -e "$mark" ]; then
    systemctl stop "$service"
    if [ -d "$data" ] && [ -n "$(ls -A "$data")" ]; then
        if [ -e "$kept" ]; then kept=$kept.$(date +%s); fi
        mv "$data" "$kept"
    fi
    install -d -o etcd -g etcd -m 0700 "$data"
    : >"$mark"
fi
start_once "ETCD_INITIAL_CLUSTER=$cluster" ETCD_INITIAL_CLUSTER_STATE=existing
# Should it lose its data, it must not begin by itself: the next deployment takes it in anew then.
own=$(printf '%s\n' "$cluster" | tr , '\n' | grep "^$(sed -n 's/^ETCD_NAME=//p' "$settings")=")
sed -i -e "s|^ETCD_INITIAL_CLUSTER=.*|ETCD_INITIAL_CLUSTER=$own|" -e 's/^ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' "$settings"
sync -f "$settings"
