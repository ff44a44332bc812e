# shellcheck shell=sh
# OWNER:GROUP MODE PATH: what "install -d" does, for a path that may pass through directories of that owner.
#
# Each directory is entered before it is used, so a name cannot be replaced in between. A link in a directory that root does not own is
# followed only to a directory of the same owner.
umask 022
cd /
rest=${3#/}/
while [ -n "$rest" ]; do
    name=${rest%%/*} rest=${rest#*/}
    [ -n "$name" ] || continue
    expected=${PWD%/}/$name owner=$(stat -c %u .)
    [ -e "./$name" ] || [ -L "./$name" ] || mkdir "./$name" || [ -d "./$name" ]
    cd -P "./$name" || exit
    if [ "$PWD" != "$expected" ] && [ "$owner" != 0 ] && [ "$owner" != "$(stat -c %u .)" ]; then
        echo "cannot create $3: $expected is a link to $PWD, which has another owner; use that path in the project instead" >&2
        exit 1
    fi
done
chown "$1" .
chmod "$2" .
