# shellcheck shell=sh
# ARGUMENT…: dnf. The kernel kills it without a message when memory runs out.
run_dnf() {
    dnf_status=0
    dnf "$@" || dnf_status=$?
    [ "$dnf_status" != 137 ] || echo 'howdah-error dnf-killed' >&2
    return "$dnf_status"
}
