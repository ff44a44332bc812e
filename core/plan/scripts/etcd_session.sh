# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# URL CA CERTIFICATE KEY SERVICE: the start of each script that etcdScript() runs. Shifts these arguments. Without TLS the three files are empty.
. core/tools/scripts/etcdctl.sh
export LC_ALL=C
etcdctl_session "$1" "$2" "$3" "$4"
service=$5
shift 5
# A read through the quorum. "endpoint health" would count alarms as well.
serves() { run_etcdctl 2 get health; }
