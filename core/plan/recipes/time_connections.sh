# shellcheck shell=bash
# ADDRESS PORT MILLISECONDS: prints the seconds of up to 20 TCP handshakes, and stops after one that took at most MILLISECONDS.
#
# A closed port also answers after one round trip, so nothing needs to listen. The timed command starts no process, and resolves no name.
export LC_ALL=C
address=$1
case $address in *:*) ;; *[!0-9.]*) address=$(getent ahosts "$address") || exit 0 ;; esac
address=${address%% *}
TIMEFORMAT=%3R
for _ in {1..20}; do
    output=$({ time : 3<>"/dev/tcp/$address/$2"; } 2>&1) || [[ $output == *refused* ]] || exit 0
    seconds=${output##*$'\n'}
    echo "$seconds"
    [ "${seconds/./}" -gt "$3" ] || break
done
