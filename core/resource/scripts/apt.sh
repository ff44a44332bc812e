# shellcheck shell=sh
# shellcheck disable=SC2015 # in "A && B || C", C is meant to run if either test fails
# The start of each script that runs apt-get. Defines apt, which waits for the locks of other package managers.
#
# What a cloud's host does after its first boot is to upgrade itself. dpkg, and apt-get for its lists, then give up at once, whatever
# DPkg::Lock::Timeout says. dpkg --configure -a heals an installation that was cut.
export DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_MODE=l
said=/run/howdah-packages
rules=/usr/sbin/policy-rc.d policy=
! grep -qs 'made by howdah' "$rules" || rm -f "$rules" # of a run that was cut
trap 'rm -f "$said" $policy' EXIT
trap 'cat "$said" >&2; exit 143' TERM INT
: >"$said"

patiently() {
    tries=0
    while :; do
        status=0
        "$@" 2>"$said" || status=$?
        tries=$((tries + 1))
        [ "$status" -ne 0 ] && [ "$tries" -le 120 ] && grep -qE 'get lock|frontend lock|lock directory' "$said" || break
        [ "$tries" -gt 1 ] || echo 'Waiting up to 10 minutes for another package manager to finish.'
        sleep 5
    done
    cat "$said" >&2
    return "$status"
}
sources=
# The long descriptions are two fifths of the lists, and nobody reads them here. Those that the host has stay.
lean='-o Acquire::Languages=none -o APT::Get::List-Cleanup=0'
# shellcheck disable=SC2086 # a list of options
apt() { patiently apt-get $sources $lean -q -o Acquire::Retries=3 -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold "$@"; }
