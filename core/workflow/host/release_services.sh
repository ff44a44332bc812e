# shellcheck shell=sh
# MARKER [UNIT…]: lets the units start again, and starts those that are named. It does not wait, because etcd has started only when it has a quorum.
. core/workflow/host/service_holds.sh
remove_holds "$1"
shift
[ $# -gt 0 ] || exit 0
systemctl reset-failed -- "$@" 2>/dev/null || :
systemctl start --no-block -- "$@"
