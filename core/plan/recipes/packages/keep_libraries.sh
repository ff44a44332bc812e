# shellcheck shell=sh
# shellcheck disable=SC2015 # in "A && B || C", C is meant to run if either test fails
# DIRECTORY: keeps the versioned libraries in it available while their packages are replaced.
#
# Each gets a second name, and a link takes the place of the first as soon as that is gone: by a watcher while packages are replaced, whatever
# becomes of this run, and by systemd-tmpfiles after a power cut. rpm knows no diversions.
libraries=$1 kept=$1/howdah-kept rules=/etc/tmpfiles.d/howdah-libraries.conf
for file in "$libraries"/*-[0-9]*.[0-9]*.so; do
    [ -f "$file" ] && [ ! -L "$file" ] || continue
    install -d -m 0755 "$kept"
    ln -f "$file" "$kept/"
done
[ -d "$kept" ] || exit 0
mkdir -p "${rules%/*}"
for file in "$kept"/*.so; do echo "L $libraries/${file##*/} - - - - $file"; done >"$rules.new"
sync "$kept" "$rules.new"
mv "$rules.new" "$rules"
sync "${rules%/*}"
cat >/run/howdah-libraries <<'END'
while sleep 0.05; do
    while read -r _ name _ _ _ _ file; do [ -e "$name" ] || ln -s "$file" "$name"; done <"$1"
done
END
systemctl stop howdah-libraries.service 2>/dev/null || :
systemd-run --quiet --collect --unit=howdah-libraries --property=RuntimeMaxSec=4h sh /run/howdah-libraries "$rules"
