# shellcheck shell=sh
#
# Does the host have to boot for what is installed? Debian itself writes no /run/reboot-required: unattended-upgrades and reboot-notifier do.
# A kernel that came after the host booted is none that runs. A container has its machine's.
reboot_required() {
    [ ! -e /run/reboot-required ] && [ ! -e /var/run/reboot-required ] || return 0
    find /boot -maxdepth 1 -name 'vmlinuz-*' -newerct "@$(sed -n 's/^btime //p' /proc/stat)" -print -quit | grep -q . && ! systemd-detect-virt -cq
} 2>/dev/null

# Likewise, by what dnf knows of libraries that came since the boot. It ends with 1 for yes, and also where it knows no such command.
dnf_wants_reboot() {
    command -v dnf && dnf -q needs-restarting --help || return 1
    timeout -k 1 20 dnf -q needs-restarting -r
    [ $? -eq 1 ]
} >/dev/null 2>&1

