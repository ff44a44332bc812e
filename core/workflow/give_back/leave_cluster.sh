# shellcheck shell=sh
# UNIT DATA: stops Patroni and removes its unit, unless this member is the leader.
#
# It may have been elected since this was planned. Without its unit no recovery starts it beside the old server, should this run be cut.
unit=$1 data=$2
if [ -e "$data/postmaster.pid" ] && [ ! -e "$data/standby.signal" ]; then
    echo 'this member is now the leader: switch over to the former primary first' >&2
    exit 1
fi
[ ! -e "/etc/systemd/system/$unit" ] || systemctl disable --now "$unit"
rm -f "/etc/systemd/system/$unit"
systemctl daemon-reload
