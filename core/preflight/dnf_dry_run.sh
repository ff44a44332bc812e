# shellcheck shell=sh
# LIBRARIES DNF-ARGUMENT…: resolves an installation, with the repository file on stdin. LIBRARIES, unless empty, enables CRB or PowerTools.
#
# What the plan switches on or off is taken for done. "No" is also the answer about a repository's key, so that lists go unverified here; what is
# installed later does not.
. core/plan/recipes/packages/developer_repository.sh
. core/resource/scripts/renamed_package.sh
. core/resource/scripts/run_dnf.sh
libraries=$1
shift
directory=$(mktemp -d -p /run howdah-check.XXXXXX)
trap 'rm -f "$directory/howdah.repo"; rmdir "$directory"' EXIT
cat >"$directory/howdah.repo"
export LC_ALL=C.UTF-8
[ -z "$libraries" ] || libraries=$(developer_repository)
[ -z "$libraries" ] || set -- "--setopt=$libraries.enabled=1" "$@"
resolve() {
    run_dnf --assumeno --setopt=install_weak_deps=False --setopt='*.repo_gpgcheck=0' --setopt='*.module_hotfixes=1' \
        --setopt="reposdir=/etc/yum.repos.d,$directory" "$@" 2>&1 || :
}
output=$(resolve "$@") asked=$*
for word; do
    shift
    set -- "$@" "$(current_package_name "$output" "$word")"
done
if [ "$*" = "$asked" ]; then printf '%s\n' "$output"; else resolve "$@"; fi
