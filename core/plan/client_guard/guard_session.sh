# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# DIRECTORY run|undo: the start of each guard. Leaves the guard's own arguments to be read from descriptor 3, one per line.
. core/tools/scripts/haproxy.sh
. core/tools/scripts/pooler.sh
dir=$1 action=$2
exec 3<"$dir/arguments"
read -r owner <&3
read -r socket <&3

report() { echo "howdah-guard $*" >>"$dir/report"; }
# Hands the report so far to the command that started the guard.
announce_start() { mv "$dir/report" "$dir/started" && : >"$dir/report"; }
is_released() { [ -e "$dir/released" ]; }
is_abandoned() { [ ! -d "/proc/$owner" ]; }
# Sets now, in hundredths of a second.
read_clock() { read -r now _ </proc/uptime && now=${now%.*}${now#*.}; }

# Sets servers to lines of "PROXY SERVER STATUS CHECK ADDRESS SESSIONS". A status that is changing has no blank: "UP_1/2".
read_servers() {
    servers=$(haproxy_command "$socket" 'show stat' | awk -F, '
        NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
        NF > 1 {
            status = $at["status"]; check = $at["check_status"]; address = $at["addr"]
            gsub(/ /, "_", status); sub(/^\* /, "", check); sub(/:[0-9]+$/, "", address); gsub(/[][]/, "", address)
            print $1, $2, status, (check == "" ? "-" : check), (address == "" ? "-" : address), $at["scur"]
        }')
}
# CONDITION [MEMBER]: prints the names of the servers that meet an awk condition, in which MEMBER is `member`.
servers_where() {
    printf '%s\n' "$servers" | awk -v member="${2:-}" '
        { proxy = $1; name = $2; status = $3; check = $4; sessions = $6 }
        name != "FRONTEND" && name != "BACKEND" && ('"$1"') { print name }'
}
has_server() { [ -n "$(servers_where "$@")" ]; }
