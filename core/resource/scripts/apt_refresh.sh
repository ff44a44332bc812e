# shellcheck shell=sh
# Updates the package lists.
. core/resource/scripts/apt.sh
apt update --error-on=any
