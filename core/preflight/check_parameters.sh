# shellcheck shell=sh
# POSTGRES NAME=VALUE…: prints each parameter that the server rejects, with the reason.
#
# `postgres -C` prints one parameter and ends, also as root. It reads neither data nor settings of the server that runs.
postgres=$1
shift
[ -x "$postgres" ] || exit 69
export LC_ALL=C
for setting; do
    if ! said=$("$postgres" -C "${setting%%=*}" -D / -c config_file=/dev/null -c "$setting" 2>&1); then
        # An earlier minor release does not need this one, and Patroni leaves it out.
        case $said in *'unrecognized configuration parameter "output_plugin_libraries"'*) continue ;; esac
        printf '%s\t%s\n' "${setting%%=*}" "$(printf '%s' "$said" | sed -n 's/^.*\(FATAL\|ERROR\|DETAIL\|HINT\): *//p' | tr '\n' ' ')"
    fi
done
