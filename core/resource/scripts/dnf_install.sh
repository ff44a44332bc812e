# shellcheck shell=sh
# The arguments are those of dnf. An older sshd exits at every login once OpenSSL is replaced, and no dependency says so. If the
# installation would replace OpenSSL, both are upgraded first, in one transaction. The dry run cannot accept the key of a new repository.
. core/resource/scripts/finish_installation.sh
. core/resource/scripts/renamed_package.sh
. core/resource/scripts/run_dnf.sh
export LC_ALL=C.UTF-8
# Takes the arguments of the script, and uses only their options.
upgrade_openssh() {
    for word; do
        shift
        case $word in --?*) set -- "$@" "$word" ;; esac
    done
    dnf -y "$@" upgrade openssl-libs openssh-server
}
trial=$(dnf --assumeno '--setopt=*.repo_gpgcheck=0' "$@" 2>&1) || :
for word; do
    shift
    set -- "$@" "$(current_package_name "$trial" "$word")"
done
if printf '%s\n' "$trial" | grep -q '^ *openssl-libs '; then upgrade_openssh "$@" || :; fi
run_dnf -y "$@"
finish_installation upgrade_openssh "$@"
