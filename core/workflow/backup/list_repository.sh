# shellcheck shell=sh
# STANZA REPOSITORY: checks that the repository responds.
#
# pgBackRest retries a silent bucket again and again, and has no time limit for a directory whose server is gone.
. core/tools/scripts/pgbackrest.sh
pgbackrest_wrapper='timeout -k 1 30'
status=0
query_pgbackrest '' --repo="$2" --io-timeout=10 repo-ls "backup/$1" >/dev/null || status=$?
case $status in 124 | 137) echo 'howdah-error repository-silent' >&2 ;; esac
exit "$status"
