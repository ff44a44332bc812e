# shellcheck shell=sh
# BIN-DIRECTORY DATA LABEL: prints one value of pg_controldata.
LC_ALL=C "$1/pg_controldata" "$2" | sed -n "s/^$3: *//p" | grep .
