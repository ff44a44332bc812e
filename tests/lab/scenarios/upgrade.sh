# shellcheck shell=bash
# Shared by the scenario `upgrade` and its benchmark.
# shellcheck source-path=SCRIPTDIR source=common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

members=(pg1 pg2 pg3)
run() { ctl "$@" >"$work/run.out" 2>"$work/run.err" || die "$*: $(tail -n 40 "$work/run.out" "$work/run.err")"; }
sql() { superuser "$primary" app "$1"; }

# The tree has both versions installed. The repository only tells Howdah that they do not come from Debian 13 alone.
use_old_version() {
    edit "p['postgres']['version'] = 15
p['packages'] = {'source': 'custom', 'repository': {'definition': 'Types: deb\nURIs: file:/srv\nSuites: ./\nEnabled: no\n'}}"
}

# CLUSTER OS DISKS PYTHON PROJECT-OPTION…: deploys PostgreSQL 15, or on the Red Hat family its default, 17.
deploy_old_version() {
    "$lab" down >/dev/null 2>&1 || true
    lab_up "$(printf "%s:$2," "${members[@]}")lb1:13-upgrade" --disk "$3"
    project "$1" "${@:5}"
    edit "$4"
    [[ $2 == el* ]] || use_old_version
    deploy first
    primary=$(leader)
}
