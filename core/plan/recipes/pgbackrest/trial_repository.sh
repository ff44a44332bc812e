# shellcheck shell=sh
# Unpacks the configuration and key files of one repository from stdin into $trial, which is removed at exit.
# Each line is a file name and its content in base64. The host's own configuration is neither read nor changed.
umask 077
trial=$(mktemp -d)
trap 'rm -rf "$trial"' EXIT
trap 'exit 1' HUP INT TERM PIPE # otherwise dash would skip the EXIT trap
while read -r trial_name trial_content; do
    printf '%s' "$trial_content" | base64 -d >"$trial/$trial_name"
done
umask 027
sed -i "s|^\([a-z0-9-]*\)=/TRIAL/|\1=$trial/|" "$trial/pgbackrest.conf"
export PGBACKREST_CONFIG="$trial/pgbackrest.conf"
