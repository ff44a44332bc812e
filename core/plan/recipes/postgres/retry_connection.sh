# shellcheck shell=sh
# PSQL ARGUMENT…: runs the SQL on stdin, and retries for a minute while the connection fails.
sql=$(cat)
tries=0
until printf '%s\n' "$sql" | "$@"; do
    status=$?
    tries=$((tries + 1))
    # 2: the connection was refused or lost.
    if [ "$status" -ne 2 ] || [ "$tries" -ge 60 ]; then exit "$status"; fi
    sleep 1
done
