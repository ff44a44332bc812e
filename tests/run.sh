#!/usr/bin/env bash
# Installs what is missing, builds Howdah, and runs its tests, on Debian 12 or 13. The section "Test" of CONTRIBUTING.md describes the options.
#
#   tests/run.sh [--fast] [--lint] [--smoke] [--sanitizers] [--lab] [--long] [--faults] [--package] [--no-lab] [--all]
#                [--scenario NAME]... [--resume] [--budget MINUTES] [--shard I/N] [--rotation NUMBER|all]
#
# Exit codes: 0 all tests have passed, 1 a failure, 2 usage error, 3 some tests have not run.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
exec </dev/null
# shellcheck source=results.sh
source tests/results.sh

declare -A wanted=()
scenarios=() resume='' shard='' rotation=''
while [[ $# -gt 0 ]]; do
    option=$1
    shift
    case $option in
        --scenario)
            [[ $# -gt 0 ]] || { printf 'run: --scenario requires a name; see CONTRIBUTING.md\n' >&2 && exit 2; }
            wanted[scenario]=yes
            known=$(awk '/^[a-z]/ && $2 != "package" { print $1 }' tests/lab/manifest)
            found=$(grep -xF -- "$1" <<<"$known" || awk -v group="$1-" 'index($0, group) == 1' <<<"$known")
            [[ -n $found ]] || { printf 'run: there is no scenario "%s". Choose one of:\n%s\n' "$1" "$(xargs <<<"$known" | fold -s -w 120)" >&2 && exit 2; }
            mapfile -t -O "${#scenarios[@]}" scenarios <<<"$found"
            shift
            ;;
        --budget)
            [[ ${1:-} =~ ^[1-9][0-9]{0,4}$ ]] || { printf 'run: --budget requires a number of minutes\n' >&2 && exit 2; }
            export HOWDAH_TEST_DEADLINE=$((EPOCHSECONDS + $1 * 60))
            shift
            ;;
        --shard)
            shard=${1:-}
            tests/lab/manifest.py shard "$shard" >/dev/null
            shift
            ;;
        --rotation)
            [[ ${1:-} =~ ^(0|[1-9][0-9]{0,5}|all)$ ]] || { printf 'run: --rotation requires a number, or "all"\n' >&2 && exit 2; }
            rotation=$1
            shift
            ;;
        --resume) resume=yes ;;
        --fast) wanted[quick]=yes ;;
        --lint | --smoke | --sanitizers | --lab | --long | --faults | --package) wanted[${option#--}]=yes ;;
        --no-lab) wanted[quick]=yes wanted[sanitizers]=yes ;;
        --all) wanted=([quick]=yes [lint]=yes [smoke]=yes [sanitizers]=yes [lab]=yes [long]=yes [faults]=yes [package]=yes) ;;
        *) printf 'run: unknown option %s; see the head of tests/run.sh\n' "$option" >&2 && exit 2 ;;
    esac
done
is() { [[ -n ${wanted[$1]:-} ]]; }
# Shards and named scenarios have their exhaustive forms. Otherwise the rotation changes every week, and --resume keeps it.
if [[ -z $rotation$shard ]] && ! is scenario && { is long || is faults; }; then
    if [[ -n $resume && -s $results/rotation ]]; then rotation=$(<"$results/rotation"); else rotation=$((EPOCHSECONDS / 604800)); fi
fi
export HOWDAH_ROTATION=${rotation%all}
if [[ -n $rotation ]]; then
    mkdir -p "$results"
    printf '%s\n' "$rotation" >"$results/rotation"
    printf -- '--- rotation %s\n' "$rotation"
fi
if [[ -n $shard ]]; then
    if is quick || is lint || is sanitizers || is scenario; then
        printf 'run: --shard splits only lab tests; use it alone, or with --smoke, --lab, --long, --faults or --package\n' >&2
        exit 2
    fi
    mapfile -t scenarios < <(tests/lab/manifest.py shard "$shard" "${!wanted[@]}")
    [[ ${#scenarios[@]} -gt 0 ]] || { printf 'run: shard %s has no test; use fewer shards\n' "$shard" >&2 && exit 2; }
    wanted=([scenario]=yes)
fi
[[ ${#wanted[@]} -gt 0 ]] || wanted[quick]=yes

declare -A labels_of=([quick]='unit|ui|loopback' [smoke]=smoke [sanitizers]='lint|asan|tsan|fuzz' [lab]=lab [long]=long [faults]=faults
    [package]=package [scenario]="scenario-($(IFS='|' && printf '%s' "${scenarios[*]}"))")
declare -A megabytes_of=([quick]=1500 [lint]=100 [smoke]=8000 [scenario]=8000 [sanitizers]=5000 [lab]=8000 [long]=8000 [faults]=20000 [package]=12000)
labels='' megabytes=0
for part in "${!wanted[@]}"; do
    [[ $part == lint ]] || labels+="${labels:+|}${labels_of[$part]}"
    megabytes=$((megabytes + megabytes_of[$part]))
done
with_lab=''
if is smoke || is scenario || is lab || is long || is faults; then with_lab=yes; fi
tree=joined

build_jobs=$(packaging/count-jobs 1500)
# Many unit tests wait for a process, so a core runs two of them. The labs and the sanitizers use all the time that they get.
if [[ -n $with_lab ]] || is sanitizers; then per_core=1; else per_core=2; fi
test_jobs=$(packaging/count-jobs 1000 "$per_core")
export CTEST_PARALLEL_LEVEL=$build_jobs # for the sanitizers' own ctest
runtime=$(mktemp -d "${TMPDIR:-/tmp}/howdah-run.XXXXXX") # mktemp makes it 0700, as Qt and D-Bus want it
trap 'rm -rf "$runtime"' EXIT
export XDG_RUNTIME_DIR=${XDG_RUNTIME_DIR:-$runtime}
export QT_QPA_PLATFORM=${QT_QPA_PLATFORM:-offscreen}
# The system's own programs first: a version manager's python3 starts fifteen others each time, and the lab asks it some thousand times.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin:$PATH
unset LC_ALL LC_CTYPE LC_MESSAGES # ccache takes the locale into account: what was built by hand shall serve here, too
export LANG=C.UTF-8 GTEST_COLOR=no

# --- phases ---------------------------------------------------------------------------------------------------------------

started=$SECONDS
timings=()
phase() {
    local name=$1 begun=$SECONDS rc=0
    shift
    printf -- '--- %s\n' "$name"
    "$@" || rc=$?
    timings+=("$(printf '%6d s  %s' $((SECONDS - begun)) "$name")")
    if [[ $rc -ne 0 ]]; then
        printf 'run: "%s" failed after %d s\n' "$name" $((SECONDS - begun)) >&2
        exit "$rc"
    fi
}

configure() {
    local log=$runtime/configure-$1.log
    cmake --preset "$1" >"$log" 2>&1 || {
        cat "$log" >&2
        return 1
    }
    # In a tree of another compiler, CMake begins anew and forgets what the preset says of the sanitizers.
    ! grep -q 'cache to be deleted' "$log" || cmake --preset "$1" >"$log"
}

build() {
    local preset=$1
    shift
    configure "$preset" || return
    # With larger pages, clang takes a sixth less time.
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1 cmake --build --preset "$preset" --parallel "$build_jobs" "$@" -- --quiet
}

print_timings() {
    printf '\nElapsed:\n'
    printf '%s\n' "${timings[@]}" "$(printf '%6d s  in all' $((SECONDS - started)))"
    printf '\n'
}

run_ctest() {
    local line total=''
    while IFS= read -r line; do
        printf '%s\n' "$line"
        # A failed sanitizer suite prints the output of its own ctest, which has the same test names but another total.
        [[ $line =~ ^\ *[0-9]+/([0-9]+)\ Test ]] || continue
        [[ ${total:=${BASH_REMATCH[1]}} != "${BASH_REMATCH[1]}" ]] || record_result "$line"
    done < <(exec setpriv --pdeathsig TERM ctest --test-dir "build/$tree" --parallel "$test_jobs" --output-on-failure --no-tests=error \
        --no-label-summary -R "^($(IFS='|' && printf '%s' "${pending[*]}"))\$" 2>&1)
    wait $!
}

room=$(df --output=avail -m . | tail -n 1)
[[ -d build/$tree || $room -ge $megabytes ]] || {
    printf 'run: only %d MB are free on the file system of this checkout, but these tests require %d\n' "$room" "$megabytes" >&2
    exit 1
}
parts=(build tests)
if is lint || is sanitizers; then parts+=(checks); fi
[[ -z $with_lab${wanted[package]:-} ]] || parts+=(window)
phase "build dependencies" packaging/install-build-deps "${parts[@]}"
if is lint || is sanitizers; then
    phase "configure dev" configure dev # clang-tidy reads there how each source is compiled
fi
! is lint || phase "lint" tests/lint.sh --changed
if [[ -z $labels ]]; then
    print_timings
    exit 0
fi
phase "configure" configure joined
resting=$(comm -23 <(HOWDAH_ROTATION='' tests/lab/manifest.py names | sort) <(tests/lab/manifest.py names | sort) | paste -sd '|')
mapfile -t selected < <(ctest --test-dir "build/$tree" -N -L "^($labels)\$" -LE "^scenario-($resting)\$" -FA lab | sed -n 's/^ *Test *#[0-9]*: //p')
[[ ${#selected[@]} -gt 0 ]] || { printf 'run: ctest has no test with the labels %s\n' "$labels" >&2 && exit 1; }
pending=()
for test in "${selected[@]}"; do
    [[ -n $resume ]] || rm -rf "${results:?}/$test"
    has_passed "$test" || pending+=("$test")
done
[[ ${#pending[@]} -gt 0 ]] || { print_summary && exit; }

systems=${wanted[scenario]:-}${wanted[long]:-}${wanted[faults]:-}${wanted[package]:-}
stores=''
[[ ! " ${pending[*]} " =~ \ lab-(repositories|standby-site)\  ]] || stores=yes
[[ -z $with_lab$systems ]] || phase "lab dependencies" tests/lab/install-deps ${systems:+systems} ${stores:+stores}

# The random walk through the window lasts a minute in each build, AddressSanitizer's among them.
! { is long && is sanitizers; } || export HOWDAH_WALK_SECONDS=60

[[ " ${pending[*]}" != *' package-'* ]] || phase "packages" packaging/package

targets=()
! is quick || targets+=(tests_unit tests_ui tests_loopback)
[[ -z $with_lab ]] || targets+=(programs)
[[ ${#targets[@]} -eq 0 ]] || phase "build" build joined --target "${targets[@]}"
if is sanitizers; then
    phase "build asan" build asan --target tests_unit tests_ui tests_loopback fuzz
    phase "build tsan" build tsan --target tests_threads
    rm -f build/fuzz/*.result
fi

# The lab's tests hang on this answer (fixture "lab"); asked here as well, so that a reader need not wait for it.
if [[ -n $with_lab ]] && ! tests/lab/lab check; then
    printf 'run: the lab cannot run here, so this run will fail; tests/run.sh --no-lab leaves it out\n' >&2
fi

rc=0
begun=$SECONDS
printf -- '--- tests\n'
run_ctest || rc=1
timings+=("$(printf '%6d s  tests' $((SECONDS - begun)))")

# --- what they say --------------------------------------------------------------------------------------------------------------

if is quick; then
    # A program is one test to ctest.
    sed -n 's/^\[==========\] \([0-9]*\) tests\{0,1\} from .* ran.*/\1/p' "build/$tree/Testing/Temporary/LastTest.log" |
        awk '{ tests += $1 } END { printf "\n%d unit, UI and loopback tests in %d programs\n", tests, NR }'
fi
if is sanitizers; then
    printf '\n'
    cat build/fuzz/*.result || true # each as it ran; who ran not at all is missing here and failed above
fi
# ctest prints nothing of a test that passes, but the tables of a fault test and the failed attempt of a flaky test matter.
for test in "${pending[@]}"; do
    if has_passed "$test" && [[ $test == faults-* || -e $results/$test/attempt-2.log ]]; then
        printf '\n=== %s, first attempt\n' "$test"
        cat "$results/$test/attempt-1.log"
    fi
done
print_timings
print_summary || exit $((rc ? rc : $?))
exit "$rc"
