# shellcheck shell=sh
# TOKEN PID: terminates the process if it is still the listener with this token.
token=$1 process=$2
lives() { grep -qF -- "$token" "/proc/$process/cmdline" 2>/dev/null; }
lives || exit 0
kill "$process" 2>/dev/null || exit 0
look=0
while lives; do
    look=$((look + 1))
    if [ "$look" -gt 60 ]; then
        echo "could not stop the test listener (process $process)" >&2
        exit 1
    fi
    sleep 0.05
done
