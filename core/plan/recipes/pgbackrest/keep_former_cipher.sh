# shellcheck shell=sh
# STANZA DIRECTORY [NUMBER]: keeps encryption settings as a file for pgBackRest's --config-include-path: those that repository NUMBER has
# now, or else those on stdin. The file "index" next to DIRECTORY has the settings of all such directories, for new members.
umask 022
mkdir -p "$2"
umask 027
{
    printf '[%s]\n' "$1"
    if [ -n "${3-}" ]; then grep "^repo$3-cipher-" /etc/pgbackrest.conf || echo "repo$3-cipher-type=none"; else cat; fi
} >"$2/cipher.new"
chgrp postgres "$2/cipher.new"
sync "$2/cipher.new"
mv "$2/cipher.new" "$2/cipher.conf"
cd "${2%/*}" || exit
grep -H -- -cipher- repo*/cipher.conf >index.new
sync index.new
mv index.new index
