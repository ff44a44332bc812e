# shellcheck shell=sh
# HOST PORT CA: sends the request on stdin to Patroni's REST API, and prints the response.
. core/tools/scripts/http.sh
request=$(cat && echo .)
# Patroni answers a PATCH with 409, and changes nothing, if its cached configuration is older than the one in etcd.
for pause in 1 2 4 0; do
    response=$(printf %s "${request%.}" | send_http "$@"; status=$?; echo .; exit "$status")
    status=$?
    case $request in PATCH*) ;; *) break ;; esac
    case $response in HTTP/1.?\ 409*) sleep $pause ;; *) break ;; esac
done
printf %s "${response%.}"
exit "$status"
