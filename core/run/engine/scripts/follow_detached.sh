# shellcheck shell=sh
# Starts the command in its unit, or attaches to it, and follows its output.
#
# $5 offset, $6 limit in seconds, $7 account, $8 size of the command in bytes; stdin: the command.
. core/run/engine/scripts/detached_unit.sh
offset=$5 limit=$6 user=$7 size=$8
# Without an account the command belongs to whoever logged in.
[ -n "$user" ] || user=${SUDO_USER:-$(id -un)}

start() {
    [ "$state" = absent ] || forget
    cat >"$script"
    # A connection that is lost meanwhile ends its stdin like any other end, and half a command would pass for a whole one.
    if [ "$(stat -c %s "$script")" != "$size" ]; then
        rm -f "$script"
        echo "the command was not started because its transfer was incomplete" >&2
        exit 1
    fi
    : >"$log"
    offset=0
    # stdin is the command: root's file, which systemd opens before it becomes the other account.
    # Through env, SELinux runs it unconfined. From a shell that systemd has started, rsync would enter a domain without access to the data.
    # RemainAfterExit keeps the exit status until it was read, however long nobody can ask.
    if ! said=$(systemd-run --quiet --unit="$service" --description="Howdah: $name [$hash $nonce]" --service-type=exec \
        --property=RemainAfterExit=yes --property=RuntimeMaxSec="$limit" --property=TimeoutStopSec=10 \
        --property=IgnoreSIGPIPE=no --property=User="$user" --setenv=LC_ALL=C.UTF-8 \
        --property=StandardInput=file:"$script" --property=StandardOutput=append:"$log" \
        --property=StandardError=inherit -- /usr/bin/env /bin/sh 2>&1 </dev/null 9>&-); then
        look
        if [ "$state" != ended ]; then
            printf 'howdah refused - %s\n' "$(printf %s "$said" | tr '\n' ' ')"
            exit 0
        fi
    fi
    printf 'howdah started %s\n' "$nonce"
}

attach() {
    theirs=${about##* }
    theirs=${theirs%]}
    [ "$theirs" = "$nonce" ] || offset=0
    nonce=$theirs
    printf 'howdah attached %s %s\n' "$nonce" "$since"
}

if [ -e "$calledoff" ]; then
    rm -f "$calledoff"
    echo "howdah calledoff -"
    exit 0
fi
look
case $state:$about in
    running:*"[$hash "*) attach ;;
    running:*) printf 'howdah busy - %s\n' "$since"; exit 0 ;;
    ended:*"[$hash $nonce]") attach ;;
    *) start; look ;;
esac
exec 9>&-

if [ "$state" = running ] && [ "$pid" -gt 0 ]; then
    tail -s 0.05 --pid="$pid" -c "+$((offset + 1))" -f "$log" 2>/dev/null || :
else
    tail -c "+$((offset + 1))" "$log" 2>/dev/null || :
fi
# The process is gone, or was never seen; systemd needs a moment more to say how it ended.
look
while [ "$state" = running ]; do
    sleep 0.02
    look
done
if [ "$state" = absent ]; then
    echo "howdah gone" >&2
else
    printf 'howdah ended %s %s %s %s\n' "$result" "$code" "$status" "$(stat -c %s "$log" 2>/dev/null || echo 0)" >&2
fi
