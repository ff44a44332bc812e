# shellcheck shell=sh
# HOST PORT: as rest_request.sh, for a Patroni that another tool has configured.
. core/tools/scripts/foreign_patroni.sh
patroni_python_wrapper='exec'
foreign_patroni send "$2" "$1"
