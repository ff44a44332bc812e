# shellcheck shell=sh
# $1: the device, $2: its filesystem, $3: mount options. Prints lines "KEY WORD…"; whatever may hold anything is base64. The mount is
# this process's alone and goes with it, also when the connection is lost in the middle.
encode() { base64 -w0; echo; }
room=$(mktemp -d /run/howdah-look.XXXXXX)
trap 'umount "$room" 2>/dev/null || :; rmdir "$room" 2>/dev/null || :' EXIT
mount -t "$2" -o "$3" -- "$1" "$room"
printf 'space %s\n' "$(stat -f -c '%S %b %f' -- "$room")"
timeout 5 ls -A -- "$room" | head -n 20 | while IFS= read -r name; do
    printf 'name '
    printf '%s' "$name" | encode
done
timeout 20 find "$room" -xdev -maxdepth 6 -type f -path '*/global/pg_control' 2>/dev/null | while IFS= read -r control; do
    data=${control%/global/pg_control}
    [ -f "$data/PG_VERSION" ] || continue
    printf 'data '
    printf '%s' "${data#"$room"}/" | encode
    printf 'version '
    head -c 20 "$data/PG_VERSION" | encode
    printf 'control '
    head -c 512 "$control" | encode
    # Of all catalogues pg_database alone, 1262: its file has another number once it was rewritten. Others hold password hashes.
    number=$(od -A n -v -t u4 -w8 -j 8 -N 496 "$data/global/pg_filenode.map" 2>/dev/null | awk '$1 == 1262 { print $2; exit }')
    printf 'databases '
    head -c 1048576 "$data/global/${number:-1262}" 2>/dev/null | encode
    timeout 15 du -k -d 1 -- "$data/base" 2>/dev/null | while read -r kilobytes path; do
        case ${path##*/} in *[!0-9]* | '') continue ;; esac
        printf 'size %s %s\n' "${path##*/}" "$kilobytes"
    done
done
echo end
