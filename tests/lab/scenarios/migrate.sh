# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh and the scenario
# Sources of a migration: old servers from conda-forge on the host old1, whose port is 5400 plus their version. Source it after common.sh.

old_servers=/var/tmp/howdah-old-servers

# VERSION PACKAGE…: a conda environment works only under the path that it was created with.
start_old_server() {
    local prefix=$old_servers/$1
    command -v micromamba >/dev/null || die "PostgreSQL $1 cannot be installed without micromamba. Install it from conda-forge."
    [[ -x $prefix/bin/postgres ]] || (umask 022 && "$root/tests/lab/outside" micromamba create -q -y -p "$prefix" -c conda-forge --override-channels "postgresql=$1" tzdata "${@:2}")
    tar -c -C / --exclude='*.a' --exclude=include "${prefix#/}" | as_root old1 tar -x -C /
    as_root old1 systemctl stop "old$1" 2>/dev/null || :
    # shellcheck disable=SC2016 # expanded on the host
    as_root old1 runuser -u postgres -- sh -ec 'cd /; data=/var/lib/postgresql/old$2; rm -rf "$data"
        "$1/bin/initdb" -A trust -E UTF8 --locale=C.UTF-8 --no-sync "$data" >/dev/null
        echo "host all mover all md5
            host all postgres,web all trust" >>"$data/pg_hba.conf"' sh "$prefix" "$1"
    as_root old1 systemd-run -q --collect --unit "old$1" -p KillSignal=SIGINT --uid postgres "$prefix/bin/postgres" -D "/var/lib/postgresql/old$1" -p "54$1" -k /tmp -h '*' -c wal_level=logical
    source_port=54$1
    await 30 "PostgreSQL $1 runs" on_source postgres 'select 1'
}
# DATABASE STATEMENTS
on_source() { as_root old1 psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$source_port" -U postgres -d "$1" <<<"$2"; }

# DATABASE: it belongs to the role app, and has what logical replication leaves out.
fill_source() {
    on_source postgres "create role app; create role web login; create database $1 owner app;
        create role mover login replication password '$(password_of migration/source-password)' in role app, pg_signal_backend"
    on_source "$1" "set role app;
        create table orders (id serial primary key, price float8, note text);
        insert into orders (price, note) select n * 0.1::float8, 'größe ' || n from generate_series(1, 20000) n;
        create table events (day int primary key) partition by range (day);
        create table early partition of events for values from (0) to (50);
        create table late partition of events default;
        insert into events select generate_series(1, 100);
        create table keyless (n int, document json);
        create unlogged table cache as select generate_series(1, 10) n;
        create materialized view totals as select count(*) from events;
        select lo_from_bytea(0, convert_to(repeat('large', 100000), 'UTF8'));
        grant select, insert, update on orders, keyless to web; grant usage on orders_id_seq to web" >/dev/null
}

# DATABASE: runs until the source rejects a write, and logs the acknowledged ones.
start_source_writer() {
    as_root old1 sh -c "for n in \$(seq 20000); do
        \"$old_servers/${source_port#54}/bin/psql\" -XAtq -h 127.0.0.1 -p $source_port -U web -d $1 -c \"insert into keyless values (\$n); update keyless set n = n where n = \$n;
            insert into orders (note) values ('writer') returning id\" || exit 0; sleep 0.2; done" >"$work/migrate.acknowledged" 2>/dev/null &
    # shellcheck disable=SC2034 # read by the scenario
    writer=$!
    await 30 "a client writes to the source" test -s "$work/migrate.acknowledged"
}

# HOST DATABASE PG_DUMP-OPTION…: the schema, owners, privileges and rows, without the privileges of Howdah's users.
dump_digest() {
    as_root "$1" runuser -u postgres -- env -C / pg_dump -n public -b -T spatial_ref_sys --extra-float-digits=0 "${@:3}" "$2" |
        grep -vE '^(--|SET |\\(un)?restrict|$)|howdah_|SCHEMA public' | sort >"$work/migrate.dump$#"
    md5sum <"$work/migrate.dump$#"
}
# DATABASE
require_equal_dumps() {
    local member before
    member=$(leader)
    before=$(dump_digest "$member" "$1" -h "$(address old1)" -p "$source_port" -U postgres)
    [[ $(dump_digest "$member" "$1") == "$before" ]] || die "the dumps of $1 differ: $(diff "$work"/migrate.dump{8,2} | sed -n 1,20p)"
    ok "the rows, owners and privileges of $1 are equal ($(wc -l <"$work/migrate.dump2") lines)"
}
