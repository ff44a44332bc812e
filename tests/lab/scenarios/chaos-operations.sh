# shellcheck shell=bash
# shellcheck disable=SC2154 # shared with chaos
# The operations that the scenario `chaos` runs during a fault, and the evidence by which its checker judges them.

# As a JSON object. A member that does not answer is left out.
member_states() {
    local member
    for member in "${members[@]}"; do
        ask "$member" "select '\"$member\": ' || json_build_object('started', extract(epoch from pg_postmaster_start_time()), 'timeline',
            case when not pg_is_in_recovery() then ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end)" &
    done | paste -sd, | sed 's/.*/{&}/'
}
find_advice() { { ctl status -o json 2>/dev/null || true; } | python3 "$tools/advice.py" >"$results/advice" && grep -q . "$results/advice"; }

# DELAY OPERATION, in a subshell. Leaves its fields in $results/operation, for record_operation.
run_operation() {
    local command format=() target='' start before exit_code=0 end=$((SECONDS + $1 + 45))
    trap - EXIT
    sleep "$1"
    case $2 in
        switchover) target=$standby command=(switchover --candidate "$standby") ;;
        restart-leader) target=$primary command=(restart "$primary") ;;
        restart) target=$replica command=(restart "$replica") ;;
        reinit) target=$replica command=(reinit "$replica") ;;
        take-out) command=(take-out "$primary") ;;
        reboot) target=$replica command=(reboot "$replica") ;;
        backup) command=(backup --type diff) ;;
        update) command=(update) ;;
        deploy) command=(deploy) && edit "p['postgres']['parameters']['log_temp_files'] = '$((EPOCHSECONDS % 1000000))'" ;;
        advice)
            until find_advice; do ((SECONDS < end)) && sleep 5 || return 0; done
            read -ra command <"$results/advice"
            ;;
    esac
    [[ $("$howdahctl" "${command[0]}" --help) != *--yes* ]] || command+=(--yes)
    [[ $("$howdahctl" "${command[0]}" --help) != *" -o,"* ]] || format=(-o json)
    [[ ${command[0]} != stop ]] || format+=(--confirm "$cluster")
    before=$(member_states) start=$EPOCHREALTIME
    timeout 600 "$howdahctl" "${command[0]}" "$project" "${command[@]:1}" --secrets "$secrets" --known-hosts "$work/known_hosts" --no-input \
        "${format[@]}" >"$results/operation.json" 2>>"$results/operations.log" || exit_code=$?
    cat "$results/operation.json" >>"$results/operations.log"
    echo "\"name\": \"${2%-leader}\", \"command\": \"${command[*]}\", \"target\": \"$target\", \"start\": $start, \"end\": $EPOCHREALTIME," \
        "\"exit\": $exit_code, \"before\": $before, \"after\": $(member_states)" >"$results/operation"
    say "$2: howdahctl ${command[*]} exits with $exit_code $(json 'j["error"]["code"]' <"$results/operation.json" 2>/dev/null || true)"
}

# Whoever has stopped a member on an alert's advice starts it again when the fault has ended. A host that is out of service returns.
start_stopped_member() {
    local command
    [[ -e $results/operation ]] || return 0
    read -ra command <<<"$(json 'j["command"]' <<<"{$(<"$results/operation")}")"
    [[ ${command[0]} != take-out ]] || ctl return "${command[1]}" --yes >>"$results/steps.log" 2>&1 || die "return has failed: $(tail -n 5 "$results/steps.log")"
    [[ ${command[0]} != stop ]] || ctl start "${command[@]:1}" >>"$results/steps.log" 2>&1 || say "start has failed: $(tail -n 2 "$results/steps.log")"
}

# After the cluster has recovered: adds whether the backup or the setting exists, and completes a deployment.
record_operation() {
    local fields found=null
    [[ -e $results/operation ]] || return 0
    fields=$(<"$results/operation")
    rm "$results/operation"
    case $(json 'j["name"]' <<<"{$fields}") in
        backup)
            found=$(pgbackrest_on "$primary" --repo=1 info --output=json |
                json "json.dumps(any(b['timestamp']['start'] >= int($(json 'j["start"]' <<<"{$fields}")) for b in j[0]['backup']))")
            ;;
        deploy)
            found=$(ask "$primary" "select to_json(setting = '$(json 'j["postgres"]["parameters"]["log_temp_files"]' <"$project")')
                from pg_settings where name = 'log_temp_files'")
            deploy after-fault
            ;;
    esac
    record operation "$fields, \"found\": $found"
}
