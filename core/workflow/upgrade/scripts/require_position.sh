# shellcheck shell=sh
# BIN-DIRECTORY DATA LABEL: fails unless the member's latest checkpoint is the one on stdin.
read -r leaders
own=$(sh -c "$(cat core/workflow/upgrade/scripts/print_control_value.sh)" sh "$@")
[ "$own" = "$leaders" ] || { echo "howdah-error upgrade-position $own $leaders" >&2 && exit 1; }
