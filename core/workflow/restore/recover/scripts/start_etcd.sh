# shellcheck shell=sh
# SERVICE: starts etcd without waiting for a quorum.
systemctl reset-failed "$1" 2>/dev/null || :
systemctl --no-block start "$1"
