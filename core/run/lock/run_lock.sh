# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# The start of both lock scripts. $1 directory, $2 token. The guard orders them. The record has one line a field, of which `held` is true only
# while its keeper holds the lock.
umask 077
dir=$1 token=$2
[ -d "$dir" ] || mkdir -p "$dir"
record=$dir/run.holder
exec 8>"$dir/run.guard" 9>>"$dir/run.lock"
flock 8

read_record() {
    theirs='' keeper='' their_sshd=''
    [ -f "$record" ] || return 0
    { read -r theirs; read -r keeper; read -r their_sshd; } <"$record" || :
}
