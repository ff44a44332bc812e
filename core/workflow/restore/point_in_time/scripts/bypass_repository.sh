# shellcheck shell=sh
# STANZA: if one of two repositories is down, makes this host's WAL transfers fail for it at once.
#
# pgBackRest otherwise retries for minutes per file, which would delay every stop, start and promotion of a restore. Archiving still fails,
# so PostgreSQL keeps the WAL for that repository. A unit removes the override when the repository responds; so does a deployment.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/repositories.sh
cd /
[ -z "$(bypassed_repository)" ] || exit 0
pgbackrest_user=as_postgres
only=$(only_responding_repository "$1")
[ -n "$only" ] || exit 0
down=$((3 - only))
echo "repository $down does not respond; it is bypassed until it does"
# The unit outlasts a reboot, as the override does. With a name that begins with howdah-, it would count as an unfinished change.
watcher="$(cat core/workflow/restore/point_in_time/scripts/end_bypass.sh)"
printf '%s\n' "$watcher" >/usr/local/lib/howdah/end-repository-bypass
cat >/etc/systemd/system/pgbackrest_bypass.service <<UNIT
[Unit]
Description=End of the bypass of pgBackRest repository $down
[Service]
ExecStart=/bin/sh /usr/local/lib/howdah/end-repository-bypass $1 $down
[Install]
WantedBy=multi-user.target
UNIT
systemctl -q enable pgbackrest_bypass.service
override=$(for command in archive-push archive-get restore; do
    printf '[%s:%s]\nrepo%s-type=posix\nrepo%s-path=/nonexistent/repository-%s-is-down\n' "$1" "$command" "$down" "$down" "$down"
    # Without its CA, pgBackRest does not try to connect to a backup host.
    ! grep -qx "repo$down-host-type=tls" /etc/pgbackrest.conf || echo "repo$down-host-ca-file=/nonexistent/repository-$down-is-down"
done)
printf '# Bypassed repository: %s\n%s\n' "$down" "$override" >>/etc/pgbackrest.conf
systemctl restart pgbackrest_bypass.service
