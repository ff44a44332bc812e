# shellcheck shell=sh
# STANZA: if one of two repositories is down, makes this host's WAL transfers fail for it at once.
#
# pgBackRest otherwise retries for minutes per file, which would delay every stop, start and promotion of a restore. Archiving still fails,
# so PostgreSQL keeps the WAL for that repository. A unit removes the override when the repository responds; so does a deployment.
. core/tools/scripts/repositories.sh
cd /
[ -z "$(bypassed_repository)" ] || exit 0
pgbackrest_user='runuser -u postgres --'
only=$(only_responding_repository "$1")
[ -n "$only" ] || exit 0
down=$((3 - only))
echo "repository $down does not respond; it is bypassed until it does"
systemctl stop howdah-repository-bypass.service 2>/dev/null || true
override=$(for command in archive-push archive-get restore; do
    printf '[%s:%s]\nrepo%s-type=posix\nrepo%s-path=/nonexistent/repository-%s-is-down\n' "$1" "$command" "$down" "$down" "$down"
done)
printf '# Bypassed repository: %s\n%s\n' "$down" "$override" >>/etc/pgbackrest.conf
watcher="$(cat core/recovery/scripts/end_bypass.sh)"
printf '%s\n' "$watcher" >/run/howdah-repository-bypass.sh
systemd-run --quiet --collect --unit=howdah-repository-bypass -- sh /run/howdah-repository-bypass.sh "$1" "$down"
