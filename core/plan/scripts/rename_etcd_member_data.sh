# shellcheck shell=sh
# DATA SERVICE: stops etcd and renames the data of its former member.
#
# Stopped first: one that starts again and again would begin with new data as soon as its old entry is off the list.
systemctl stop "$2"
[ ! -d "$1/member" ] || mv "$1/member" "$1/member.left-$(date -u +%Y%m%dT%H%M%SZ)"
