# shellcheck shell=sh
# DATA: fails if the cluster has tablespaces.
if [ -n "$(ls -A "$1/pg_tblspc")" ]; then
    echo "the cluster has tablespaces, whose copy would lie where they are" >&2
    exit 1
fi
