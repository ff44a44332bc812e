# shellcheck shell=bash
# The results of tests/run.sh. build/results/TEST/result has one line: passed, flaky or failed, the commit, the seconds taken, and the rotation.
results=build/results
commit=$(git -c safe.directory='*' describe --always --dirty --exclude='*' 2>/dev/null) || commit=unknown

# LINE: of ctest's output. Stores the result that it reports, if that is of a test in $selected.
record_result() {
    [[ $1 =~ ^\ *[0-9]+/[0-9]+\ Test\ +#[0-9]+:\ ([^ ]+)\ [.\ *]*([A-Za-z]+).*\ ([0-9]+)\.[0-9]+\ sec$ ]] || return 0
    local test=${BASH_REMATCH[1]} seconds=${BASH_REMATCH[3]} outcome=failed
    # shellcheck disable=SC2154 # set by run.sh
    [[ " ${selected[*]} " == *" $test "* ]] || return 0
    case ${BASH_REMATCH[2]} in
        Skipped | Not) return 0 ;;
        Passed) [[ -e $results/$test/attempt-2.log ]] && outcome=flaky || outcome=passed ;;
    esac
    mkdir -p "$results/$test"
    printf '%s %s %s %s\n' "$outcome" "$commit" "$seconds" "${HOWDAH_ROTATION:-}" >"$results/$test/result"
}

has_passed() { grep -qsE '^(passed|flaky) ' "$results/$1/result"; }

# Of the tests in $selected. Returns 1 if one has failed, and otherwise 3 if one has not run.
print_summary() {
    local test outcome at older=0
    local -A count=([passed]=0 [flaky]=0 [failed]=0 ['not run']=0) names=()
    for test in "${selected[@]}"; do
        outcome='not run' at=$commit
        [[ ! -s $results/$test/result ]] || read -r outcome at _ <"$results/$test/result"
        count[$outcome]=$((${count[$outcome]} + 1))
        names[$outcome]+=" $test"
        [[ $at == "$commit" ]] || older=$((older + 1))
    done
    for outcome in flaky failed 'not run'; do
        [[ -z ${names[$outcome]:-} ]] || printf '%s:%s\n' "$outcome" "${names[$outcome]}" | fold -s -w 120
    done
    [[ $older -eq 0 ]] || printf '%d results are from a commit other than %s\n' "$older" "$commit"
    printf '%d passed, %d flaky, %d failed, %d not run; results and logs are in %s\n' \
        "${count[passed]}" "${count[flaky]}" "${count[failed]}" "${count['not run']}" "$results"
    [[ ${count[failed]} -eq 0 ]] || return 1
    [[ ${count['not run']} -eq 0 ]] || return 3
}
