# shellcheck shell=sh
# PATH SHA256: writes stdin to PATH if the checksum matches.
mkdir -p "$(dirname "$1")"
cat >"$1.part"
echo "$2  $1.part" | sha256sum -c --status
mv "$1.part" "$1"
