# shellcheck shell=sh
# DNF-ARGUMENT…: upgrades all packages.
. core/resource/scripts/finish_installation.sh
. core/resource/scripts/run_dnf.sh
run_dnf -y "$@"
finish_installation true
