# shellcheck shell=sh
# The one place where a script calls etcdctl.

etcdctl_wrapper=
# URL [CA CERTIFICATE KEY]: exports the connection. CA is empty without TLS.
etcdctl_session() {
    export ETCDCTL_ENDPOINTS="$1"
    [ -z "${2:-}" ] || export ETCDCTL_CACERT="$2" ETCDCTL_CERT="$3" ETCDCTL_KEY="$4"
}

# SECONDS ARGUMENT…
run_etcdctl() {
    etcdctl_seconds=$1
    shift
    ETCDCTL_API=3 $etcdctl_wrapper etcdctl --command-timeout="${etcdctl_seconds}s" "$@"
}
