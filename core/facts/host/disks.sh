# shellcheck shell=sh
# shellcheck disable=SC2015 # "A && B || continue" continues in both cases, as it should
#
# The part of the fact script that reports block devices and file systems. facts.sh describes the format.

devices() {
    have lsblk || return
    # In a container /sys and a plain lsblk show every device of the machine; the host's own are those with a node.
    # Disks go to lsblk, which walks down from them; nodes are what is looked into, partitions included.
    set --
    nodes=
    for disk in /sys/block/*; do
        name=${disk##*/}
        case $name in ram* | zram* | sr* | fd* | '*') continue ;; esac
        read -r size <"$disk/size" && [ "$size" -gt 0 ] || continue
        case $name in loop*) read -r fixed <"$disk/ro" && [ "$fixed" = 0 ] || continue ;; esac
        node=$(node "$name")
        [ -b "$node" ] || continue
        set -- "$@" "$node"
        nodes="$nodes $node"
        for part in "$disk/$name"*/partition; do
            [ -e "$part" ] || continue
            part=${part%/partition}
            node=$(node "${part##*/}")
            [ ! -b "$node" ] || nodes="$nodes $node"
        done
    done
    [ $# -gt 0 ] || return
    frame lsblk
    bounded 10 lsblk -J -b -p -o NAME,KNAME,TYPE,SIZE,MODEL,SERIAL,RO,FSTYPE,UUID,LABEL,PTTYPE,PTUUID,MOUNTPOINT "$@"
    frame links
    find /dev/disk /dev -maxdepth 2 \( -path /dev/char -o -path /dev/block -o -path /dev/fd \) -prune -o \
        -type l -printf '%p\0%l\0'
    # shellcheck disable=SC2086 # kernel names hold no blanks
    signatures $nodes
} 2>/dev/null

# KERNEL-NAME: its node; the kernel writes ! for / (cciss!c0d0).
node() {
    case $1 in
    *!*) printf '/dev/%s/%s' "${1%%!*}" "${1#*!}" ;;
    *) printf '/dev/%s' "$1" ;;
    esac
}

# What udev knows may be old or missing, so every node is probed. A node that could not be probed is not named in
# "probed", and so never taken for blank.
signatures() {
    list nodes "$@"
    have wipefs || return
    if found=$(bounded 10 wipefs -J "$@"); then
        frame signatures
        printf '%s' "$found"
        list probed "$@"
    else # it gives up at the first that fails
        for node; do
            found=$(bounded 5 wipefs -J "$node") || continue
            frame signatures
            printf '%s' "$found"
            list probed "$node"
        done
    fi
    # wipefs takes a read error for "nothing found".
    frame read-errors
    # shellcheck disable=SC2069 # stderr is what is wanted
    bounded 10 head -qc 65536 "$@" 2>&1 >/dev/null
    case $? in 124 | 137) printf 'howdah-no-answer timed out\n' ;; esac
}

mounts() {
    have findmnt || return
    frame mounts
    kinds=noautofs,proc,sysfs,cgroup,cgroup2,devtmpfs,devpts,mqueue,debugfs,tracefs,securityfs,pstore,bpf,configfs,fusectl
    kinds=$kinds,hugetlbfs,binfmt_misc,nsfs,ramfs,rpc_pipefs,efivarfs,selinuxfs,squashfs,fuse.lxcfs,fuse.gvfsd-fuse
    # A dead NFS server answers no statfs: then the list alone, which comes from the kernel's table.
    found=$(bounded 2 findmnt -J -l -b -v -t "$kinds" -o SOURCE,TARGET,FSTYPE,OPTIONS,SIZE,AVAIL) ||
        found=$(findmnt -J -l -v -t "$kinds" -o SOURCE,TARGET,FSTYPE,OPTIONS)
    printf '%s' "$found"
    # findmnt counts no inodes before util-linux 2.39.
    frame inodes
    bounded 2 df --local --output=itotal,iavail,target
    frame boot-mounts
    [ ! -e /run/systemd/container ] || echo container
    printf '%s\n' /etc/systemd/system/*.mount
} 2>/dev/null

# PATH…: prints "BLOCK-SIZE BLOCKS PATH" for those that are mount points. The size in statfs lacks the metadata.
extents() {
    while read -r source target type _; do
        case " $* " in *" $target "*) ;; *) continue ;; esac
        case $type in
        xfs) bounded 5 xfs_growfs -n "$target" | awk -F '[ =,]+' '$1 == "data" { printf "%s %s ", $3, $5 }' ;;
        ext4) bounded 5 dumpe2fs -h "$source" | awk '/^Block count:/ { count = $3 } /^Block size:/ { printf "%s %s ", $3, count }' ;;
        esac
        printf '%s\n' "$target"
    done </proc/mounts
}
