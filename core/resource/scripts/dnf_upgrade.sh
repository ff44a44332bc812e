# shellcheck shell=sh
# DNF-ARGUMENT…: upgrades all packages.
. core/resource/scripts/finish_installation.sh
dnf -y "$@"
finish_installation true
