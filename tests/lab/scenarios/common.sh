# shellcheck shell=bash
# What every scenario needs: a place of its own, howdahctl with the lab's access, and assertions that say what they saw.
# Sourced; the scenario's first words are:  source "$(dirname "$0")/common.sh"
set -euo pipefail
exec </dev/null

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
lab=$root/tests/lab/lab
howdahctl=${HOWDAHCTL:-$root/build/dev/app/howdahctl/howdahctl}
detached_on_a_host=${HOWDAH_DETACHED_ON_A_HOST:-$root/build/dev/tests/detached_on_a_host}
work=${HOWDAH_SCENARIO_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/howdah/scenarios}
mkdir -p "$work"
passed=0
began=$SECONDS

say() { printf '[%4d s] %s\n' $((SECONDS - began)) "$*"; }
ok() {
    passed=$((passed + 1))
    say "ok: $*"
}
die() {
    say "FAILED: $*"
    exit 1
}
# After the last assertion: says that the scenario came to its end.
# in_desktop_app SCRIPT ARGUMENTS…: runs a script of tests/lab/window on the current project.
in_desktop_app() {
    "$root/tests/lab/window/desk" "$root/tests/lab/window/$1" "${HOWDAH:-$root/build/dev/app/howdah/howdah}" "$work/desktop" \
        "$project" "$secrets" "$work/known_hosts" "${@:2}" 2>"$work/desktop.err" || {
        grep -v dbus-daemon "$work/desktop.err" | tail -n 120
        die "${*:1:2} in the desktop app; screenshots are in $work/desktop"
    }
    ok "${*:1:2} in the desktop app"
}

done_all() { say "$passed assertions held"; }

lab_up() { "$lab" up --hosts "${1//13-stack/${HOWDAH_STACK:-13-stack}}" "${@:2}" >"$work/lab.log" 2>&1 || {
    cat "$work/lab.log"
    die "the lab does not come up"
}; }

# project CLUSTER OPTIONS...: sets $project and $secrets. For an earlier release, set project_format=1.
project() {
    local cluster=$1
    shift
    "$root/tests/lab/project" "$work" --cluster "$cluster" --format "${project_format:-2}" "$@" >/dev/null
    "$lab" known-hosts >"$work/known_hosts"
    project=$work/$cluster.howdah
    secrets=$work/$cluster.secrets
}

# edit PYTHON: changes the project (the name p) as JSON
edit() { python3 -c 'import json,sys; f=sys.argv[1]; p=json.load(open(f)); exec(sys.argv[2]); json.dump(p, open(f, "w"))' "$project" "$1"; }

# set_section KEY JSON: replaces a top-level section of a project that Howdah has written as YAML
set_section() {
    sed -i "/^$1:/,/^[a-z]/{/^$1:/d;/^ /d}" "$project"
    printf '%s: %s\n' "$1" "$2" >>"$project"
}
# A project from `import` or `adopt` needs these answers before its first deployment.
without_backups() { set_section backup '{"type": "none"}'; }
without_alerting() { set_section monitoring '{"alerting": "none"}'; }

# goes_on_with CLUSTER OPTIONS…: the cluster that `deploy` (demo) or `debian-12` (twelve) made. With HOWDAH_LAB_AFRESH, as in
# tests/run.sh, one like it is created on fresh hosts.
goes_on_with() {
    local os=13-stack
    [[ $1 != twelve ]] || os=12-stack
    if [[ -n ${HOWDAH_LAB_AFRESH:-} ]]; then
        "$lab" down >/dev/null 2>&1 || true
        lab_up "pg1:$os,pg2:$os,pg3:$os,lb1:13-stack"
        project "$@"
        deploy afresh
    fi
    "$lab" wait pg1 pg2 pg3 lb1 >/dev/null
    project "$@"
}

ctl() {
    local command=$1
    shift
    "$howdahctl" "$command" "$project" --secrets "$secrets" --known-hosts "$work/known_hosts" --no-input "$@"
}

# deploy NAME [OPTIONS]: the output goes to $work/NAME.out
deploy() {
    local name=$1
    shift
    rm -f "$work/$name.jsonl"
    ctl deploy --yes --journal "$work/$name.jsonl" "$@" >"$work/$name.out" 2>&1 || {
        tail -n 60 "$work/$name.out"
        die "deploy ($name)"
    }
    ok "deploy ($name)"
}

# set_synchronous_mode on|off: of the running cluster
set_synchronous_mode() {
    edit "p.setdefault('patroni', {})['synchronous_mode'] = '$1'"
    deploy "synchronous-$1"
}

# refuses NAME EXIT TEXT COMMAND...: the command ends with that code and says that text
refuses() {
    local name=$1 code=$2 text=$3 rc=0
    shift 3
    "$@" >"$work/refusal.out" 2>&1 || rc=$?
    if [[ $rc -ne $code ]] || ! grep -qF -- "$text" "$work/refusal.out"; then
        cat "$work/refusal.out"
        die "$name: exit $rc instead of $code, or without \"$text\""
    fi
    ok "$name: $(grep -F -m1 -- "$text" "$work/refusal.out" | cut -c1-150)"
}

# refused_with CODE COMMAND…: howdahctl fails with that error code
refused_with() {
    ! ctl "${@:2}" -o json >"$work/refusal.json" 2>"$work/refusal.out" || die "${*:2} succeeded"
    [[ $(json 'j["error"]["code"]' <"$work/refusal.json") == "$1" ]] || die "${*:2} did not fail with $1: $(cat "$work/refusal.json")"
    ok "${*:2}: $1"
}

# json PYTHON: prints the expression, in which j is the JSON on stdin
json() { python3 -c 'import json, sys; j = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }

# lacks GREP-ARGUMENT… -- COMMAND…: the command succeeds, and grep finds nothing in its output. Use it for every check that something is
# absent: `! COMMAND | grep` and `[[ -z $(COMMAND) ]]` also pass if the command fails.
lacks() {
    local search=() output rc=0
    while [[ $1 != -- ]]; do search+=("$1") && shift; done
    output=$(mktemp "$work/lacks.XXXXXX")
    if "${@:2}" >"$output"; then grep -a -m 5 "${search[@]}" "$output" || rc=$?; else say "exit code $?: ${*:2}"; fi
    rm "$output"
    [[ $rc -eq 1 ]]
}

# files_with HOST PATH…: prints the files there that contain a line of stdin
files_with() { as_root "$1" sh -c 'grep -rlF -f - "$@"; [ $? -le 1 ]' sh "${@:2}"; }

on() { "$lab" ssh "$@"; }
address() { "$lab" status -o json | python3 -c 'import json,sys; print(next(h["address"] for h in json.load(sys.stdin)["hosts"] if h["name"] == sys.argv[1]))' "$1"; }
as_root() { "$lab" exec "$@"; }

# real_systemd HOST: what no emulation can answer of detached commands and of reboots, on that host. It reboots.
real_systemd() {
    local host=$1
    HOWDAH_LAB_SSH="$lab ssh $host sudo" "$detached_on_a_host" >"$work/systemd-$host.out" 2>&1 || {
        tail -n 60 "$work/systemd-$host.out"
        die "detached commands on $host"
    }
    if grep -q SKIPPED "$work/systemd-$host.out"; then die "detached commands on $host: skipped"; fi
    ok "detached commands and a reboot on $host: $(grep -F '[  PASSED  ]' "$work/systemd-$host.out")"
}

# await SECONDS WHAT COMMAND...: repeats the command until it succeeds. Each pause is as long as the last attempt, and at most 5 s.
await() {
    local limit=$1 what=$2 start=$SECONDS asked=$SECONDS
    shift 2
    until "$@" >"$work/awaited" 2>&1; do
        [[ $((SECONDS - start)) -lt $limit ]] || { tail -n 40 "$work/awaited" && die "$what: not within $limit s"; }
        sleep $((SECONDS - asked < 5 ? SECONDS - asked + 1 : 5))
        asked=$SECONDS
    done
    ok "$what (after $((SECONDS - start)) s)"
}

# An unhealthy cluster has a leader too, or none: what status ends with is not the question here.
leader() { { ctl status -o json 2>/dev/null || true; } | python3 -c 'import json,sys; print(json.load(sys.stdin)["leader"] or "")'; }
healthy() { ctl status; }
# For `await` after a failover that may have lost transactions, which is a problem until it is acknowledged. Leaves $work/status.json.
healthy_after_losses() {
    ! ctl status -o json >"$work/status.json" || return 0
    json 'j["alerts"]' <"$work/status.json"
    ! json 'j["unacknowledged_losses"] or sys.exit(1)' <"$work/status.json" || ctl history --acknowledge
    return 1
}
password_of() { python3 -c 'import json,sys; print(json.load(open(sys.argv[1]))[sys.argv[2]])' "$secrets" "$1"; }

# sql_through HOST PORT STATEMENT: over the network, as an application; run on a member because psql is there
sql_through() {
    local host=$1 port=$2 statement=$3 from=${4:-pg3}
    password_of database-owner/app | "$lab" ssh "$from" "umask 077; f=\$(mktemp); sed 's/^/*:*:*:app:/' >\$f; PGPASSFILE=\$f PGCONNECT_TIMEOUT=3 psql -X -A -t -q -w -h $host -p $port -U app -d app -c \"$statement\"; rc=\$?; rm -f \$f; exit \$rc"
}

# same_rows TABLE: every member has what its leader has; in the database postgres
same_rows() {
    local sums member
    sums=$(for member in pg1 pg2 pg3; do
        on "$member" "sudo -u postgres psql -X -A -t -q -c \"select md5(string_agg(row::text, chr(10) order by row::text)) from $1 as row\"" || die "$member does not tell its rows"
    done)
    [[ $(wc -w <<<"$sums") == 3 && $(sort -u <<<"$sums" | wc -l) == 1 ]] || die "the members have other rows in $1: $sums"
    ok "every member has the same rows"
}

# begin_writing CLIENT ADDRESS PORT: numbered rows, into a table of its own each time
writings=0
begin_writing() {
    writings=$((writings + 1))
    rm -f "$work/rows$writings".*
    "$root/tests/lab/scenarios/write-numbers" "${writer_secrets:-$secrets}" "$1" "$2" "$3" "$work/rows$writings" "rows$writings" 2>/dev/null &
    writer=$!
    await 90 "a client writes" test -s "$work/rows$writings.log"
}
# end_writing [at-once]: after one more row, so that a gap at the end is counted
end_writing() {
    local log=$work/rows$writings.log
    [[ $# -gt 0 ]] || await 60 "the client still writes" awk -v before="$(wc -l <"$log")" 'END { exit NR <= before }' "$log"
    touch "$work/rows$writings.stop"
    wait "$writer" || true
    say "$(cat "$work/rows$writings.summary")"
}
# no_row_lost MEMBER: of all writers so far
no_row_lost() {
    local each lost all=0
    for each in $(seq "$writings"); do
        lost=$(comm -23 <(cut -d ' ' -f 1 "$work/rows$each.log" | sort) <(superuser "$1" app "select n from rows$each" | sort) | wc -l)
        [[ $lost -eq 0 ]] || die "$lost acknowledged rows are gone from rows$each"
        all=$((all + $(wc -l <"$work/rows$each.log")))
    done
    ok "none of $all acknowledged rows is lost"
}

# superuser HOST DATABASE STATEMENTS
superuser() { as_root "$1" runuser -u postgres -- env -C / psql -XAtq -v ON_ERROR_STOP=1 -h /var/run/postgresql -d "$2" <<<"$3"; }

# cut_power_behind_a_step COMMAND: runs howdahctl, and cuts the power of all $hosts as soon as a step has ended that has had no cut yet; they come back.
# Fails where the run ended well without such a one.
steps_cut=none steps_ended=''
cut_power_behind_a_step() {
    local running step
    rm -f "$work/cut.jsonl"
    timeout 900 "$howdahctl" "$1" "$project" --secrets "$secrets" --known-hosts "$work/known_hosts" --no-input --yes --journal "$work/cut.jsonl" >"$work/cut.out" 2>&1 &
    running=$!
    step=$(grep -m 1 -oP "\"step-finished\".*\"step\":\"\\K(?!($steps_cut)\")[^\"]+" < <(tail -F -n +1 -s 0.02 --pid="$running" "$work/cut.jsonl" 2>/dev/null)) || {
        wait "$running" || { tail -n 40 "$work/cut.out" && die "$1 after a power cut"; }
        return 1
    }
    kill -STOP -- "-$running" 2>/dev/null || true # the lab takes longer to reach the switch than a short step lasts
    # shellcheck disable=SC2154 # the scenario's
    "$lab" kill "${hosts[@]}" >/dev/null 2>&1
    kill -KILL -- "-$running" 2>/dev/null || true
    wait "$running" 2>/dev/null || true
    steps_cut+="|$step"
    steps_ended+=$(grep -oP '"step-finished".*"step":"\K[^"]+' "$work/cut.jsonl")$'\n'
    "$lab" start "${hosts[@]}" >/dev/null 2>&1 || die "the hosts do not come back"
    say "the power was cut behind $step"
}
# Hosts work side by side: a step that ends in the same moment as another shares its cut.
tell_steps_that_shared_a_cut() { say "steps that shared a cut: $(grep -vxE "$steps_cut|" <<<"$steps_ended" | sort -u | paste -sd' ')"; }

# build_earlier COMMIT: sets $earlier to that release's howdahctl: what EARLIER names, else built from the repository's history, once
build_earlier() {
    local folder=${XDG_CACHE_HOME:-$HOME/.cache}/howdah/earlier/$1
    earlier=${EARLIER:-$folder/build/app/howdahctl/howdahctl}
    [[ ! -x $earlier ]] || return 0
    [[ -z ${EARLIER:-} ]] || die "EARLIER=$earlier cannot be run"
    rm -rf "$folder"
    mkdir -p "$folder/source"
    git -C "$root" archive "$1" | tar -x -C "$folder/source"
    { # with its own preset, which is how that release was tested
        cmake -S "$folder/source" -B "$folder/build" --preset joined -DHOWDAH_WERROR=OFF -DBUILD_TESTING=OFF -DHOWDAH_BUILD_DESKTOP=OFF
        cmake --build "$folder/build" --parallel "$("$root/packaging/count-jobs" 1500)" --target howdahctl
    } >"$work/earlier.log" 2>&1 || die "$1 cannot be built: $(tail -n 20 "$work/earlier.log")"
    ok "$1 is built"
}
