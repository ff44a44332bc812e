# shellcheck shell=sh
# Makes pgBackRest's stanza, or the rest of one that was cut off.
#
# PORT STANZA OPTIONS…, which are those of stanza-create
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/maintenance_session.sh
maintenance_session /var/run/postgresql "$1"
stanza=$2
shift 2
# The repo-* commands below do not take stanza options, but must use the same configuration file.
for option; do
    case $option in --config=*) export PGBACKREST_CONFIG="${option#*=}" ;; esac
done
# The archiver of a server that is written to holds the stanza's lock now and then, and pgBackRest waits for none: it ends with 50.
create() {
    tries=0
    until run_pgbackrest "$stanza" "$@" stanza-create; do
        status=$? tries=$((tries + 1))
        [ "$status" -eq 50 ] && [ "$tries" -lt 60 ] || return "$status"
        sleep 1
    done
}
repository() { query_pgbackrest '' "$@"; }
has() { listed=$(repository repo-ls "$1/$stanza") || exit && printf '%s\n' "$listed" | grep -qvE '^$|\.tmp$'; }
whose() { repository "$@" repo-get "archive/$stanza/archive.info" | grep -E '^db-(id|system-id|version)='; }

create "$@" && exit
status=$?
# It writes archive.info and then backup.info, and takes the one without the other for a damage that it will not touch: 55. WAL may have been
# archived since, so nothing is removed: backup.info is taken from a stanza made aside. Never where there is a trace of a backup.
[ "$status" -eq 55 ] && has archive && ! has backup || exit "$status"
aside=$(mktemp -d)
trap 'rm -rf "$aside"' EXIT
create "$@" --reset-repo1-host --repo1-type=posix --repo1-path="$aside"
ours=$(whose --reset-repo1-host --repo1-type=posix --repo1-path="$aside")
found=$(whose)
[ "$found" = "$ours" ] || {
    echo "howdah-error stanza-foreign $stanza" >&2
    exit "$status"
}
echo "completing the interrupted creation of stanza $stanza"
repository --raw repo-put "backup/$stanza/backup.info" <"$aside/backup/$stanza/backup.info" || {
    put=$?
    # 48: no such command, from pgBackRest 2.60 on.
    [ "$put" -eq 48 ] || exit "$put"
    echo "howdah-error stanza-incomplete $stanza" >&2
    exit "$status"
}
create "$@"
