# shellcheck shell=sh
# The history of operations on this host. Every entry is a line that begins with its time, so sorting orders the entries.
#
# $1 read: prints the entries
#    append: adds the lines on stdin, and prints a checksum of the entries. Does nothing unless the unit file exists.
# $2 the cluster's directory, $3 its Patroni unit file, $4 the number of entries to keep, $5 the number of bytes to read
dir=$2 unit=$3 keep=$4 bytes=$5
file=$dir/history.jsonl
export LC_ALL=C

entries() {
    tail -c "$bytes" "$file" | grep -a '^{"from":"[0-9][-0-9T:.]*Z",.*}$' | sort -u | tail -n "$keep"
}

if [ -L "$file" ] || { [ -e "$file" ] && [ ! -f "$file" ]; }; then
    echo "$file is not a regular file" >&2
    exit 1
fi
if [ "$1" = read ]; then
    [ ! -e "$file" ] || entries
    exit 0
fi

lines=$(cat)
[ -e "$unit" ] || exit 0
umask 022
mkdir -p "${dir%/*/*}"
umask 077
mkdir -p "$dir"
exec 9<"$dir"
flock -w 2 9
# After a torn write, the file ends within a line.
if [ -s "$file" ] && [ "$(tail -c 1 "$file" | wc -l)" -eq 0 ]; then
    echo >>"$file"
fi
printf '%s\n' "$lines" >>"$file"
# The file is rewritten only now and then, because that must wait for the disk.
if [ "$(wc -l <"$file")" -gt $((keep + keep / 5)) ] || [ "$(wc -c <"$file")" -gt "$bytes" ]; then
    entries >"$file.new"
    sync "$file.new"
    mv "$file.new" "$file"
fi
entries | cksum
