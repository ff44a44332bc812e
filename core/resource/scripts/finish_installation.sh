# shellcheck shell=sh
# Package scripts leave configuration files unsynced, and no later run would notice that a power cut has emptied them. A plain sync would also
# wait for the data disk and for network filesystems. Errors of sshd that are not about libraries do not come from the installation.
sshd_is_broken() {
    complaint=$(PATH=$PATH:/usr/sbin sshd -t 2>&1) && return 1
    printf '%s\n' "$complaint" | grep -qE 'OpenSSL version mismatch|shared libraries|symbol lookup error|version .* not found'
}

# REPAIR…: the end of each script that installs or upgrades packages. Syncs the installed files, and fails if sshd could not start again.
# The command REPAIR is tried first in that case.
finish_installation() {
    ! sshd_is_broken || "$@" || :
    for tree in /etc /usr /var /opt /boot; do [ ! -d "$tree" ] || sync -f "$tree"; done
    if sshd_is_broken; then
        echo "howdah-error sshd-broken $complaint" >&2
        exit 1
    fi
}
