# shellcheck shell=sh
# Stops the watcher of keep_libraries.sh, and links the libraries that are still missing.
rules=/etc/tmpfiles.d/howdah-libraries.conf
[ -f "$rules" ] || exit 0
systemctl stop howdah-libraries.service 2>/dev/null || :
rm -f /run/howdah-libraries
while read -r _ name _ _ _ _ file; do [ -e "$name" ] || [ ! -e "$file" ] || ln -s "$file" "$name"; done <"$rules"
