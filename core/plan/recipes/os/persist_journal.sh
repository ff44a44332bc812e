# shellcheck shell=sh
# DIRECTORY: creates the systemd journal's directory. systemd-tmpfiles sets the group, the ACLs and the SELinux label.
mkdir -p "$1"
systemd-tmpfiles --create --prefix "$1" || :
journalctl --flush
