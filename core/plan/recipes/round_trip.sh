# shellcheck shell=sh
# PORT MILLISECONDS LEADER RANK [STANDBY ADDRESS]…: prints "howdah-round-trip MILLISECONDS LEADER STANDBY" for the standby with that rank,
# nearest first. The least of its samples counts, because load only adds to them. A standby that does not answer counts as 0 ms.
port=$1 limit=$2 leader=$3 rank=$4
shift 4
export LC_ALL=C
while [ $# -ge 2 ]; do
    timeout -k 1 3 bash -c "$(cat core/plan/recipes/time_connections.sh)" howdah "$2" "$port" "$limit" 2>/dev/null |
        awk -v pair="$leader $1" 'NR == 1 || $1 < least { least = $1 } END { printf "howdah-round-trip %.0f %s\n", least * 1000, pair }' &
    shift 2
done | sort -n -k 2 | sed -n "${rank}p"
