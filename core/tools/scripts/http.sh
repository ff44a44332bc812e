# shellcheck shell=sh
# The HTTP client for Patroni's REST API and etcd's health endpoint. Many database hosts do not have curl.

http_wrapper=
# HOST PORT CA [CLIENT]: sends the HTTP/1.0 request on stdin, and prints the whole response. CA is empty without TLS. CLIENT is the path of a client
# certificate and its key, without .pem and .key. With -quiet, openssl waits for the end of the response and takes no input for a command.
send_http() {
    if [ -n "$3" ]; then
        case $1 in *:*) http_server="[$1]:$2" ;; *) http_server=$1:$2 ;; esac
        $http_wrapper openssl s_client -quiet -verify_quiet -verify_return_error -CAfile "$3" ${4:+-cert "$4.pem" -key "$4.key"} -connect "$http_server"
    elif command -v bash >/dev/null; then
        # shellcheck disable=SC2016
        $http_wrapper bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 7; cat >&3; exec cat <&3' howdah "$1" "$2"
    else
        $http_wrapper python3 -c "$(cat core/tools/scripts/send_tcp.py)" "$1" "$2"
    fi
}
