#!/usr/bin/env bash
# From a bare Debian 12 or 13 to a running cluster on hosts of the lab: installs, builds, boots, deploys, shows.
#
#   tests/demo.sh                   with the window, ready on Review; needs a display
#   tests/demo.sh --headless        with the command line
#   tests/demo.sh --os el9          on hosts that act like another system; tests/lab/README.md has which
#   tests/demo.sh --down            ends the lab and its cluster
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
exec </dev/null

usage() {
    sed -n 's/^#   //p' "$0" >&2
    exit 2
}

headless='' down='' system=13
while [[ $# -gt 0 ]]; do
    option=$1
    shift
    case $option in
        --os) system=${1:?--os wants a system} && shift ;;
        --headless) headless=yes ;;
        --down) down=yes ;;
        *) usage ;;
    esac
done
if [[ -n $down ]]; then
    exec tests/lab/lab down
fi

if [[ -z $headless && -z ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]]; then
    printf 'demo: there is no display; tests/demo.sh --headless does the same with the command line\n' >&2
    exit 1
fi

started=$SECONDS
say() { printf '\n[%4d s] %s\n' $((SECONDS - started)) "$*"; }

say 'Installing what the build and the lab need'
packaging/install-build-deps build tests
tests/lab/install-deps
tests/lab/lab check

program=howdahctl desktop=OFF
[[ -n $headless ]] || { program=howdah desktop=ON; }

say "Building $program, and booting the lab: three hosts for PostgreSQL, one for HAProxy, an S3 endpoint"
cmake --preset joined -DHOWDAH_BUILD_DESKTOP=$desktop -DBUILD_TESTING=OFF -B build/demo >/dev/null
# With larger pages, clang takes a sixth less time.
GLIBC_TUNABLES=glibc.malloc.hugetlb=1 setsid cmake --build build/demo --parallel "$(packaging/count-jobs 1500)" --target "$program" -- --quiet &
build=$!
trap 'kill -- "-$build" 2>/dev/null' EXIT
tests/lab/lab up --hosts "pg1:$system,pg2:$system,pg3:$system,lb1:$system"
wait "$build"
trap - EXIT
work=${HOWDAH_DEMO_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/howdah/demo}
tests/lab/project "$work"
tests/lab/lab known-hosts >"$work/known_hosts"
access=(--secrets "$work/demo.secrets" --known-hosts "$work/known_hosts")

if [[ -z $headless ]]; then
    say "Opening $work/demo.howdah on Review; Deploy carries it out"
    exec build/demo/app/howdah/howdah "${access[@]}" --step review "$work/demo.howdah"
fi
howdahctl=build/demo/app/howdahctl/howdahctl
access+=(--no-input)

say "Deploying $work/demo.howdah"
"$howdahctl" deploy "$work/demo.howdah" "${access[@]}" --yes

say 'Done. Look around with:'
printf '    %s status %s --secrets %s --known-hosts %s\n' "$howdahctl" "$work/demo.howdah" "$work/demo.secrets" "$work/known_hosts"
printf '    tests/lab/lab ssh pg1 pc list demo\n'
printf '    tests/demo.sh --down\n'
