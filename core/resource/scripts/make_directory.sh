# shellcheck shell=sh
# OWNER:GROUP MODE PATH: what "install -d" does, for a path that may pass through directories of that owner.
. core/tools/scripts/safe_paths.sh
umask 022
enter_directory "$3" create
chown "$1" .
chmod "$2" .
