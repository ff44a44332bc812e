# shellcheck shell=sh
# DATA COPY: copies etcd's data directory, unless COPY exists.
data=$1 kept=$2
if [ -d "$kept" ]; then exit 0; fi
if [ ! -d "$data/member" ]; then
    echo "$data contains no etcd data" >&2
    exit 1
fi
needed=$(du -sk "$data" | cut -f 1) free=$(df -Pk "$data" | awk 'NR == 2 { print $4 }')
if [ "$free" -lt $((needed + 65536)) ]; then
    echo "not enough disk space to copy $data: $needed KiB needed, $free KiB free" >&2
    exit 1
fi
# Under its name only when it is whole.
[ ! -e "$kept.part" ] || mv "$kept.part" "$kept.part.$(date +%s)"
cp -a "$data" "$kept.part"
sync -f "$kept.part"
mv "$kept.part" "$kept"
