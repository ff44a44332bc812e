# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# The start of each script for a detached command. $1 unit, $2 directory, $3 hash, $4 nonce. The lock orders starting, ending and collecting, so that two
# Howdahs, or a start that is still on its way when the user stops, cannot work against each other.
umask 077
service=howdah-$1.service dir=$2 name=$1 hash=$3 nonce=$4
log=$dir/$name.log script=$dir/$name.sh calledoff=$dir/$name.$nonce.off
mkdir -p "$dir"
exec 9>"$dir/$name.lock"
flock 9

look() {
    active=inactive sub=dead about='' pid=0 result=success code=0 status=0 since=
    while IFS='=' read -r key value; do
        case $key in
            ActiveState) active=$value ;;
            SubState) sub=$value ;;
            Description) about=$value ;;
            MainPID) pid=$value ;;
            Result) result=$value ;;
            ExecMainCode) code=$value ;;
            ExecMainStatus) status=$value ;;
            ExecMainStartTimestamp) since=$value ;;
        esac
    done <<SHOWN
$(systemctl show -p ActiveState -p SubState -p Description -p MainPID -p Result -p ExecMainCode \
    -p ExecMainStatus -p ExecMainStartTimestamp "$service" 9>&-)
SHOWN
    case $active/$sub in
        active/exited | failed/*) state=ended ;;
        inactive/*) state=absent ;;
        *) state=running ;;
    esac
}

forget() {
    systemctl stop "$service" 2>/dev/null 9>&- || :
    systemctl reset-failed "$service" 2>/dev/null 9>&- || :
    rm -f "$log" "$script"
}
