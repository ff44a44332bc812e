# shellcheck shell=bash
# A host with its own kernel: a QEMU guest. It is filled like a container, and its tree is copied to a root disk at the first boot.
# SPDX-License-Identifier: MIT

readonly TREE_VM_PACKAGES='linux-image-amd64 initramfs-tools zstd systemd-timesyncd qemu-system-x86'

host_is_vm() { [ "$(host_get "$1" os)" = 13-vm ]; }

vm_device() { printf '/dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_%s' "$1"; }

vm_recipe() { declare -f vm_build_tree && printf '%s' "$TREE_VM_PACKAGES" && cat "$TREES/stack-13.recipe"; }

# PATH. Under emulation every process and module takes time, so the guest loads only the drivers that it needs.
vm_build_tree() {
    local etc=$1.new/etc unit
    mkdir -p "$etc"/{initramfs-tools/conf.d,modules-load.d,udev/rules.d,systemd/{system,timesyncd.conf.d}} "$1.new/usr/share/initramfs-tools/modules.d"
    printf 'MODULES=list\nRESUME=none\nFSTYPE=ext4\n' >"$etc/initramfs-tools/conf.d/lab"
    printf '%s\n' virtio_pci virtio_blk ext4 crc32c_generic >"$1.new/usr/share/initramfs-tools/modules.d/lab"
    tree_build_layer 13-stack "$1" "$TREE_VM_PACKAGES" || return
    printf '%s\n' virtio_net nvme i6300esb >"$etc/modules-load.d/lab.conf"
    ln -s /dev/null "$etc/udev/rules.d/80-drivers.rules"
    for unit in {modprobe@,getty@,getty-static,e2scrub_reap,systemd-binfmt,systemd-pstore}.service {dpkg-db-backup,e2scrub_all,fstrim,xfs_scrub_all}.timer; do
        ln -sf /dev/null "$etc/systemd/system/$unit"
    done
    printf '[Time]\nNTP=127.0.0.1\nFallbackNTP=\n' >"$etc/systemd/timesyncd.conf.d/lab.conf"
}

vm_make_root_disk() {
    local dir=$HOSTS/$1
    sed -i s/host0/eth0/ "$dir/root/etc/systemd/network/10-host0.network"
    printf '/dev/vda / ext4 defaults 0 0\n' >"$dir/root/etc/fstab"
    mkdir -p "$dir/root/etc/systemd/system/systemd-udev-trigger.service.d"
    printf '[Service]\nExecStart=\nExecStart=udevadm trigger --action=add -s block -s net\n' >"$dir/root/etc/systemd/system/systemd-udev-trigger.service.d/lab.conf"
    rm -f "$dir/root.new"
    mke2fs -q -t ext4 -d "$dir/root" "$dir/root.new" 4G >/dev/null
    mv "$dir/root.new" "$dir/root.img"
}

# QEMU is both the leader and the supervisor. With cache=unsafe, what the guest has written survives in this machine's page cache.
# QEMU is Debian 13's, from the guest's tree. With two CPUs, Debian 12's sometimes crashes the kernel while that patches its own code, and
# with one, the guest is too slow for the time limits of `status`.
vm_boot() {
    local name=$1 dir=$HOSTS/$1 tap disk=(-device "nvme,drive=data,serial=$1")
    local usr=$dir/root/usr libraries=$dir/root/usr/lib/x86_64-linux-gnu
    [ -e "$dir/root.img" ] || vm_make_root_disk "$name"
    [ ! -e "$dir/unplugged" ] || disk=()
    tap=$(network_device "$name")
    ip link show dev "$tap" >/dev/null 2>&1 || ip tuntap add dev "$tap" mode tap
    ip link set dev "$tap" master "$LAB_BRIDGE" up
    QEMU_MODULE_DIR=$libraries/qemu setsid "$libraries/ld-linux-x86-64.so.2" --library-path "$libraries" "$usr/bin/qemu-system-x86_64" \
        -L "$usr/share/qemu" -L "$usr/share/seabios" -accel "${HOWDAH_LAB_ACCEL:-tcg}" -nodefaults -display none -smp 2 -m 2G \
        -kernel "$dir/root/vmlinuz" -initrd "$dir/root/initrd.img" \
        -append 'root=/dev/vda ro console=ttyS0 quiet panic=1 net.ifnames=0 mitigations=off cryptomgr.notests init_on_alloc=0 transparent_hugepage=never norandmaps' \
        -drive "file=$dir/root.img,format=raw,if=virtio,cache=unsafe" \
        -drive "file=$dir/disk1.img,format=raw,if=none,id=data,cache=unsafe" "${disk[@]}" -device virtio-rng-pci -device i6300esb \
        -netdev "tap,id=net,ifname=$tap,script=no,downscript=no" \
        -device "virtio-net-pci,netdev=net,romfile=,mac=$(printf '52:54:00:00:00:%02x' "$(host_address "$name" | cut -d . -f 4)")" \
        -serial stdio -qmp "unix:$dir/qmp,server=on,wait=off" </dev/null >>"$dir/console.log" 2>&1 9>&- &
    process_record "$dir/leader.record" "$!" || die "$name: QEMU did not start; see $dir/console.log"
    cp "$dir/leader.record" "$dir/supervisor.record"
}

vm_inside() { ssh -F "$ACCESS/ssh_config" -o BatchMode=yes -o ServerAliveInterval=10 "$1" "cd / && exec sudo -n $(shift && printf '%q ' "$@")"; }

vm_require() {
    host_require "$1"
    host_is_vm "$1" || die_usage "$1 is not a virtual machine; create it as $1:13-vm"
}

command_unplug() {
    [ $# -eq 1 ] || die_usage 'unplug HOST'
    vm_require "$1"
    [ "$(host_state "$1")" = off ] || die "$1 is running; run 'lab kill $1' first"
    : >"$HOSTS/$1/unplugged"
}

command_plug() {
    [[ $# -eq 2 && $2 =~ ^(nvme|virtio-blk)$ ]] || die_usage 'plug HOST nvme|virtio-blk'
    vm_require "$1"
    python3 "$LAB_SOURCE/files/plug-disk.py" "$HOSTS/$1/qmp" "$2" "$1" || die "could not attach the data disk of $1"
    rm -f "$HOSTS/$1/unplugged"
}
