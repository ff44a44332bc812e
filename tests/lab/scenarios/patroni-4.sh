# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh
# Debian 13's packages for hosts with Debian 12. Source it after common.sh.

# FROM HOST…: installs Patroni 4, which the Debian 13 host FROM downloads.
install_patroni_4() {
    local host
    as_root "$1" sh -euc 'mkdir -p /srv/patroni && cd /srv/patroni && apt-get -q update && apt-get -q -o APT::Sandbox::User=root download patroni python3-ydiff' \
        >"$work/patroni-4" 2>&1 || die "Patroni 4 cannot be downloaded: $(tail -n 5 "$work/patroni-4")"
    for host in "${@:2}"; do
        as_root "$1" tar -c -C /srv patroni | as_root "$host" sh -euc 'tar -x -C /srv && apt-get -q update &&
            DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install /srv/patroni/*.deb' >"$work/patroni-4" 2>&1 ||
            die "Patroni 4 cannot be installed on $host: $(tail -n 5 "$work/patroni-4")"
    done
}
