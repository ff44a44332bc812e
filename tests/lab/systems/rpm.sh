# shellcheck shell=bash
# shellcheck disable=SC2154 # work and out come from make-rpms, which reads this
# Programs from Debian's packages and conda-forge, and rpms that are made of them.
# SPDX-License-Identifier: MIT

# ---- where the programs come from

# apt_of CODENAME ARGUMENTS…: apt with lists of its own, so that this machine's stay as they are
apt_of() {
    local dir=$work/apt-$1
    mkdir -p "$dir/lists/partial" "$dir/cache/archives/partial"
    [ -s "$dir/sources" ] || mirror_sources "$1" >"$dir/sources"
    apt-get -q -q -o Dir::Etc::SourceList="$dir/sources" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$dir/lists" \
        -o Dir::Cache="$dir/cache" -o Dir::State::Status=/dev/null -o APT::Sandbox::User=root "${@:2}"
}

# deb CODENAME PACKAGE ROOT: unpacks a Debian package; its version without epoch and revision goes to standard output
deb() {
    local file
    [ -s "$work/apt-$1/done" ] || { apt_of "$1" update && echo yes >"$work/apt-$1/done"; }
    mkdir -p "$work/debs/$1"
    file=$(find "$work/debs/$1" -name "$2_*.deb" | sed -n 1p)
    if [ -z "$file" ]; then
        (cd "$work/debs/$1" && apt_of "$1" download "$2")
        file=$(find "$work/debs/$1" -name "$2_*.deb" | sed -n 1p)
    fi
    mkdir -p "$3"
    dpkg-deb -x "$file" "$3"
    rm -rf "$3/usr/share/doc" "$3/usr/share/man" "$3/usr/share/lintian" "$3/etc/init.d" "$3/usr/share/bug"
    dpkg-deb -f "$file" Version | sed 's/^[0-9]*://; s/[-+].*//'
}

# debian_source PACKAGE: changes to $work/PACKAGE, and unpacks Debian 13's source of it into the directory "source" there
debian_source() {
    mkdir -p "$work/$1" "$work/apt-source"
    cd "$work/$1" || return
    rm -rf source
    mirror_sources trixie | sed 's/^deb /deb-src /' >"$work/apt-source/sources"
    apt_of source update
    apt_of source source --download-only "$1"
    dpkg-source --no-check -x "$1"_*.dsc source
}

# conda DIRECTORY PREFIX PACKAGES…: programs of conda-forge, linked for PREFIX. That is there only while this runs, and only for this process.
conda() {
    rm -rf "$1"
    mkdir -p "$1"
    # shellcheck disable=SC2016
    unshare --mount --propagation private bash -ec '
        mkdir -p "$2"
        mount --bind "$1" "$2"
        at=$2
        shift 2
        micromamba create -q -y -p "$at" -c conda-forge --override-channels "$@"
        umount "$at"' conda "$@"
    rmdir -p --ignore-fail-on-non-empty "$2"
}

# ---- rpms

# rpm_of REPOSITORY NAME VERSION-RELEASE ROOT [spec lines from standard input]
# Lines before "%%": the head. After it: scriptlets. Lines "own MODE USER DIRECTORY" name directories that belong to the package.
rpm_of() {
    local repository=$1 name=$2 version=${3%-*} release=${3#*-} root=$4 spec=$work/$2.spec own head tail text
    text=$(cat)
    own=$(grep '^own ' <<<"$text" || true)
    head=$(sed '/^%%$/,$d; /^own /d' <<<"$text")
    tail=$(sed '1,/^%%$/d' <<<"$text")
    grep -q '^%%$' <<<"$text" || tail=
    mkdir -p "$root"
    {
        while read -r _ mode user directory; do
            [ -n "${directory:-}" ] || continue
            install -d "$root$directory"
            printf '%%attr(%s,%s,%s) %%dir %s\n' "$mode" "$user" "$user" "$directory"
        done <<<"$own"
        (cd "$root" && find . \( -type f -o -type l \) -printf '/%P\n' | sort | sed 's/.*/"&"/; s#^"/etc/#%config(noreplace) "/etc/#')
    } >"$work/files"
    cat >"$spec" <<SPEC
%define debug_package %{nil}
%define _build_id_links none
%define __os_install_post %{nil}
%define _binary_payload w3.zstdio
Name: $name
Version: $version
Release: $release
Summary: $name for Howdah's lab
License: as its parts
AutoReqProv: no
$head
%description
$name for Howdah's lab: real programs, made into an rpm that is laid out as the real one.
%install
mkdir -p %{buildroot}
cp -a $root/. %{buildroot}/
%files $([ ! -s "$work/files" ] || printf -- '-f %s' "$work/files")
%defattr(-,root,root)
$tail
SPEC
    mkdir -p "$out.new/$repository"
    rpmbuild -bb --quiet --define "_topdir $work/rpmbuild" --define "_rpmdir $work/rpms" --define "_rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm" \
        --define 'vendor Howdah lab' "$spec" >"$work/rpmbuild.log" 2>&1 || { tail -n 20 "$work/rpmbuild.log" >&2 && exit 1; }
    mv "$work/rpms/$name-$version-$release."*.rpm "$out.new/$repository/"
}

# unit NAME: scriptlets as the family's macros write them. restart: also after an upgrade.
unit() {
    cat <<SPEC
%post
systemctl daemon-reload >/dev/null 2>&1 || :
[ \$1 -ne 1 ] || systemctl --no-reload preset $1 >/dev/null 2>&1 || :
${3:-}
%preun
[ \$1 -ne 0 ] || systemctl --no-reload disable --now $1 >/dev/null 2>&1 || :
%postun
systemctl daemon-reload >/dev/null 2>&1 || :
${2:+[ \$1 -lt 1 ] || systemctl try-restart $1 >/dev/null 2>&1 || :}
SPEC
}

# rpms_of …: as rpm_of, and once more as release 0, for an update to begin with.
rpms_of() {
    local text older=$work/roots/older
    text=$(cat)
    rpm_of "$@" <<<"$text"
    rm -rf "$older"
    cp -al "$4" "$older"
    "$here/backdate" "$older"
    rpm_of "$1" "$2" "${3%-*}-0" "$older" <<<"${text//"$3"/${3%-*}-0}"
}
