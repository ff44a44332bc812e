# shellcheck shell=bash
# [ADDRESS PORT TOKEN]…: connects to all ports in parallel, and prints index, status and output of each attempt.
#
# What bash says when it cannot connect names the cause. A read that waits for a service that never speaks ends with the
# outer limit, after "connected" was said.
probe() {
    # A busy host, or a link that lost a packet, needs longer.
    for limit in 2 5; do
        # shellcheck disable=SC2016
        said=$(timeout -k 1 "$limit" bash -c '
            exec 3<>"/dev/tcp/$1/$2" || exit 1
            printf "connected "
            if [ -n "$3" ]; then read -r line <&3; printf "%s" "${line-}"; fi' probe "$2" "$3" "$4" 2>&1)
        status=$?
        [ "$status" = 124 ] || break
    done
    printf '%s\t%s\t%s\n' "$1" "$status" "$(printf '%s' "$said" | tr -d '\000\r' | tr '\n\t' '  ')"
}
export LC_ALL=C
number=0
while [ $# -ge 3 ]; do
    probe "$number" "$1" "$2" "$3" &
    number=$((number + 1))
    shift 3
done
wait
