# shellcheck shell=sh
# Runs a backup, without retries if the cluster is small.
#
# With its default retries, pgBackRest before 2.57 takes thirty minutes to fail when the repository is unreachable. A small backup is cheap to
# repeat, so it fails early. A large one may run for hours and must outlast a short outage. The host decides, because a resumed deployment
# attaches to a running backup only if it plans the same command.
#
# $1 data directory; then the command.
data=$1
shift
if sizes=$(timeout 60 du -cLms --apparent-size "$data/base" "$data/pg_tblspc" 2>/dev/null) &&
    [ "$(printf '%s\n' "$sizes" | tail -n 1 | cut -f 1)" -lt 256 ]; then
    set -- "$@" --io-timeout=15 --job-retry=0
fi
exec "$@"
