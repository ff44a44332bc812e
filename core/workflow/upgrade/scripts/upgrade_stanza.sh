# shellcheck shell=sh
# STANZA: upgrades the stanza in every repository, and verifies that WAL is archived.
. core/tools/scripts/pgbackrest.sh
tries=0
until run_pgbackrest "$1" --no-online stanza-upgrade; do
    status=$? tries=$((tries + 1))
    [ "$status" -eq 50 ] && [ "$tries" -lt 120 ] || exit "$status" # 50: the archiver holds the lock
    sleep 0.5
done
run_pgbackrest "$1" --archive-timeout=300 check
