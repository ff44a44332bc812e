# shellcheck shell=sh
# CONFIG CLUSTER DATA VERSION: pauses the cluster, unless DATA is of VERSION already. Unlike "patronictl pause", this needs no running member.
. core/tools/scripts/patronictl.sh
[ "$(cat "$3/PG_VERSION" 2>/dev/null)" = "$4" ] || run_patronictl 60 "$1" edit-config --force --quiet --set pause=true "$2"
