# shellcheck shell=sh
# DATA…: the parts of each data directory, and the copies that a restore has left unfinished. It changes nothing.
# A record has five entries: the link ("" for the directory itself, "copy" for a copy, "large" for what fills a disk), the path, bytes, whether it has reflinks, the obstacle.
. core/tools/scripts/data_layout.sh
. core/tools/scripts/is_number.sh

bytes_in() { timeout -k 1 5 du -sxb --exclude="$1/pg_wal" "$1/" | cut -f 1; }

has_reflinks() {
    case $(stat -f -c %T "$1") in
    btrfs) ;;
    xfs) timeout -k 1 5 xfs_info "$(findmnt -n -f -o TARGET -T "$1")" | grep -q 'reflink=1' ;;
    *) false ;;
    esac
}

# PATH: what fills its file system, once that is 70 % full, or half full with less than 10 GiB left.
largest_paths() {
    target=$(df -k --output=pcent,avail,target "$1" | awk 'NR == 2 && ($1 + 0 >= 70 || $1 + 0 >= 50 && $2 < 10485760) { print $3 }')
    case " $listed " in *" $target "*) return ;; esac
    listed="$listed $target"
    [ -z "$target" ] || timeout -k 1 3 du -xak -d 2 "$target" | sort -rn | head -n 30 | while read -r size path; do
        ! is_number "$size" || [ "$path" = "$target" ] || printf 'large\0%s\0%s\0\0\0' "$path" "$((size * 1024))"
    done
}

listed=
for data; do
    directory=$data suffix=
    [ -f "$data/PG_VERSION" ] || directory=$data.restoring suffix=.restoring
    [ -d "$directory" ] || continue
    for link in '' pg_wal $(data_links "$directory" | grep -v pg_wal); do
        part=$directory${link:+/$link} obstacle=
        if [ -z "$link" ] || [ -L "$part" ]; then
            obstacle=$(part_obstacle "$directory" "$link")
            if [ -z "$link" ] && [ -L "$part" ]; then obstacle=symlink; fi # its copies would be on the disk of the link
            [ -z "$link" ] || part=$(data_part "$directory" "$link")
        elif mountpoint -q "$part"; then
            obstacle=mount-point
        fi
        printf '%s\0%s\0%s\0%s\0%s\0' "$link" "${part%"$suffix"}" "$(bytes_in "$part")" "$(has_reflinks "$part" && echo 1)" "$obstacle"
        for copy in "${part%"$suffix"}".restored-* "${part%"$suffix"}".restoring; do
            [ ! -d "$copy" ] || printf 'copy\0%s\0%s\0\0\0' "$copy" "$(bytes_in "$copy")"
        done
    done
    for link in '' $(data_links "$directory"); do largest_paths "$directory/$link"; done
done
