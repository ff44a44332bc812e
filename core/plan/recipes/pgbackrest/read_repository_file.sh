# shellcheck shell=sh
# STANZA FILE REPOSITORY: checks that the file can be read. It holds the encryption key of the archive, so it is not printed.
. core/tools/scripts/pgbackrest.sh
pgbackrest_wrapper='timeout -k 1 60'
status=0
query_pgbackrest "$1" --repo="$3" --io-timeout=10 repo-get "$2" >/dev/null || status=$?
case $status in 124 | 137) echo "the repository did not respond within 60 s; check this host's route to the bucket" >&2 ;; esac
exit "$status"
