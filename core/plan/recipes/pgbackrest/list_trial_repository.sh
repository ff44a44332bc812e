# shellcheck shell=sh
# STANZA: checks that pgBackRest can list the repository that stdin describes.
. core/tools/scripts/pgbackrest.sh
. core/plan/recipes/pgbackrest/trial_repository.sh
pgbackrest_wrapper='timeout -k 1 45'
status=0
query_pgbackrest '' --io-timeout=10 repo-ls "backup/$1" >/dev/null 2>"$trial/errors" || status=$?
cat "$trial/errors" >&2
! grep -qE 'unable to connect|timeout (connecting|after)' "$trial/errors" && [ "$status" -ne 124 ] && [ "$status" -ne 137 ] ||
    echo 'howdah-error repository-unreachable' >&2
exit "$status"
