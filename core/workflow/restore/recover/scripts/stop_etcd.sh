# shellcheck shell=sh
# SERVICE: stops etcd. A reinstalled host does not have the service.
state=$(systemctl show -p LoadState --value "$1")
[ "$state" = not-found ] || systemctl stop "$1"
