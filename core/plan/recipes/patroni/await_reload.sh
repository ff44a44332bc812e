# shellcheck shell=sh
# UNIT SECONDS: waits until Patroni has read its file, which it does only at the start of its next cycle. The signal is repeated, so that the
# message comes after this script has started. A higher log level hides the message, but a cycle has passed after SECONDS too.
since=$(date +%s.%6N) end=$(($(date +%s) + $2))
systemctl reload "$1"
while [ "$(date +%s)" -lt "$end" ]; do
    case $(journalctl -u "$1" --since "@$since" -o cat --no-pager) in *'Reloading PostgreSQL configuration'*) break ;; esac
    sleep 0.5
done
