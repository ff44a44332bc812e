# shellcheck shell=sh
# PORT: sends the HTTP request on stdin to the local Alertmanager or Prometheus, and prints the response.
. core/tools/scripts/http.sh
http_wrapper='timeout 8'
send_http 127.0.0.1 "$1" ''
