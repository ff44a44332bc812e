# shellcheck shell=sh
# Prints what this host has of the requirements on stdin.
. core/facts/member/collect_requirements.sh
printf '%s\n' "$results"
