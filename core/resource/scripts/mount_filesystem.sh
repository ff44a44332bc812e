# shellcheck shell=sh
# MOUNT-POINT OWNER TYPE UUID: mounts the filesystem, which /etc/fstab already lists.
#
# The empty directory below the mount stays root's: without its disk, nothing can be written there by PostgreSQL.
. core/resource/scripts/finish_xfs.sh
mount_point=$1 owner=$2 type=$3 uuid=$4
[ -d "$mount_point" ] || install -d -m 0755 -- "$mount_point"
systemctl daemon-reload
if ! mountpoint -q -- "$mount_point"; then
    device=$(findfs "UUID=$uuid")
    finish_xfs
    mount -- "$mount_point"
fi
install -d -o "$owner" -g "$owner" -m 0755 -- "$mount_point"
