# shellcheck shell=sh
# The one place where a script calls patronictl.

patronictl=patronictl patronictl_wrapper=
# SECONDS CONFIG ARGUMENT…: patronictl itself would wait indefinitely for a DCS that is down.
run_patronictl() {
    patronictl_seconds=$1
    shift
    $patronictl_wrapper timeout "$patronictl_seconds" "$patronictl" -c "$@"
}
