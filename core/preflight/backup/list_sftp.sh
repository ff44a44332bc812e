# shellcheck shell=sh
# USER HOST PORT: logs in with the OpenSSH client and the key files on stdin, for a host that does not have pgBackRest yet.
command -v sftp >/dev/null || exit 96
. core/plan/recipes/pgbackrest/trial_repository.sh
echo pwd | timeout -k 1 30 sftp -b - -F /dev/null -i "$trial/repository-sftp-key" -o IdentitiesOnly=yes -o IdentityAgent=none \
    -o UserKnownHostsFile="$trial/repository-known-hosts" -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes \
    -o LogLevel=ERROR -o ConnectTimeout=10 -o User="$1" -P "$3" -- "$2" >/dev/null
