# shellcheck shell=sh
# Enables the repository with the development libraries.
#
# subscription-manager writes its own file anew, so that only it can switch there.
. core/plan/recipes/packages/developer_repository.sh
name=$(developer_repository)
if [ -z "$name" ]; then
    echo "this host has no CRB or PowerTools repository to enable" >&2
    exit 1
fi
case $name in
codeready-*-rhui-rpms) ;;
codeready-*) exec subscription-manager repos --enable "$name" ;;
esac
dnf -q config-manager --help >/dev/null 2>&1 || dnf -y install dnf-plugins-core
dnf config-manager --set-enabled "$name"
