# shellcheck shell=sh
# RESTORED DATA: renames the restored directory to DATA, which must be empty or absent.
[ -d "$1" ] || exit 0
[ ! -d "$2" ] || rmdir "$2"
# It holds the settings of the earlier cluster, which Patroni would copy into an empty etcd.
rm -f "$1/patroni.dynamic.json"
mv -T "$1" "$2"
sync -f "$2"
