# shellcheck shell=sh
# STANZA NUMBER: removes the override of bypass_repository.sh when the repository responds.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/pgbackrest.sh
pgbackrest_wrapper='as_postgres timeout -k 1 20'
while grep -q '^# Bypassed repository: ' /etc/pgbackrest.conf; do
    if query_pgbackrest '' --repo="$2" repo-ls "archive/$1" 2>/dev/null | grep -qx archive.info; then
        sed -i '/^# Bypassed repository: /,$d' /etc/pgbackrest.conf
    else
        sleep 10
    fi
done
systemctl -q disable pgbackrest_bypass.service
