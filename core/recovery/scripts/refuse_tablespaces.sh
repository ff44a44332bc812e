# shellcheck shell=sh
# DATA: fails if the cluster has tablespaces.
if [ -n "$(ls -A "$1/pg_tblspc")" ]; then
    echo "howdah-error restore-tablespaces" >&2
    exit 1
fi
