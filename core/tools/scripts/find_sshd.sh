# shellcheck shell=sh
# Sets sshd to the process that serves this SSH connection, or to 1 or 0 if there is none.
# Sets connection to the process that exits when Howdah disconnects. That is another one if Howdah shares the user's connection.
sshd=$$ session=$$
while [ "$sshd" -gt 1 ]; do
    IFS= read -r stat <"/proc/$sshd/stat"
    name=${stat#*\(}
    case ${name%\)*} in sshd* | dropbear*) break ;; esac
    session=$sshd
    stat=${stat##*\) ?}
    sshd=${stat# }
    sshd=${sshd%% *}
done
connection=$(grep -aohs 'HOWDAH_CONNECTION=[0-9][0-9]*' "/proc/$session/environ" "/proc/$session/cmdline" | sed -n '1s/.*=//p')
connection=${connection:-$sshd}
