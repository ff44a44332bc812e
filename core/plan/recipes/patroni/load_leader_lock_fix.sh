# shellcheck shell=sh
# UNIT DIRECTORY: kills a Patroni that was started without this PYTHONPATH. systemd starts it again, and PostgreSQL continues to run.
pid=$(systemctl show -p MainPID --value "$1")
[ "$pid" = 0 ] || grep -qzxF "PYTHONPATH=$2" "/proc/$pid/environ" || kill -KILL "$pid"
