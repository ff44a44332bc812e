# shellcheck shell=sh
# DATA: renames the data directory of a member that was not adopted.
#
# Under their own name, a later deployment would start them beside the old server.
[ ! -e "$1" ] || mv -T "$1" "$1.before-give-back-$(date -u +%Y%m%dT%H%M%SZ)"
