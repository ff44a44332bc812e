# shellcheck shell=bash
# Hosts that act like other systems: layers above a Debian tree, and what their package managers ask for. README.md says what is real in them.
# SPDX-License-Identifier: MIT

readonly SYSTEMS='el8 el9 el10 ubuntu22.04 ubuntu24.04 ubuntu26.04'
# Contains a directory for each kind of package: rpms and debs.
PACKAGES=$LAB_DIR/packages
# On the hosts, these names resolve to the lab's package server.
readonly PACKAGE_SERVERS='download.postgresql.org dl.fedoraproject.org dl.rockylinux.org packagecloud.io archive.ubuntu.com apt.postgresql.org'

system_is_known() { [[ " $SYSTEMS " == *" $1 "* ]]; }

# system_base NAME: the Debian tree below it
system_base() { case $1 in el*) printf 12 ;; *) printf 13 ;; esac; }

system_setup() { case $1 in el*) printf '%s/systems/redhat-setup' "$LAB_SOURCE" ;; *) printf '%s/systems/ubuntu-setup' "$LAB_SOURCE" ;; esac; }

system_packages() { case $1 in el*) printf rpms ;; *) printf debs ;; esac; }

system_recipe() {
    cat "$(system_setup "$1")" "$TREES/base-$(system_base "$1").recipe"
    packages_recipe "$(system_packages "$1")"
    # The tree contains the signing key, so it is rebuilt if the key changes.
    case $1 in el*) cat "$PACKAGES/rpms/key.asc" ;; *) cat "$PACKAGES/debs/ubuntu-archive-keyring.gpg" ;; esac 2>/dev/null || true
}

# packages_recipe rpms|debs
packages_recipe() {
    case $1 in
        rpms) cat "$LAB_SOURCE"/systems/{make-rpms,rpm.sh,stack.sh,backdate,minimal-packages} ;;
        debs) cat "$LAB_SOURCE"/systems/{make-debs,rpm.sh} "$TREES/base-13.recipe" ;;
    esac | sha256sum
}

# system_build NAME PATH: the layer, on this machine's own network
system_build() {
    local name=$1 path=$2 kind
    kind=$(system_packages "$name")
    packages_need "$kind" || return
    mkdir -p "$path.new" "$path.work" "$path.root"
    "$LAB_SOURCE/outside" "${TREE_ALONE[@]}" bash "$(system_setup "$name")" "$TREES/base-$(system_base "$name")" "$path.new" "$path.work" "$path.root" "$PACKAGES/$kind" \
        "$LAB_SOURCE/systems" "$name" || return
    rm -rf "$path.work"
    rmdir "$path.root"
}

# packages_need rpms|debs: builds the repositories once, which takes a few minutes.
packages_need() {
    [ "$(cat "$PACKAGES/$1/recipe" 2>/dev/null)" != "$(packages_recipe "$1")" ] || return 0
    local program missing=()
    for program in rpmbuild createrepo_c modifyrepo_c rpmsign apt-ftparchive gpg micromamba; do
        command -v "$program" >/dev/null || missing+=("$program")
    done
    if [ ${#missing[@]} -gt 0 ]; then # not die: the caller redirects this output, and prints it only if this function returns
        say "Red Hat and Ubuntu hosts require ${missing[*]}. Run tests/lab/install-deps systems; install micromamba from conda-forge."
        return 1
    fi
    say "building the $1"
    "$LAB_SOURCE/outside" nice -n 10 "$LAB_SOURCE/systems/make-$1" "$LAB_SOURCE" "$LAB_DIR/packages-work/$1" "$PACKAGES/$1" "$TREES/base-13" || return
    packages_recipe "$1" >"$PACKAGES/$1/recipe"
}

# By http and https, on the lab's own network: hosts lose them when they are cut, as elsewhere.
packages_up() {
    ! process_alive "$LAB_DIR/packages.record" || return 0
    openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj '/CN=packages' -keyout "$CA/packages.key" -out "$CA/packages.csr" 2>/dev/null
    printf 'subjectAltName=DNS:%s\n' "${PACKAGE_SERVERS// /,DNS:}" >"$CA/packages.ext"
    openssl x509 -req -in "$CA/packages.csr" -CA "$CA/ca.crt" -CAkey "$CA/ca.key" -CAcreateserial -days 3650 -extfile "$CA/packages.ext" \
        -out "$CA/packages.crt" 2>/dev/null
    (umask 077 && cat "$CA/packages.crt" "$CA/packages.key" >"$CA/packages.pem")
    setsid python3 "$LAB_SOURCE/systems/serve-packages" "$LAB_GATEWAY" "$CA/packages.pem" "$PACKAGES"/{rpms,debs} </dev/null >"$LAB_DIR/packages.log" 2>&1 9>&- &
    process_record "$LAB_DIR/packages.record" "$!" || die "the package server did not start: $(tail -n 5 "$LAB_DIR/packages.log")"
}

packages_down() { process_end "$LAB_DIR/packages.record"; }

# system_fill ROOT NAME: what only a host of that system has
system_fill() {
    case $2 in
        el*)
            rm -rf "$1/etc/apt"
            cat "$CA/ca.crt" >>"$1/etc/ssl/certs/ca-certificates.crt" ;;
        ubuntu*)
            rm -f "$1/etc/apt/apt.conf.d/90lab-cache"
            tee "$1/usr/local/share/ca-certificates/lab.crt" <"$CA/ca.crt" >>"$1/etc/ssl/certs/ca-certificates.crt" ;;
    esac
}
