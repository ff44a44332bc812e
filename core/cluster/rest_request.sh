# shellcheck shell=sh
# HOST PORT CA: sends the request on stdin to Patroni's REST API, and prints the response.
. core/tools/scripts/http.sh
http_wrapper='exec'
send_http "$@"
