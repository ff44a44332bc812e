# shellcheck shell=sh
# RESTORED DATA: renames the restored directory and its parts to DATA, which must be empty or absent.
. core/tools/scripts/data_layout.sh
revert_partial_move "$2"
[ -d "$1" ] || exit 0
refuse_shared_parts "$2" "${1#"$2"}"
[ ! -d "$2" ] || rmdir "$2"
# It holds the settings of the earlier cluster, which Patroni would copy into an empty etcd.
rm -f "$1/patroni.dynamic.json"
move_data_in "$2" "${1#"$2"}"
