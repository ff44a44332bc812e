# shellcheck shell=sh
# STATUS: reboots the host, or exits with STATUS if no reboot is required.
. core/facts/host/reboot.sh
if ! reboot_required && ! dnf_wants_reboot; then
    echo "no reboot is needed"
    exit "$1"
fi
systemctl reboot
