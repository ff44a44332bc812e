# shellcheck shell=sh
# DIRECTORY ACCOUNT STANZA: gives a repository that was copied here, or whose host was reinstalled, to the cluster's account.
for entry in "$1"/archive/* "$1"/backup/*; do
    [ "${entry##*/}" = "$3" ] || [ ! -e "$entry" ] || { echo "howdah-error repository-has-others $entry" >&2 && exit 1; }
done
# The directory itself comes last, so that the next plan finds an interrupted run.
for part in "$1/archive" "$1/backup"; do
    [ ! -e "$part" ] || chown -R -h -- "$2:$2" "$part"
done
