# shellcheck shell=sh
# PATH SIZE: writes stdin to a private file.
#
# The length reveals input that a lost connection has truncated.
install -d -m 0700 "${1%/*}"
umask 077
cat >"$1.new"
[ "$(wc -c <"$1.new")" -eq "$2" ]
sync "$1.new"
mv -T "$1.new" "$1"
