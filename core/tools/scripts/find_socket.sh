# shellcheck shell=sh
# shellcheck disable=SC2034 # the caller reads socket_directory
# PORT: sets socket_directory. A server that Howdah did not configure can have its socket anywhere, even at a path relative to its data.
find_socket() {
    socket_directory=/var/run/postgresql
    [ ! -S "$socket_directory/.s.PGSQL.$1" ] || return 0
    socket_path=$(sed -n "/\.s\.PGSQL\.$1\$/{s/^[^ ]* *[^ ]* *[^ ]* *[^ ]* *[^ ]* *[^ ]* *[^ ]* //p;q}" /proc/net/unix)
    case $socket_path in
    /*) socket_directory=${socket_path%/*} ;;
    ?*)
        for socket_owner in /proc/[0-9]*; do
            { read -r socket_program <"$socket_owner/comm"; } 2>/dev/null || continue
            case $socket_program in postgres | postmaster) ;; *) continue ;; esac
            [ -S "$socket_owner/cwd/$socket_path" ] || continue
            socket_directory=$(readlink -f "$socket_owner/cwd/${socket_path%/*}")
            break
        done
        ;;
    esac
}
