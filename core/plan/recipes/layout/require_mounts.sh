# shellcheck shell=sh
# DATA DROP-IN DECLARED…: makes Patroni's unit require the disks that DATA links to. The unit itself has the DECLARED directories.
#
# A path that systemd would need escaped is left out.
data=$1 file=$2
shift 2
export LC_ALL=C
lines=$(for link in "$data/pg_wal" "$data"/pg_tblspc/*; do
    target=$(readlink -- "$link") || continue
    case $target in [!/]* | *[!A-Za-z0-9/._@+\ -]*) continue ;; esac
    case " $* " in *" $target "*) continue ;; esac
    printf 'RequiresMountsFor="%s"\n' "$target"
done)
[ -n "$lines" ] || [ -e "$file" ] || exit 0
umask 022
mkdir -p "${file%/*}"
printf '# Written by Howdah.\n[Unit]\n%s\n' "$lines" >"$file.new"
sync "$file.new"
mv -T "$file.new" "$file"
systemctl daemon-reload
