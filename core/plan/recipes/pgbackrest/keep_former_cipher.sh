# shellcheck shell=sh
# STANZA NUMBER DIRECTORY: keeps the encryption settings that the repository has now, as a file for pgBackRest's --config-include-path.
umask 022
mkdir -p "$3"
umask 027
{
    printf '[%s]\n' "$1"
    grep "^repo$2-cipher-" /etc/pgbackrest.conf || echo "repo$2-cipher-type=none"
} >"$3/cipher.new"
chgrp postgres "$3/cipher.new"
sync "$3/cipher.new"
mv "$3/cipher.new" "$3/cipher.conf"
