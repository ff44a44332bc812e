# shellcheck shell=sh
# Replaces a cluster's record with stdin, unless another run has changed it since it was read.
#
# $1 the file, $2 its SHA-256 when it was read; "" if it was absent or unreadable
file=$1 expected=$2
directory=${file%/*}
umask 077
mkdir -p "$directory"
exec 9>>"$directory/record.lock"
flock -w 20 9
cat >"$file.new"
if [ -n "$expected" ] && [ -f "$file" ] && ! cmp -s "$file" "$file.new" &&
    [ "$(sha256sum <"$file" | cut -d ' ' -f 1)" != "$expected" ]; then
    rm -f "$file.new"
    echo "another deployment changed $file" >&2
    exit 1
fi
sync "$file.new"
mv -fT "$file.new" "$file"
sync "$directory"
