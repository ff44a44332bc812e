# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# DATA KEPT UNIT: the start of each script that renames DATA to KEPT. Fails unless PostgreSQL and Patroni have stopped.
#
# A server that is stopped archives what it has written first, and may outlive its Patroni with that. This may outlive its Howdah, and somebody
# may have brought the cluster back meanwhile.
data=$1 kept=$2
tries=0
while [ -e "$data/postmaster.pid" ] && kill -0 "$(head -n 1 "$data/postmaster.pid")" 2>/dev/null && [ "$tries" -lt 1200 ]; do
    tries=$((tries + 1))
    sleep 0.5
done
if [ -e "$data/postmaster.pid" ]; then
    echo "$data/postmaster.pid exists: PostgreSQL is still running or did not shut down cleanly" >&2
    exit 1
fi
if systemctl -q is-active "$3"; then
    echo "$3 is running again, so $data was not renamed" >&2
    exit 1
fi
