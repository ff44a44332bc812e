# shellcheck shell=sh
# PATH…: keeps the original of each file.
. core/resource/scripts/originals.sh
for path; do keep_original "$path"; done
