# shellcheck shell=sh
# NAME LEAST BELOW COMMAND…: fails unless the version that the command prints is at least LEAST and less than BELOW. Either may be empty.
name=$1 least=$2 below=$3
shift 3
output=$("$@")
version=$(printf '%s\n' "$output" | sed -n '1s/^[^0-9]*\([0-9.]*\).*/\1/p')
is_at_least() { printf '%s\n' "$1" "$version" | sort -CV; }
if ! is_at_least "$least"; then
    echo "howdah-error version-too-old $name $version => $least" >&2
    exit 1
elif [ -n "$below" ] && is_at_least "$below"; then
    echo "howdah-error version-too-new $name $version => $below" >&2
    exit 1
fi
