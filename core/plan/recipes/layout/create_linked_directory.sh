# shellcheck shell=sh
# DIRECTORY MOUNT-POINT WAL-LINK: creates a WAL or tablespace directory of the leader on a new member. One that exists is not changed.
#
# MOUNT-POINT is the leader's disk if this host lacks it, otherwise empty. WAL-LINK is empty for a tablespace; see templates/replica-layout.
. core/tools/scripts/safe_paths.sh
umask 022
if [ ! -e "$1" ] && [ ! -L "$1" ]; then
    if [ -n "$2" ] && ! mountpoint -q -- "$2"; then
        echo "howdah-error disk-missing $1" >&2
        exit 1
    fi
    enter_directory "$1" create
    chown postgres:postgres .
    chmod 700 .
    sync -f .
fi
[ -n "$3" ] || exit 0
enter_directory "${3%/*}" create
ln -sfnT -- "$1" "./${3##*/}"
sync .
