# shellcheck shell=sh
# Names the clusters that have a deployment record on this host.
#
# $1 the directory of all records
for file in "$1"/*/record.json; do
    directory=${file%/*}
    [ ! -e "$file" ] || printf 'howdah-record %s\n' "${directory##*/}"
done
