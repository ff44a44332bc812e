# shellcheck shell=sh
# Waits until the local etcd member has a quorum.
#
# Ends as soon as the outcome is known: healthy, or a unit that keeps failing.
. core/plan/scripts/etcd_session.sh
# It may have been started again while nobody waited, for want of a quorum.
restarts() { systemctl show -p NRestarts --value "$service"; }
uptime() { cut -d . -f 1 /proc/uptime; } # the clock may be set meanwhile
before=$(restarts) end=$(($(uptime) + 170))
while ! serves >/dev/null 2>&1; do
    now=$(restarts) || now=$before
    [ "$now" -ge "$before" ] || before=0
    if [ "$(systemctl is-failed "$service" || true)" = failed ] || [ $((now - before)) -ge 3 ]; then
        echo "etcd keeps failing" >&2
        exit 1
    fi
    # Whoever started this may be gone.
    if [ "$(uptime)" -ge "$end" ]; then
        echo "etcd did not reach quorum within 170 s" >&2
        exit 1
    fi
    sleep 0.2
done
run_etcdctl 5 endpoint status
