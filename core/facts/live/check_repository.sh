# shellcheck shell=sh
# PSQL STANZA archive|backup: on a primary, lists what a restore of the newest backup to the present needs. Prints nothing on a replica.
# No WAL or data file is downloaded. Each output line starts with a keyword; the last line is "complete". health_parser.cpp evaluates it.
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/psql.sh
psql=$1 stanza=$2 part=$3 repo_option=${4:-}

repository() { query_pgbackrest "$stanza" ${repo_option:+"$repo_option"} "$@" </dev/null; }

# The position is read before the archive status, and both before the repository: a segment that is archived meanwhile is not expected.
position=$(run_psql -c "
WITH here AS MATERIALIZED (SELECT pg_current_wal_lsn() AS lsn, left(pg_walfile_name(pg_current_wal_lsn()), 8) AS timeline WHERE NOT pg_is_in_recovery())
SELECT jsonb_build_object('lsn', lsn, 'timeline', timeline, 'segment_size', pg_size_bytes(current_setting('wal_segment_size')),
    'history', pg_read_file('pg_wal/' || timeline || '.history', 0, 1048576, true),
    'promoted', floor(extract(epoch FROM (pg_stat_file('pg_wal/' || timeline || '.history', true)).modification))::bigint,
    'waiting', (SELECT jsonb_build_object('segment', min(right(left(name, 24), 16) COLLATE \"C\") FILTER (WHERE name ~ '^[0-9A-F]{24}[.]ready'),
            'history', jsonb_agg(left(name, 16)) FILTER (WHERE name LIKE '%.history.ready'))
        FROM pg_ls_archive_statusdir() WHERE lsn IS NOT NULL))
FROM here") || exit 0
[ -n "$position" ] || exit 0

# backup.info and the manifest hold the keys of an encrypted repository. They must reach neither the output nor a command line.
info=$(repository repo-get "backup/$stanza/backup.info" 2>/dev/null || repository repo-get "backup/$stanza/backup.info.copy") || exit 0
# A backup from before a major upgrade has another database ID, and its WAL is in another directory.
current=$(printf '%s\n' "$info" | sed -n 's/^db-id=//p')
backups=$(printf '%s\n' "$info" | grep -E "^[0-9]{8}-[0-9]{6}F[^=]*=[{]${current:+.*\"db-id\":${current}[,\}]}") || :
newest=$(printf '%s\n' "$backups" | tail -n 1)
label=${newest%%=*}
# NAME [BACKUP]
field() { printf '%s\n' "${2:-$newest}" | sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p"; }
printf 'backup %s\n' "$label"

# One directory holds 4 GiB of WAL. The newest 8 are always listed, and 24 more since the newest backup: first those that are not known to be
# complete, then those that were verified longest ago. One from before that backup is listed only if it is among the newest 12.
archive() {
    start=$(field backup-archive-start) oldest=$(field backup-archive-start "$(printf '%s\n' "$backups" | head -n 1)")
    ids=$(repository repo-ls --filter='^[0-9.]+-[0-9]+$' "archive/$stanza") || return
    path=archive/$stanza/$(printf '%s\n' "$ids" | sort -t - -k 2n | tail -n 1)
    entries=$(repository repo-ls "$path") || return
    printf 'position %s\nstart %s\noldest %s\nstop %s\npath %s\n' "$position" "$start" "$oldest" "$(field backup-lsn-stop)" "$path"
    printf '%s\n' "$entries" | sed 's/^/entry /'
    segment_size=$(printf '%s\n' "$position" | sed -n 's/.*"segment_size": *\([0-9]*\).*/\1/p')
    # It has an empty file for each complete directory. A new full backup starts it again.
    memory=${PGHOST:-/dev/null}/howdah-archive-$stanza${repo_option##*=}
    verified=$memory/${label%%_*}
    [ -d "$verified" ] || { rm -rf "$memory" && mkdir -p "$verified"; } 2>/dev/null || :
    { find "$verified" -type f -printf 'known %f %Ts\n' 2>/dev/null; printf '%s\n' "$entries" | grep -xE '[0-9A-F]{16}' | sort -r; } |
        awk -v start="$start" -v oldest="$oldest" '
        function follows(name) { return "x" substr($0, 1, 8) >= "x" substr(name, 1, 8) && "x" substr($0, 9) >= "x" substr(name, 9, 8) }
        $1 == "known" { known["x" $2] = $3; next }
        follows(start) { print (++count <= 8 ? -1 : known["x" $0] + 0), count, $0; next }
        follows(oldest) { count++; print (count <= 12 ? -1 : -2), count, $0 }' | sort -k 1,1n -k 2,2n |
        awk '{ print ($1 == -2 ? "older" : ++listed <= 32 ? "list" : $1 > 0 ? "verified" : "unlisted"), $3 }' | while read -r action directory; do
        [ "$action" = list ] || { echo "$action $directory" && continue; }
        segments=$(repository repo-ls --output=json --filter='^[0-9A-F]{24}-[0-9a-f]{40}([.][a-z0-9]+)?$' "$path/$directory") || exit
        segments=$(printf '%s\n' "$segments" | tr '}' '\n' | sed -n 's/.*"\([0-9A-F]\{24\}\)-.*"time":\([0-9]*\).*/segment \1 \2/p')
        [ -z "$segments" ] || printf '%s\n' "$segments"
        if [ $(($(printf '%s\n' "$segments" | cut -d ' ' -f 2 | sort -u | wc -l) * ${segment_size:-0})) -eq 4294967296 ]; then
            touch "$verified/$directory"
        else
            rm -f "$verified/$directory"
        fi 2>/dev/null || :
    done
}

# Prints the repository files that the manifest refers to, without compression suffix, and then the exit status of repo-get.
# An empty file is not stored; a small one is stored in a bundle; an unchanged one is stored in an earlier backup.
needed_files() {
    {
        repository repo-get --ignore-missing "backup/$stanza/$label/backup.manifest" ||
            { [ $? -eq 1 ] && repository repo-get --ignore-missing "backup/$stanza/$label/backup.manifest.copy"; }
        printf '\n[status] %s\n' $?
    } | awk -v label="$label" '
        function need(file) { if (!(file in seen)) print file; seen[file] }
        /^\[/ { section = $1; status = $2; next }
        section != "[target:file]" || !match($0, /=[{]"[^=]*$/) { next }
        { name = substr($0, 1, RSTART - 1); value = substr($0, RSTART); owner = label }
        value ~ /"size":0[,}]/ { next }
        match(value, /"reference":"[^"]+/) { owner = substr(value, RSTART + 13, RLENGTH - 13); need(owner "/backup.manifest") }
        match(value, /"bni":[0-9]+/) { name = "bundle/" substr(value, RSTART + 6, RLENGTH - 6) }
        { need(owner "/" name) }
        END { print status }'
}

backup() {
    needed=$(needed_files)
    case $(printf '%s\n' "$needed" | tail -n 1) in
    0) needed=$(printf '%s\n' "$needed" | sed '$d') ;;
    1) needed=$label/backup.manifest ;;
    *) return 1 ;;
    esac
    stored=$(for owner in $(printf '%s\n' "$needed" | cut -d / -f 1 | sort -u); do
        files=$(repository repo-ls --recurse "backup/$stanza/$owner") || exit
        printf '%s\n' "$files" | sed "s|^|$owner/|"
    done) || return
    printf '%s\n\n%s\n' "$stored" "$needed" | awk '
        $0 == "" { comparing = 1; next }
        !comparing { stored[$0]; sub(/[.](gz|bz2|lz4|zst|pgbi|copy)$/, ""); stored[$0]; next }
        !($0 in stored) && !missing++ { first = $0 }
        END { if (missing) print "missing " missing " " first }'
}

case ${label:+$part} in
archive) archive ;;
backup) backup ;;
esac && echo complete
