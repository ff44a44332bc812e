# shellcheck shell=sh
# STANZA PORT: upgrades the stanza in every repository, and verifies that WAL is archived.
. core/tools/scripts/maintenance_session.sh
. core/tools/scripts/pgbackrest.sh
maintenance_session /var/run/postgresql "$2"
tries=0
until run_pgbackrest "$1" --no-online stanza-upgrade; do
    status=$? tries=$((tries + 1))
    [ "$status" -eq 50 ] && [ "$tries" -lt 120 ] || exit "$status" # 50: the archiver holds the lock
    sleep 0.5
done
run_pgbackrest "$1" --archive-timeout=300 check
