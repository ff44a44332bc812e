# shellcheck shell=sh
# DIRECTORY MOUNT-POINT WAL-LINK: creates a WAL or tablespace directory of the leader on a new member. One that exists is not changed.
#
# MOUNT-POINT is the leader's disk if this host lacks it, otherwise empty. WAL-LINK is empty for a tablespace; see templates/replica-layout.
umask 022
if [ ! -e "$1" ] && [ ! -L "$1" ]; then
    if [ -n "$2" ] && ! mountpoint -q -- "$2"; then
        echo "howdah-error disk-missing $1" >&2
        exit 1
    fi
    mkdir -p -- "$(dirname -- "$1")"
    mkdir -m 700 -- "$1"
    chown --no-dereference postgres:postgres -- "$1"
    sync -f -- "$1"
fi
[ -n "$3" ] || exit 0
mkdir -p -- "${3%/*}"
ln -sfnT -- "$1" "$3"
sync -- "${3%/*}"
