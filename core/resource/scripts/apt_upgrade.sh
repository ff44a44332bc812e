# shellcheck shell=sh
# Upgrades all packages.
. core/resource/scripts/apt.sh
. core/resource/scripts/finish_installation.sh
patiently dpkg --configure -a --force-confold
apt update --error-on=any
apt -y full-upgrade
finish_installation true
