# shellcheck shell=sh
# Stops the command, or prevents a start that is still in transit.
. core/run/engine/scripts/detached_unit.sh
look
case $state:$about in
    running:*"$nonce]" | ended:*"$nonce]") forget ;;
    *) : >"$calledoff" ;;
esac
