# shellcheck shell=sh
# start_once NAME=VALUE…: starts etcd with these variables in its environment, for this start only.
. core/plan/scripts/etcd_session.sh
etcd_says_why() { journalctl -u "$service" -n 5 --no-pager -o cat >&2 || :; }
# Settings for one start: a drop-in below /run, which is away again before this ends, and at the latest with the next boot.
folder=/run/systemd/system/$service.service.d once=/run/howdah-etcd-once
forget_once() {
    rm -f "$folder/zz-howdah-once.conf" "$once"
    rmdir "$folder" 2>/dev/null || :
    systemctl daemon-reload
}
start_once() {
    trap forget_once EXIT
    mkdir -p "$folder"
    printf '%s\n' "$@" >"$once"
    printf '[Service]\nEnvironmentFile=%s\nRestart=no\n' "$once" >"$folder/zz-howdah-once.conf"
    systemctl daemon-reload
    systemctl reset-failed "$service" 2>/dev/null || :
    if ! systemctl start "$service"; then
        etcd_says_why
        exit 1
    fi
    forget_once
    trap - EXIT
}
