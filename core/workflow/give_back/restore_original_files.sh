# shellcheck shell=sh
# PATH…: restores all files that Howdah has replaced, except those named.
. core/resource/scripts/restore_originals.sh
restore_originals "$@"
systemctl daemon-reload
