# shellcheck shell=sh
# write_files.sh for root, which keeps the files that it replaces.
. core/resource/scripts/originals.sh
. core/resource/scripts/write_files.sh
