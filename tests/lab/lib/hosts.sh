# shellcheck shell=bash
# What a host is while it is off: its record, its layer above a tree, its disks.
#   hosts/NAME/ conf  keys/  upper/ work/ root/  disk1.img …  udev/  console.log
# SPDX-License-Identifier: MIT

HOSTS=$LAB_DIR/hosts

# Hosts that a user asked for; the object store and the stores are not among them.
host_names() { host_names_all | grep -vxF -e "$LAB_S3_HOST" -e "$LAB_STORES" || true; }

host_names_all() {
    local conf
    for conf in "$HOSTS"/*/conf; do
        [ -r "$conf" ] || continue
        conf=${conf%/conf}
        printf '%s\n' "${conf##*/}"
    done
}

host_exists() { [ -r "$HOSTS/$1/conf" ]; }

host_require() {
    local name
    for name in "$@"; do
        host_exists "$name" || die "no host '$name' here; there are: $(host_names_all | tr '\n' ' ')"
    done
}

# host_get NAME os|address|disk
host_get() { sed -n "s/^$2=//p" "$HOSTS/$1/conf"; }

host_address() { host_get "$1" address; }

host_free_address() {
    local last
    for last in {11..250}; do
        if ! grep -qsx "address=$LAB_PREFIX.$last" "$HOSTS"/*/conf; then
            printf '%s.%s' "$LAB_PREFIX" "$last"
            return
        fi
    done
    die "no address is free in $LAB_SUBNET"
}

# host_create NAME OS SIZE[,SIZE…]
host_create() {
    local name=$1 address kind dir=$HOSTS/$1
    # vb-NAME has to fit in the 15 characters of a network device.
    [[ $name =~ ^[a-z][a-z0-9-]{0,10}[a-z0-9]$ ]] || die_usage "host name '$name': 2 to 12 letters, digits and '-'"
    mkdir -p "$dir/keys" "$dir/udev"
    for kind in ed25519 ecdsa; do
        [ -s "$dir/keys/ssh_host_${kind}_key" ] ||
            ssh-keygen -q -t "$kind" -N '' -C "root@$name" -f "$dir/keys/ssh_host_${kind}_key"
    done
    # udevd of the host takes part only if this exists when its first process starts.
    : >"$dir/udev/control"
    if [ "$name" = "$LAB_S3_HOST" ]; then address=$LAB_S3_ADDRESS; else address=$(host_free_address); fi
    ip neighbour flush to "$address" dev "$LAB_BRIDGE" 2>/dev/null || true # a removed host had another MAC address
    host_detach "$name" # the disk may be of another size from now on
    rm -f "$dir"/disk*.img
    host_wipe "$name"
    printf 'os=%s\naddress=%s\ndisk=%s\n' "$2" "$address" "$3" >"$dir/conf.new"
    mv "$dir/conf.new" "$dir/conf"
    host_fill "$name"
}

# Back to nothing but the record, the keys and an empty disk. The host must be off. The disk keeps its device: projects name it, and another
# lab would take the one that is free for a moment.
host_wipe() {
    local dir=$HOSTS/$1 loop
    host_unmount "$1"
    for loop in $(host_loops "$1"); do blkdiscard --force "$loop"; done
    if [ -e "$dir/root.img" ]; then rm -f "$dir"/{root.img,disk1.img,unplugged}; fi
    rm -rf --one-file-system "$dir/filled" "$dir/upper" "$dir/work" "$dir/console.log"
}

# Whether host_fill came to its end: a command may have been broken off.
host_is_filled() { [ -e "$HOSTS/$1/filled" ]; }

# host_fill NAME: disk and personal files, once after a wipe.
host_fill() {
    local name=$1 dir=$HOSTS/$1 root=$HOSTS/$1/root generator size number=0
    mkdir -p "$dir/upper" "$dir/work" "$root"
    for size in $(host_get "$name" disk | tr , ' '); do
        [ "$size" = 0 ] || truncate -s "$size" "$dir/disk$((++number)).img"
    done
    host_attach "$name"
    printf '%s\n' "$name" >"$root/etc/hostname"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    install -m 0600 "$dir"/keys/ssh_host_*_key "$root/etc/ssh/"
    install -m 0644 "$dir"/keys/ssh_host_*_key.pub "$root/etc/ssh/"
    install -m 0600 -o 1000 -g 1000 "$ACCESS/id_ed25519.pub" "$root/home/$LAB_USER/.ssh/authorized_keys"
    mkdir -p "$root/etc/apt/apt.conf.d"
    printf 'Acquire::http::Proxy "http://%s:%s";\n' "$LAB_GATEWAY" "$LAB_CACHE_PORT" >"$root/etc/apt/apt.conf.d/90lab-cache"
    # The kernel tells every host of every device of the machine: without a limit, a disk attached to one host starts a score of
    # processes in each of them.
    printf 'children_max=2\n' >>"$root/etc/udev/udev.conf"
    # A host is no newer than its tree: nothing is left for the services that follow an update of /usr.
    touch "$root/etc/.updated" "$root/var/.updated"
    # Each login would start five programs for a greeting that nobody reads.
    sed -i '/pam_motd/d' "$root/etc/pam.d/sshd"
    # Every reload of systemd starts a dozen programs, most of which look for what a host of the lab never has.
    mkdir -p "$root/etc/systemd/system-generators"
    for generator in "$root"/usr/lib/systemd/system-generators/*; do
        case ${generator##*/} in
            systemd-fstab-generator | systemd-sysv-generator | postgresql-generator) ;;
            *) ln -s /dev/null "$root/etc/systemd/system-generators/${generator##*/}" ;;
        esac
    done
    # No gateway: the way out ends at the bridge.
    cat >"$root/etc/systemd/network/10-host0.network" <<CONF
[Match]
Name=host0

[Network]
Address=$(host_address "$name")/24
LinkLocalAddressing=no
IPv6AcceptRA=no
CONF
    if [ "$name" = "$LAB_S3_HOST" ]; then s3_write_files "$root"; fi
    if [ "$name" = "$LAB_STORES" ]; then stores_write_files "$root"; fi
    system_fill "$root" "$(host_get "$name" os)"
    : >"$dir/filled"
}

# host_attach NAME: mount the tree, give each disk a device. Repeatable.
host_attach() {
    local name=$1 dir=$HOSTS/$1 image
    if ! mountpoint -q "$dir/root"; then
        mount -t overlay -o "lowerdir=$(tree_directories "$(host_get "$name" os)"),upperdir=$dir/upper,workdir=$dir/work" \
            overlay "$dir/root"
    fi
    ! host_is_vm "$name" || return 0
    for image in "$dir"/disk*.img; do
        if [ ! -e "$image" ] || [ -n "$(losetup --associated "$image")" ]; then continue; fi
        # One at a time on the whole machine: two that look for a free one would find the same.
        flock /dev/loop-control losetup --find "$image"
    done
}

# host_limit_udev NAME LOOP…: at boot it looks at the host's own devices, not at some hundred of the machine.
host_limit_udev() {
    local dir=$HOSTS/$1/root/etc/systemd/system/systemd-udev-trigger.service.d loop matches=''
    for loop in "${@:2}"; do matches+=" --sysname-match=${loop##*/}"; done
    mkdir -p "$dir"
    cat >"$dir/lab.conf" <<CONF
[Service]
ExecStart=
ExecStart=udevadm trigger --action=add --subsystem-match=net
${matches:+ExecStart=udevadm trigger --action=add$matches}
CONF
}

host_unmount() {
    local root=$HOSTS/$1/root
    if mountpoint -q "$root"; then umount "$root" || umount -l "$root"; fi
}

host_detach() {
    local loop
    host_unmount "$1"
    for loop in $(host_loops "$1"); do losetup --detach "$loop"; done
}

# host_loops NAME: the device of each disk, one per line
host_loops() {
    local image
    for image in "$HOSTS/$1"/disk*.img; do
        [ ! -e "$image" ] || losetup --noheadings --output NAME --associated "$image"
    done
}

# Every host knows every host by name; running ones learn of new ones too. A scenario adds names in /etc/hosts.local.
hosts_write_names() {
    local name file text wanted
    text=$(
        printf '127.0.0.1 localhost\n'
        for name in $(host_names_all); do
            printf '%s %s\n' "$(host_address "$name")" "$name"
        done
        printf '%s %s\n' "$LAB_S3_ADDRESS" "$LAB_S3_NAME"
        ! process_alive "$LAB_DIR/packages.record" || printf '%s %s\n' "$LAB_GATEWAY" "$PACKAGE_SERVERS"
    )
    for name in $(host_names_all); do
        file=$HOSTS/$name/root/etc/hosts
        mountpoint -q "$HOSTS/$name/root" || continue
        wanted=$(printf '%s\n' "$text" && { cat "$file.local" 2>/dev/null || true; })
        if [ "$(cat "$file" 2>/dev/null)" != "$wanted" ]; then printf '%s\n' "$wanted" >"$file"; fi
    done
}
