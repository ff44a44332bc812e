# shellcheck shell=sh
# Prints the name that the repository with the development libraries (CRB, PowerTools) has on this host.
developer_repository() {
    dnf -q repolist --all | cut -d ' ' -f 1 |
        grep -Ex 'crb|powertools|ol[0-9]+_codeready_builder|codeready-builder-for-rhel-[0-9]+(-[a-z0-9_]+)?(-rhui)?-rpms' |
        grep -vE -- '-(debug|source|eus|beta)(-rhui)?-rpms$' | head -n 1
}
