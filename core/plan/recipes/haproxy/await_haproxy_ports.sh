# shellcheck shell=sh
# PORT…: waits until each port is listened on.
tries=0
for port; do
    until grep -qsE ":$(printf %04X "$port") 0+:0000 0A " /proc/net/tcp /proc/net/tcp6; do
        tries=$((tries + 1))
        [ "$tries" -lt 150 ] || { echo "HAProxy is not listening on port $port after 30 s" >&2 && exit 1; }
        sleep 0.2
    done
done
