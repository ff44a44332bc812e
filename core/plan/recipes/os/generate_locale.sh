# shellcheck shell=sh
# LOCALE: generates it.
#
# What is in use on the host stays while this works.
entry=$(awk -v wanted="$1" '
    function plain(name) { name = tolower(name); gsub("-", "", name); return name }
    plain($1) == plain(wanted) { print; exit }' /usr/share/i18n/SUPPORTED)
if [ -z "$entry" ]; then
    echo "locale $1 is not available on this host" >&2
    exit 1
fi
grep -qxF "$entry" /etc/locale.gen || printf '%s\n' "$entry" >>/etc/locale.gen
locale-gen --keep-existing
