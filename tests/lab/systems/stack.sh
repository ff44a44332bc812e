# shellcheck shell=bash
# shellcheck disable=SC2154 # the addresses come from make-rpms, which reads this
# shellcheck disable=SC2016 # what the hosts' own shells and dnf shall read
# PostgreSQL and what a cluster needs beside it, laid out as PGDG's spec files do. Those are written anew here.
# SPDX-License-Identifier: MIT

readonly USER_POSTGRES='getent group postgres >/dev/null || groupadd -g 26 -o -r postgres
getent passwd postgres >/dev/null || useradd -M -g postgres -o -r -d /var/lib/pgsql -s /bin/bash -c "PostgreSQL Server" -u 26 postgres'

pack_postgres() {
    local version=$1 release=$2 from=$work/pg-$1 root=$work/roots/pg-$1 major=${1%%.*} file program clients
    local at=/usr/pgsql-$major repository=${PG/\/17\//\/$major\/}
    [ -x "$from/bin/postgres" ] || conda "$from" "$at" "postgresql=$version"
    clients='clusterdb createdb createuser dropdb dropuser pgbench pg_basebackup pg_config pg_dump pg_dumpall pg_isready pg_receivewal
        pg_restore pg_waldump psql reindexdb vacuumdb'
    [ "$major" -lt 17 ] || clients+=' pg_combinebackup pg_createsubscriber pg_walsummary'
    mkdir -p "$root"/{libs,client,server,contrib}"$at"/{bin,lib,share/extension} "$root/server$at/share/locale"
    # Libraries that the programs were linked with; the server's modules do not begin with lib, but for one.
    (cd "$from/lib" && find . -maxdepth 1 -name 'lib*.so*' ! -name 'lib*san*' ! -name libpqwalreceiver.so -exec cp -a -t "$root/libs$at/lib" {} +)
    for program in $clients; do cp -a "$from/bin/$program" "$root/client$at/bin/"; done
    for program in initdb pg_archivecleanup pg_checksums pg_controldata pg_ctl pg_resetwal pg_rewind pg_test_fsync pg_test_timing pg_upgrade \
        pg_verifybackup postgres; do cp -a "$from/bin/$program" "$root/server$at/bin/"; done
    for program in oid2name pg_amcheck pg_recvlogical vacuumlo; do cp -a "$from/bin/$program" "$root/contrib$at/bin/"; done
    for file in "$from"/lib/*.so; do
        case ${file##*/} in
            libpqwalreceiver.so | plpgsql.so | dict_snowball.so | pgoutput.so | *_and_*.so | euc2004_sjis2004.so) cp -a "$file" "$root/server$at/lib/" ;;
            lib*) ;;
            *) cp -a "$file" "$root/contrib$at/lib/" ;;
        esac
    done
    for file in errcodes.txt information_schema.sql pg_hba.conf.sample pg_ident.conf.sample pg_service.conf.sample postgres.bki postgresql.conf.sample \
        psqlrc.sample snowball_create.sql sql_features.txt system_constraints.sql system_functions.sql system_views.sql timezonesets tsearch_data; do
        cp -a "$from/share/$file" "$root/server$at/share/"
    done
    # Time zones of the host, as PGDG's build has them; this one looks for its own.
    ln -s /usr/share/zoneinfo "$root/server$at/share/zoneinfo"
    cp -a "$from"/share/extension/. "$root/contrib$at/share/extension/"
    mv "$root/contrib$at"/share/extension/plpgsql* "$root/server$at/share/extension/"
    sed -i -e "s/^#logging_collector = off/logging_collector = on/; s/^#log_filename = .*/log_filename = 'postgresql-%a.log'/" "$root/server$at/share/postgresql.conf.sample"

    install -d "$root/server/usr/lib/systemd/system" "$root/server/usr/lib/tmpfiles.d"
    printf 'd /run/postgresql 0755 postgres postgres -\n' >"$root/server/usr/lib/tmpfiles.d/postgresql-$major.conf"
    sed "s/17/$major/g" >"$root/server/usr/lib/systemd/system/postgresql-$major.service" <<'UNIT'
[Unit]
Description=PostgreSQL 17 database server
After=network-online.target

[Service]
# PGDG's is Type=notify. conda-forge's server does not tell systemd when it is up: so it is asked.
Type=exec
User=postgres
Group=postgres
Environment=PGDATA=/var/lib/pgsql/17/data/
ExecStartPre=/usr/bin/test -s ${PGDATA}/PG_VERSION
ExecStart=/usr/pgsql-17/bin/postgres -D ${PGDATA}
ExecStartPost=/bin/sh -c 'until [ "$$(sed -n 8p ${PGDATA}/postmaster.pid 2>/dev/null)" = "ready   " ]; do sleep 0.2; done'
ExecReload=/bin/kill -HUP $MAINPID
KillMode=mixed
KillSignal=SIGINT
TimeoutSec=0

[Install]
WantedBy=multi-user.target
UNIT
    { printf '#!/bin/sh\n' && sed "s/17/$major/g"; } >"$root/server$at/bin/postgresql-$major-setup" <<'SETUP'
# postgresql-17-setup initdb: as PGDG's, the part that makes a cluster.
[ "$1" = initdb ] || { echo "usage: $0 initdb" >&2; exit 2; }
data=$(systemctl show -p Environment postgresql-17.service | sed 's/^Environment=//' | tr ' ' '\n' | sed -n 's/^PGDATA=//p' | tail -n 1)
printf 'Initializing database ... '
runuser -u postgres -- /usr/pgsql-17/bin/initdb -A scram-sha-256 --auth-local=peer -D "$data" >>/var/lib/pgsql/17/initdb.log 2>&1 </dev/null &&
    echo OK || { echo failed, see /var/lib/pgsql/17/initdb.log; exit 1; }
SETUP
    chmod 0755 "$root/server$at/bin/postgresql-$major-setup"

    rpm_of "$repository" "postgresql$major-libs" "$version-$release" "$root/libs" <<<"Provides: postgresql-libs = $major, libpq5 = $version
Requires: openssl-libs >= 1.1.1k"
    rpm_of "$repository" "postgresql$major" "$version-$release" "$root/client" <<SPEC
Requires: postgresql$major-libs = $version-$release
Provides: postgresql = $version
%%
%post
for each in psql pg_dump pg_dumpall pg_restore pg_basebackup createdb createuser dropdb dropuser vacuumdb reindexdb clusterdb; do
    update-alternatives --install /usr/bin/\$each pgsql-\$each $at/bin/\$each ${major}00 >/dev/null
done
%postun
[ \$1 -ne 0 ] || for each in psql pg_dump pg_dumpall pg_restore pg_basebackup createdb createuser dropdb dropuser vacuumdb reindexdb clusterdb; do
    update-alternatives --remove pgsql-\$each $at/bin/\$each >/dev/null
done
SPEC
    rpm_of "$repository" "postgresql$major-server" "$version-$release" "$root/server" <<SPEC
Requires: postgresql$major = $version-$release, postgresql$major-libs = $version-$release, util-linux, systemd
Requires(pre): shadow-utils
Provides: postgresql-server = $version
own 0700 postgres /var/lib/pgsql
own 0700 postgres /var/lib/pgsql/$major
own 0700 postgres /var/lib/pgsql/$major/data
own 0700 postgres /var/lib/pgsql/$major/backups
%%
%pre
$USER_POSTGRES
$(unit postgresql-17.service restart 'systemd-tmpfiles --create postgresql-17.conf >/dev/null 2>&1 || :
printf "%%s\n" "[ -f /etc/profile ] && source /etc/profile" "PGDATA=/var/lib/pgsql/17/data" "export PGDATA" "[ -f /var/lib/pgsql/.pgsql_profile ] && source /var/lib/pgsql/.pgsql_profile" >/var/lib/pgsql/.bash_profile
chown postgres: /var/lib/pgsql/.bash_profile' | sed "s/17/$major/g")
SPEC
    rpm_of "$repository" "postgresql$major-contrib" "$version-$release" "$root/contrib" <<<"Requires: postgresql$major-server = $version-$release
Provides: postgresql-contrib = $version"
}

# pack_etcd CODENAME RELEASE
pack_etcd() {
    local root=$work/roots/etcd-$1 version
    version=$(deb "$1" etcd-server "$root/from")
    deb "$1" etcd-client "$root/from" >/dev/null
    install -D -t "$root/to/usr/bin" "$root"/from/usr/bin/etcd*
    install -d "$root/to/usr/lib/systemd/system" "$root/to/etc/etcd"
    cat >"$root/to/usr/lib/systemd/system/etcd.service" <<'UNIT'
[Unit]
Description=Etcd Server
After=network-online.target
Wants=network-online.target

[Service]
Type=notify
WorkingDirectory=/var/lib/etcd/
EnvironmentFile=-/etc/etcd/etcd.conf
User=etcd
ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"
Restart=on-failure
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
UNIT
    printf '%s\n' 'ETCD_NAME=default' 'ETCD_DATA_DIR="/var/lib/etcd/default.etcd"' 'ETCD_LISTEN_CLIENT_URLS="http://localhost:2379"' \
        'ETCD_ADVERTISE_CLIENT_URLS="http://localhost:2379"' 'ETCD_ENABLE_V2="true"' >"$root/to/etc/etcd/etcd.conf"
    rpm_of "$EXTRAS" etcd "$version-$2" "$root/to" <<SPEC
Requires: systemd
own 0750 root /etc/etcd
own 0700 etcd /var/lib/etcd
%%
%pre
getent passwd etcd >/dev/null || useradd -r -U -M -d /var/lib/etcd -s /usr/sbin/nologin -c "etcd User" etcd
$(unit etcd.service)
SPEC
}

# pack_python CODENAME DEB RPM [REQUIRES]: a Python library, under the name that Patroni's real package asks for
pack_python() {
    local root=$work/roots/$3 version
    version=$(deb "$1" "$2" "$root")
    rpm_of "$COMMON" "$3" "$version-42PGDG.rhel9" "$root" <<<"${4:+Requires: $4}"
}

# pack_patroni CODENAME RELEASE
pack_patroni() {
    local root=$work/roots/patroni-$1 version
    version=$(deb "$1" patroni "$root/from")
    install -d "$root/to/usr/bin" "$root/to/usr/lib/systemd/system"
    cp -a "$root"/from/usr/bin/patroni* "$root/to/usr/bin/"
    rm -f "$root"/to/usr/bin/patroni_wale_restore
    cp -a "$root/from/usr/lib/python3" "$root/to/usr/lib/"
    cat >"$root/to/usr/lib/systemd/system/patroni.service" <<'UNIT'
[Unit]
Description=Runners to orchestrate a high-availability PostgreSQL
After=network.target

[Service]
Type=simple
User=postgres
Group=postgres
EnvironmentFile=-/etc/patroni_env.conf
ExecStart=/usr/bin/patroni /etc/patroni/patroni.yml
ExecReload=/usr/bin/kill -s HUP $MAINPID
KillMode=process
TimeoutSec=30
Restart=no

[Install]
WantedBy=multi-user.target
UNIT
    rpms_of "$COMMON" patroni "$version-$2" "$root/to" <<SPEC
BuildArch: noarch
Requires: python3.12-click >= 8.1, python3.12-cryptography, python3.12-dateutil, python3.12-prettytable, python3.12-psutil, python3.12-psycopg2
Requires: python3.12-pyyaml, python3.12-six, python3.12-urllib3, python3.12-wcwidth, python3-ydiff
%%
$(unit patroni.service restart 'mkdir -p /etc/patroni/callbacks /var/log/patroni')
SPEC
    rpms_of "$COMMON" patroni-etcd "$version-$2" "$work/roots/none" <<SPEC
BuildArch: noarch
Requires: patroni = $version-$2, python3.12-etcd >= 0.4.3, python3.12-dns
SPEC
}

pack_pgbackrest() {
    local root=$work/roots/pgbackrest version
    version=$(deb trixie pgbackrest "$root/from")
    install -D -t "$root/to/usr/bin" "$root/from/usr/bin/pgbackrest"
    install -d "$root/to/etc" "$root/to/usr/lib/systemd/system"
    printf '[global]\nrepo1-path=/var/lib/pgbackrest\n' >"$root/to/etc/pgbackrest.conf"
    printf '%s\n' '[Unit]' 'Description=pgBackRest Server' '' '[Service]' 'User=postgres' 'ExecStart=/usr/bin/pgbackrest server' '' '[Install]' \
        'WantedBy=multi-user.target' >"$root/to/usr/lib/systemd/system/pgbackrest.service"
    rpms_of "$COMMON" pgbackrest "$version-1PGDG.rhel9" "$root/to" <<SPEC
Requires: postgresql-libs, libssh2, libzstd, lz4-libs, openssl-libs
own 0700 postgres /var/log/pgbackrest
own 0700 postgres /var/lib/pgbackrest
own 0700 postgres /var/spool/pgbackrest
%%
%pre
$USER_POSTGRES
$(unit pgbackrest.service restart)
SPEC
}

pack_haproxy() {
    local root=$work/roots/haproxy version
    version=$(deb bookworm haproxy "$root/from")
    install -D -t "$root/to/usr/sbin" "$root/from/usr/sbin/haproxy"
    install -d "$root/to/etc/haproxy" "$root/to/etc/sysconfig" "$root/to/usr/lib/systemd/system"
    printf 'OPTIONS=""\n' >"$root/to/etc/sysconfig/haproxy"
    # As on the real one there are proxies in it that nobody asked for, and its socket is not below /run.
    cat >"$root/to/etc/haproxy/haproxy.cfg" <<'CFG'
global
    log 127.0.0.1 local2
    chroot /var/lib/haproxy
    pidfile /var/run/haproxy.pid
    user haproxy
    group haproxy
    daemon
    stats socket /var/lib/haproxy/stats

defaults
    mode http
    timeout connect 10s
    timeout client 1m
    timeout server 1m

frontend main
    bind *:5000
    default_backend app

backend app
    balance roundrobin
    server app1 127.0.0.1:5001 check
CFG
    cat >"$root/to/usr/lib/systemd/system/haproxy.service" <<'UNIT'
[Unit]
Description=HAProxy Load Balancer
After=network-online.target
Wants=network-online.target

[Service]
EnvironmentFile=-/etc/sysconfig/haproxy
Environment="CONFIG=/etc/haproxy/haproxy.cfg" "PIDFILE=/run/haproxy.pid"
ExecStartPre=/usr/sbin/haproxy -f $CONFIG -c -q $OPTIONS
ExecStart=/usr/sbin/haproxy -Ws -f $CONFIG -p $PIDFILE $OPTIONS
ExecReload=/usr/sbin/haproxy -f $CONFIG -c -q $OPTIONS
ExecReload=/bin/kill -USR2 $MAINPID
KillMode=mixed
SuccessExitStatus=143
Type=notify

[Install]
WantedBy=multi-user.target
UNIT
    rpms_of "$APPSTREAM" haproxy "$version-1.el9" "$root/to" <<SPEC
Requires: openssl-libs, lua-libs, pcre2, systemd
own 0755 root /etc/haproxy
own 0755 haproxy /var/lib/haproxy
%%
%pre
getent passwd haproxy >/dev/null || useradd -r -U -M -d /var/lib/haproxy -s /usr/sbin/nologin haproxy
$(unit haproxy.service restart)
SPEC
}

# Debian 12's is too old for the pooler, and Debian 13's needs a newer C library, so its source is built.
# libevent's resolver, which PGDG does not use either, fails on a host without a name server.
pack_pgbouncer() {
    local root=$work/roots/pgbouncer version
    if ! [ -x "$work/pgbouncer/source/pgbouncer" ]; then
        (debian_source pgbouncer && cd source && ./configure --without-cares --disable-evdns && make -j"$(nproc)" pgbouncer) >"$work/pgbouncer.log" 2>&1 ||
            { tail -n 20 "$work/pgbouncer.log" >&2 && return 1; }
    fi
    version=$(find "$work/pgbouncer" -maxdepth 1 -name '*.dsc' | sed 's/.*_//; s/[-+].*//')
    install -D -t "$root/usr/bin" "$work/pgbouncer/source/pgbouncer"
    install -d "$root/usr/lib/systemd/system"
    printf '%s\n' '[Service]' 'User=pgbouncer' 'ExecStart=/usr/bin/pgbouncer /etc/pgbouncer/pgbouncer.ini' '[Install]' \
        'WantedBy=multi-user.target' >"$root/usr/lib/systemd/system/pgbouncer.service"
    rpm_of "$COMMON" pgbouncer "$version-1PGDG.rhel9" "$root" <<SPEC
Requires: openssl-libs
%%
%pre
getent passwd pgbouncer >/dev/null || useradd -r -U -M pgbouncer
$(unit pgbouncer.service restart)
SPEC
}

pack_keepalived() {
    local root=$work/roots/keepalived version
    version=$(deb bookworm keepalived "$root/from")
    install -D -t "$root/to/usr/sbin" "$root/from/usr/sbin/keepalived"
    install -D -m 0644 -t "$root/to/usr/lib/systemd/system" "$root/from/lib/systemd/system/keepalived.service"
    rpm_of "$APPSTREAM" keepalived "$version-1.el9" "$root/to" <<SPEC
own 0755 root /etc/keepalived
own 0755 root /usr/libexec/keepalived
%%
$(unit keepalived.service restart)
SPEC
}

pack_rsync() {
    local root=$work/roots/rsync version
    version=$(deb bookworm rsync "$root/from")
    install -D -t "$root/to/usr/bin" "$root/from/usr/bin/rsync"
    rpm_of "$BASEOS" rsync "$version-1.el9" "$root/to" <<<'Requires: libzstd, lz4-libs, openssl-libs'
}

# PostGIS of conda-forge, with those of its libraries that the server's package does not bring.
pack_postgis() {
    local from=$work/gis root=$work/roots/postgis at=/usr/pgsql-17 file version
    # Any 17 will do for the solver: the extension works with all of them.
    [ -e "$from/lib/postgis-3.so" ] || conda "$from" "$at" postgresql=17 postgis=3.5
    version=$(sed -n "s/^default_version = '\(.*\)'/\1/p" "$from/share/extension/postgis.control")
    mkdir -p "$root$at"/{lib,share/extension}
    cp -a "$from"/lib/{postgis,address_standardizer}*.so "$root$at/lib/"
    cp -a "$from"/share/extension/{postgis,address_standardizer}* "$root$at/share/extension/"
    cp -a "$from"/share/{proj,gdal} "$root$at/share/"
    for file in "$from"/lib/lib*.so*; do
        [ -e "$work/pg-17.10/lib/${file##*/}" ] || cp -a "$file" "$root$at/lib/"
    done
    rpms_of "$PG" postgis35_17 "$version-1PGDG.rhel9" "$root" <<<"Requires: postgresql17, postgresql17-contrib, hdf5
Provides: postgis = $version, postgis3_17 = $version"
}

# TimescaleDB has no build for this server, so Debian's source is built against it: a minute or two.
pack_timescaledb() {
    local root=$work/roots/timescaledb version
    if ! command -v cmake >/dev/null || ! command -v gcc >/dev/null; then
        echo 'make-rpms: without cmake and gcc there is no TimescaleDB' >&2
        return 0
    fi
    if ! [ -d "$work/timescaledb/out/usr/pgsql-17" ]; then
        # shellcheck disable=SC2030,SC2031
        (
            debian_source timescaledb
            # shellcheck disable=SC2016
            unshare --mount --propagation private bash -ec '
                mkdir -p /usr/pgsql-17
                mount --bind "$1" /usr/pgsql-17
                PATH=/usr/pgsql-17/bin:$PATH
                cmake -S source -B build -DAPACHE_ONLY=1 -DREGRESS_CHECKS=OFF -DTAP_CHECKS=OFF -DWARNINGS_AS_ERRORS=OFF \
                    -DSEND_TELEMETRY_DEFAULT=NO -DPG_CONFIG=/usr/pgsql-17/bin/pg_config -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_COMPILER=gcc -DUSE_OPENSSL=0
                make -C build -j"$(nproc)"
                DESTDIR=$PWD/out make -C build install
                umount /usr/pgsql-17' timescaledb "$work/pg-17.10"
            rmdir /usr/pgsql-17 || true
        ) >"$work/timescaledb.log" 2>&1 || { tail -n 20 "$work/timescaledb.log" >&2 && return 1; }
    fi
    version=$(find "$work/timescaledb" -maxdepth 1 -name '*.dsc' | sed 's/.*_//; s/[-+].*//')
    mkdir -p "$root/usr"
    cp -a "$work/timescaledb/out/usr/pgsql-17" "$root/usr/"
    rm -rf "$root/usr/pgsql-17/lib/pgxs"
    rpms_of "$PG" timescaledb_17 "$version-1PGDG.rhel9" "$root" <<<'Requires: postgresql17-server'
}

# What a vendor delivers: everything below a directory of its own, and no repository but that of whoever runs the hosts.
pack_vendor() {
    local root=$work/roots/vendor at=/opt/vendor/postgres/17 each
    install -d "$root/server$at" "$root/patroni$at/bin" "$root/patroni$at/python"
    [ -x "$work/vendor/bin/postgres" ] || conda "$work/vendor" "$at" postgresql=17.10
    cp -a "$work/vendor"/{bin,lib,share} "$root/server$at/"
    for each in "$work"/roots/python*/usr/lib/python3/dist-packages "$work"/roots/patroni-trixie/to/usr/lib/python3/dist-packages; do
        cp -a "$each/." "$root/patroni$at/python/"
    done
    printf '%s\n' '#!/bin/sh' "PYTHONPATH=$at/python exec python3 -m patroni \"\$@\"" >"$root/patroni$at/bin/patroni"
    printf '%s\n' '#!/bin/sh' "PYTHONPATH=$at/python exec python3 -c 'from patroni.ctl import ctl; ctl(prog_name=\"patronictl\")' \"\$@\"" \
        >"$root/patroni$at/bin/patronictl"
    chmod 0755 "$root/patroni$at"/bin/*
    rpm_of "$VENDOR" vendor-postgres17 17.10-1.el9 "$root/server" <<SPEC
own 0700 postgres /var/lib/pgsql
%%
%pre
$USER_POSTGRES
SPEC
    rpm_of "$VENDOR" vendor-postgres17-patroni 4.0-1.el9 "$root/patroni" <<<'Requires: vendor-postgres17'
}
