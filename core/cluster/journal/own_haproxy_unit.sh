# shellcheck shell=sh
# CONFIG UNIT COMMAND…: runs the command, with UNIT in place of haproxy.service if the host has the file CONFIG.
config=$1 unit=$2
shift 2
for word; do
    shift
    if [ "$word" = haproxy.service ] && [ -e "$config" ]; then word=$unit; fi
    set -- "$@" "$word"
done
exec "$@"
