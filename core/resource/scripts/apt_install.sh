# shellcheck shell=sh
# PACKAGE…: installs the packages without starting their services.
#
# A policy-rc.d of somebody else is left as it is. Ours holds services back only while the file in /run is there: one that a power cut
# leaves behind does nothing.
. core/resource/scripts/apt.sh
. core/resource/scripts/finish_installation.sh
if [ ! -s "$rules" ]; then
    policy=$rules
    printf '#!/bin/sh\n# made by howdah for one installation: keeps services from starting before they are configured\n[ ! -e %s ] || exit 101\n' "$said" >"$rules.new"
    chmod 0755 "$rules.new"
    sync "$rules.new" # half of it would let every service start
    mv "$rules.new" "$rules"
fi
patiently dpkg --configure -a --force-confold
apt update --error-on=any
apt -y install --no-install-recommends -- "$@"
finish_installation true
