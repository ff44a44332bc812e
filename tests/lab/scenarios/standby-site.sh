# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # shared with common.sh and the scenario
# Two sites, east and west, for the scenario standby-site. Source it after common.sh.

east=(pg1 pg2 pg3 lb1)

# SITE: makes it the current project
at() { project=$work/$1.howdah secrets=$work/$1.secrets; }
# COMMAND ARGUMENT…: ctl with the other site as --peer
both() {
    local other=east
    [[ $project != */east.howdah ]] || other=west
    ctl "$@" --peer "$work/$other.howdah" --peer-secrets "$work/$other.secrets"
}
run() { "$@" >"$work/run.out" 2>&1 || die "$*: $(tail -n 40 "$work/run.out")"; }
# SITE PYTHON: an expression of its status j, in which kinds are those of its alerts
holds() {
    local project=$work/$1.howdah secrets=$work/$1.secrets
    { ctl status -o json 2>/dev/null || true; } | tee "$work/status.json" |
        json "(lambda kinds: print([(a['kind'], a['what']) for a in j['alerts']], j['site']) or ($2))({a['kind'] for a in j['alerts']})" | tee -a /dev/stderr | tail -n 1 | grep -x True >/dev/null
}
drop_peer_site() { sed '/^peer_site:/,/^[a-z]/{/^peer_site:/d;/^ /d}'; }
leader_of() { project=$work/$1.howdah secrets=$work/$1.secrets leader; }
# PRIMARY STANDBY
require_sites() {
    project=$work/$1.howdah secrets=$work/$1.secrets ctl release-slots --yes >/dev/null 2>&1 || true # after a promotion
    await 240 "$1 is the healthy primary site" holds "$1" "j['healthy'] and j['site']['role'] == 'primary' and not any(k.startswith(('site-', 'backup-', 'archiv')) for k in kinds)"
    await 120 "$2 is its healthy standby" holds "$2" "j['healthy'] and j['site']['role'] == 'standby' and j['site']['lag_seconds'] == 0 and all(a['level'] == 'notice' for a in j['alerts'])"
}
# app1 writes with the string that `connect` prints.
start_site_ledger() {
    rm -f "$work/ca.pem"
    local uri
    uri=$(ctl connect --for uri --ca "$work/ca.pem" 2>/dev/null)
    as_root app1 sh -c 'cat >/root/ca.pem' <"$work/ca.pem"
    start_ledger "${uri/$work/\/root}" - 'tablespace big'
}
# HOST…: replication is asynchronous, so the last rows may be lost.
cut_power() {
    local since=$EPOCHSECONDS
    "$lab" kill "$@" >/dev/null 2>&1
    allow_lost "acknowledged > $since - 3"
}
# SINCE: the longest time between two acknowledged rows
longest_pause() { ledger_rows "acknowledged > $1 - 3" | sort -k 3 -n | awk 'last && $3 - last > most { most = $3 - last } { last = $3 } END { printf "%.1f", most }'; }
# MEMBER: tries a write on its server, whatever Patroni and HAProxy say.
accepts_write() { superuser "$1" app "set statement_timeout = '5s'; insert into diverged values (now())" 2>/dev/null; }
# SECONDS: for that long, no member of east accepts a write.
east_stays_read_only() {
    local member end=$((SECONDS + $1))
    while [[ $SECONDS -lt $end ]]; do
        for member in pg1 pg2 pg3; do
            ! accepts_write "$member" || die "$member of the old site has accepted a write"
        done
    done
    ok "the old site has accepted no write for $1 s"
}
# HOST…: they cannot reach east's members, also after those have booted.
cut_off_from_east() {
    local host
    for host; do "$lab" cut "$host" pg1 pg2 pg3 >/dev/null; done
}
