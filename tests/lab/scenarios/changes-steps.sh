# shellcheck shell=bash
# shellcheck disable=SC2154 # shared with changes
# The steps of the scenario `changes`, and what it observes. Observations use psql, not Howdah.

number=0 endpoint='' by_hand=()

# EVENT FIELDS: the fields are JSON.
record() { echo "{\"event\": \"$1\", ${2//$'\n'/ }}" >>"$results/history"; }
quoted() { python3 -c 'import json, sys; print(json.dumps(sys.argv[1]))' "$1"; }
truth() { if "$@" >/dev/null 2>&1; then echo true; else echo false; fi; }
# SECONDS COMMAND…
within() {
    local end=$((SECONDS + $1))
    until "${@:2}"; do ((SECONDS < end)) && sleep 1 || return 1; done
}
# MEMBER STATEMENT: on whichever port the server has.
ask() {
    # shellcheck disable=SC2016 # for the host's shell
    timeout 15 "$lab" exec "$1" runuser -u postgres -- env -C / sh -c \
        'exec psql -XAtq -d app -p "$(ls -A /var/run/postgresql | sed -n "s/^.s.PGSQL.\([0-9]*\)$/\1/p" | sed -n 1p)" -c "$1"' sh "$2" 2>/dev/null
}
# Sets primary, and replica, which is asynchronous if possible.
find_roles() {
    for primary in "${members[@]}"; do [[ $(ask "$primary" 'select pg_is_in_recovery()') != f ]] || break; done
    replica=$(ask "$primary" "select application_name from pg_stat_replication where application_name ~ '^pg.$' order by sync_state <> 'async' limit 1")
    [[ -n $replica ]]
}
has_all_members() {
    find_roles && [[ $(ask "$primary" "select count(*) from pg_stat_replication where state = 'streaming' and application_name ~ '^pg.$'") == 2 ]]
}
# Both writers have written in the last two seconds.
is_writing() {
    as_root app1 tail -n 12 /root/chaos.log |
        awk -v since=$((EPOCHSECONDS - 2)) '$8 + 0 >= since && !seen[$4]++ { writers++ } END { exit writers < 2 }'
}
is_whole() { has_all_members && is_writing; }

# As an application whose DBA has told it the new address. The project is YAML after a revert.
follow_endpoint() {
    local now
    now=$(/usr/bin/python3 -c 'import sys, yaml
p = yaml.safe_load(open(sys.argv[1])); haproxy, pooler = p.get("haproxy", {}), p.get("pooler", {})
port = pooler.get("primary_port", 6432) if pooler.get("enabled") else haproxy.get("primary_port", 5000)
print("%s:%d" % (haproxy.get("virtual_ip") or sys.argv[2], port))' "$project" "$(address lb1)")
    [[ $now != "$endpoint" ]] || return 0
    endpoint=$now
    as_root app1 systemctl stop chaos 2>/dev/null || true
    as_root app1 systemd-run -q --collect --unit chaos -p StandardOutput=append:/root/chaos.log -p StandardError=journal python3 /root/writers.py "endpoint=$now" "session=$now"
}

# NAME
record_state() {
    local host reading=()
    for host in "${hosts[@]}"; do
        as_root "$host" python3 - "$cluster" "$since" <"$tools/snapshot.py" >"$results/$host.state" &
        reading+=($!)
    done
    wait "${reading[@]}"
    python3 -c 'import json, sys
values = {name if name.startswith("cluster ") else f"{host} {name}": value
          for host in sys.argv[3:] for name, value in json.load(open(f"{sys.argv[1]}/{host}.state")).items()}
print(json.dumps({"event": "state", "name": sys.argv[2], "values": values}))' "$results" "$1" "${hosts[@]}" >>"$results/history"
}

# STEP DOWNTIME COMMAND…: runs howdahctl, and sets exit_code and error_code. end_step records the result.
begin_step() {
    step=$1 downtime=$2 start=$EPOCHREALTIME exit_code=0 number=$((number + 1))
    ctl "${@:3}" -o json >"$results/$number.json" 2>"$results/$number.log" || exit_code=$?
    error_code=$(json 'j.get("error", {}).get("code", "")' <"$results/$number.json" 2>/dev/null || true)
}
end_step() {
    local plan_exit=0 member runs=() end previewed
    previewed=$({ json 'json.dumps(j["summary"]["changes"])' <"$results/$number.preview"; } 2>/dev/null || echo null)
    follow_endpoint
    [[ $exit_code != 0 || $step == restart ]] || ctl plan --check >"$results/$number.plan" 2>&1 || plan_exit=$?
    writes=$(truth within 45 is_writing) end=$EPOCHREALTIME
    for member in "${members[@]}"; do ! within 45 ask "$member" 'select 1' >/dev/null || runs+=("\"$member\""); done
    record step "\"number\": $number, \"step\": $(quoted "$step"), \"start\": $start, \"end\": $end, \"exit\": $exit_code, \"code\": \"$error_code\",
\"downtime\": $downtime, \"changes\": $previewed, \"plan_exit\": $plan_exit, \"is_writing\": $writes, \"runs\": [$(IFS=, && echo "${runs[*]}")]"
    record_state "$number"
    say "$number: ${step:0:150}: ${error_code:-done}$([[ $downtime == '[]' || $downtime == '["None'* ]] || echo ', with downtime')$($writes || echo ', and writes have stopped')"
}
preview_downtime() {
    { ctl plan -o json 2>/dev/null || true; } | tee "$results/$((number + 1)).preview" | json 'json.dumps(j.get("summary", {}).get("downtime", []))' 2>/dev/null || echo '[]'
}
restart_pending() {
    ctl restart --role any --pending --yes -o json >"$results/restart.json" || [[ $(json 'j["error"]["code"]' <"$results/restart.json") == nothing-to-do ]]
}

# The DBA confirms a loss, but not a parameter or a limit with which clients could not work.
step_edit() {
    local consent=(--confirm "$cluster")
    [[ $1 != '{"postgres/parameters/'* && $1 != '{"pooler/'*@(size|clients)* ]] || consent=(--yes)
    cp "$project" "$results/former.howdah"
    python3 "$tools/edit.py" "$results/first.howdah" "$results/former.howdah" "$1" >"$project"
    [[ $(json j <"$project") != "$(json j <"$results/former.howdah")" ]] || return 0
    begin_step "edit $1" "$(preview_downtime)" deploy "${consent[@]}"
    [[ $exit_code == 0 ]] || cp "$results/former.howdah" "$project"
    [[ $exit_code == [024] ]] || ctl deploy --confirm "$cluster" >"$results/$number.repair" 2>&1 || say "the former project cannot be deployed"
    end_step
    $writes || {
        cp "$results/former.howdah" "$project"
        begin_step "undo $1" '[]' deploy --confirm "$cluster"
        end_step
    }
}

step_restart() {
    begin_step restart '["each member is restarted"]' restart --role any --pending --yes
    end_step
}

alerts_now() { { ctl status -o json 2>/dev/null || true; } | json '"\n".join(sorted({a["kind"] for a in j["alerts"] if a["level"] != "notice"}))'; }
has_new_alert() { alerts_now | comm -13 "$results/alerts.before" - | tee "$results/alerts.new" | grep -vxE 'pending-restart|' >/dev/null; }
patronictl_on() { as_root "$1" timeout 60 patronictl -c "/etc/patroni_$cluster.yml" "${@:2}" >>"$results/by-hand.log" 2>&1; }

# STEP UNDO COMMAND…: a restart of the replica shows whether the change is harmful. If so, it is undone at once.
change_by_hand() {
    local changed=$replica starts streams
    alerts_now >"$results/alerts.before"
    "${@:3}" || { say "$1: PostgreSQL or Patroni has refused it" && return; }
    by_hand+=("$2")
    within 25 has_new_alert || true
    patronictl_on "$changed" restart "$cluster" "$changed" --force || true
    starts=$(truth within 20 ask "$changed" 'select 1') streams=$(truth within 20 has_all_members) writes=$(truth within 20 is_writing)
    # A member that starts can still have a fault that did not exist before.
    ! $starts || { $streams && $writes; } || within 25 has_new_alert || true
    record by-hand "\"step\": $(quoted "$1"), \"starts\": $starts, \"streams\": $streams, \"is_writing\": $writes,
\"alerts\": $(python3 -c 'import json, sys; print(json.dumps(sys.stdin.read().split()))' <"$results/alerts.new")"
    say "$1: starts $starts, streams $streams, writes $writes, new alerts: $(xargs <"$results/alerts.new")"
    if $starts && $streams && $writes; then number=$((number + 1)) && record_state "$number"; else undo_changes_by_hand; fi
}
alter_system() { ask "$1" "alter system set $2 = '${3//\'/\'\'}'" && ask "$1" 'select pg_reload_conf()' >/dev/null; }
reset_system() { as_root "$1" sh -c "sed -i '/^$2 /Id' /data1/data_$cluster/postgresql.auto.conf && systemctl reload patroni_$cluster"; }
step_alter-system() {
    local name value
    read -r name value <<<"$1"
    change_by_hand "alter-system $1" "reset_system $replica $name" alter_system "$replica" "$name" "$value"
}
step_edit-config() {
    local name value
    read -r name value <<<"$1"
    change_by_hand "edit-config $1" "patronictl_on pg1 edit-config --force -q -p $name=" \
        patronictl_on pg1 edit-config --force -q -p "$name=$(quoted "$value")"
}
# The deployment restores the project's values of those parameters.
undo_changes_by_hand() {
    local undo
    ((${#by_hand[@]} > 0)) || return 0
    for undo in "${by_hand[@]}"; do $undo || say "$undo has failed"; done
    by_hand=()
    within 60 has_all_members || true
    begin_step "undo the changes by hand" '[]' deploy --confirm "$cluster"
    end_step
}
