# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh
# A plain PostgreSQL server on lb1, as the publisher or subscriber of a cluster.

outside() { as_root lb1 runuser -u postgres -- env -C / psql -XAtq -v ON_ERROR_STOP=1 -h /tmp -p 5544 <<<"$1"; }

start_outside_server() {
    # shellcheck disable=SC2016 # expanded on the host
    as_root lb1 sh -ec 'systemctl stop outside 2>/dev/null || :; rm -rf /var/tmp/outside; cd /; bin=/usr/lib/postgresql/17/bin
        runuser -u postgres -- $bin/initdb -N -A trust /var/tmp/outside >/dev/null
        echo "host all all samenet trust" >>/var/tmp/outside/pg_hba.conf
        systemd-run -q --collect --unit outside --uid postgres -p KillSignal=INT $bin/postgres -D /var/tmp/outside -k /tmp -p 5544 -h "*" -c wal_level=logical'
    await 60 "the server on lb1 runs" outside 'select 1'
}

# TABLE: $primary and the server on lb1 have the same rows.
equals_outside() {
    local statement="select count(*), sum(n) from $1" rows
    rows=$(outside "$statement")
    echo "$rows"
    [[ $rows != 0\|* && $(superuser "$primary" app "$statement") == "$rows" ]]
}
