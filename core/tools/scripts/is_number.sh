# shellcheck shell=sh
# VALUE: whether it is safe in shell arithmetic. Where sh is bash, other text there can run commands. A leading zero would mean octal.
is_number() { case $1 in '' | *[!0-9]* | 0?*) return 1 ;; esac; }
