# shellcheck shell=bash
# The package cache between the hosts and the mirror: apt-cacher-ng from the services tree, so that this machine needs neither the package
# nor its service. All labs share one, which listens on the loopback address. Each lab has a relay to it on its gateway address.
# SPDX-License-Identifier: MIT

CACHE=$LAB_DIR/cache # a link to that of the usual lab, in one that `apart` has started
CACHE_RELAY=$CACHE/relay-$LAB_NAME.record

cache_is_up() { process_alive "$CACHE/record" && process_alive "$CACHE_RELAY"; }

# Labs in unrelated directories get different ports.
cache_server_port() { printf %d $((31000 + $(readlink -f "$CACHE" | cksum | cut -d ' ' -f 1) % 1000)); }

# ADDRESS PORT [WRAPPER]
# shellcheck disable=SC2016 # read by the inner shell
cache_answers() { "${@:3}" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null; }

cache_start_server() {
    mkdir -p "$CACHE/root" "$CACHE/data/packages" "$CACHE/data/log" "$CACHE/data/conf"
    # Debian's own configuration maps repositories and answers 503 where the maps are missing.
    cat >"$CACHE/data/conf/acng.conf" <<CONF
CacheDir: /mnt/packages
LogDir: /mnt/log
SupportDir: /usr/lib/apt-cacher-ng
BindAddress: 127.0.0.1
Port: $(cache_server_port)
ForeGround: 1
VerboseLog: 0
ExThreshold: 0
CONF
    # nobody has the same number everywhere, the cache's own user has not.
    chown -R 65534:65534 "$CACHE/data"
    setsid "$LAB_SOURCE/outside" unshare --mount --propagation private \
        bash "$LAB_SOURCE/files/cache-run" "$(tree_directories services)" "$CACHE/root" "$CACHE/data" \
        </dev/null >"$CACHE/log" 2>&1 6>&- 9>&- &
    process_record "$CACHE/record" "$!" || die "the package cache did not start: $(cat "$CACHE/log")"
    retry 15 cache_answers 127.0.0.1 "$(cache_server_port)" "$LAB_SOURCE/outside" || die "the package cache does not respond: $(tail -n 5 "$CACHE/log")"
}

cache_start_relay() {
    setsid systemd-socket-activate --listen "$LAB_GATEWAY:$LAB_CACHE_PORT" --setenv "HOWDAH_LAB_OUTSIDE=${HOWDAH_LAB_OUTSIDE:-}" \
        "$LAB_SOURCE/outside" /lib/systemd/systemd-socket-proxyd "127.0.0.1:$(cache_server_port)" </dev/null >"$LAB_DIR/relay.log" 2>&1 6>&- 9>&- &
    process_record "$CACHE_RELAY" "$!" || die "the relay to the package cache did not start: $(cat "$LAB_DIR/relay.log")"
    retry 15 cache_answers "$LAB_GATEWAY" "$LAB_CACHE_PORT" || die "the relay to the package cache does not respond: $(tail -n 5 "$LAB_DIR/relay.log")"
}

cache_up() {
    ! cache_is_up || return 0
    mkdir -p "$CACHE"
    {
        flock 6
        process_alive "$CACHE/record" || cache_start_server
        process_alive "$CACHE_RELAY" || cache_start_relay
    } 6>"$CACHE/lock"
    say "package cache on $LAB_GATEWAY:$LAB_CACHE_PORT"
}

# The last lab stops the server.
cache_down() {
    local relay
    [ -d "$CACHE" ] || return 0
    {
        flock 6
        process_end "$CACHE_RELAY"
        for relay in "$CACHE"/relay-*.record; do ! process_alive "$relay" || return 0; done
        process_end "$CACHE/record"
    } 6>"$CACHE/lock"
}
