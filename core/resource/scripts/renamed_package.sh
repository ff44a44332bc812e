# shellcheck shell=sh
# OUTPUT WORD: prints the word. Fedora has renamed two packages to prometheus and alertmanager, and EPEL may follow; if the output of dnf
# has no match for the old name, this prints the new one.
current_package_name() {
    case $2 in golang-github-prometheus | golang-github-prometheus-alertmanager)
        ! printf '%s\n' "$1" | grep -qx "No match for argument: $2" || set -- "$1" "${2##*-}"
        ;;
    esac
    printf '%s\n' "$2"
}
