# shellcheck shell=sh
# A data directory can have parts outside it: tablespaces and pg_wal. A copy of the directory DATA is DATA+SUFFIX, and its copy of the part PART is
# PART+SUFFIX, on the same disk. SUFFIX starts with a dot.
#
# These functions run as root, and each can be interrupted at any point and repeated. They need "set -e", so do not call them in a condition.
. core/tools/scripts/safe_paths.sh

layout_error() {
    echo "$1" >&2
    exit 1
}

is_empty_directory() { [ -d "$1" ] && [ -z "$(ls -A "$1")" ]; }

# DIRECTORY: the names of its links, one on each line: "pg_wal", "pg_tblspc/16384".
data_links() (
    for link in "$1"/pg_wal "$1"/pg_tblspc/[0-9]*; do
        [ ! -L "$link" ] || printf '%s\n' "${link#"$1"/}"
    done
)

# DIRECTORY LINK: the absolute path of the part, which need not exist.
data_part() (
    part=$(readlink "$1/$2")
    part=${part%/}
    case $part in /*) [ -L "$part" ] || { printf '%s\n' "$part" && exit; } ;; esac
    readlink -m "$1/$2"
)

# DIRECTORY: the paths of its parts, one on each line.
data_parts() (
    for link in $(data_links "$1"); do
        part=$(data_part "$1" "$link")
        # A second line would be taken for another path, or for an option.
        case $part in *'
'*) layout_error "the target of $1/$link contains a line feed; rename that directory, and correct the link" ;; esac
        printf '%s\n' "$part"
    done
)

# PATH DIRECTORY: whether PATH resolves to DIRECTORY or to something in it.
resolves_into() {
    case $(readlink -m "$1")/ in "$(readlink -m "$2")"/*) return 0 ;; esac
    return 1
}

# DIRECTORY LINK PART: whether the link was created by root or by the owner of the part. The owner of DIRECTORY does not show that, because postgres
# can replace DIRECTORY with a link to one of root's, such as /tmp.
is_owners_link() {
    case $(stat -c %u "$1/$2") in 0 | "$(stat -L -c %u "$3")") return 0 ;; esac
    return 1
}

# DIRECTORY LINK PART: replaces the link atomically.
point_link() (
    enter_parent "$1/.howdah-link"
    ln -sfnT "$3" .howdah-link
    chown -h --reference=. .howdah-link
    exec 9<.
    enter_directory "$(dirname "$PWD/$2")"
    mv -T /proc/self/fd/9/.howdah-link "./${2##*/}"
    sync /proc/self/fd/9/. .
)

# DATA: tells templates/replica-layout where a reinitialized member stores its WAL.
record_wal_link() (
    [ -L "$1/pg_wal" ] || exit 0
    part=$(data_part "$1" pg_wal) link=./${1##*/}.wal-link
    enter_parent "$1"
    ln -sfnT "$part" "$link"
)

# DATA LINK: prints why the part cannot be renamed, or nothing: "missing", "mount-point", "nested", "owner" or "shared". LINK "" is DATA itself.
part_obstacle() (
    part=$1
    [ -z "$2" ] || part=$(data_part "$1" "$2")
    [ -d "$part" ] || { echo missing && exit; }
    if [ ! -L "$part" ] && mountpoint -q "$part"; then echo mount-point && exit; fi
    [ -n "$2" ] || exit 0
    if resolves_into "$part" "$1" || resolves_into "$1" "$part"; then echo nested && exit; fi
    for other in $(data_links "$1"); do
        if [ "$other" != "$2" ] && resolves_into "$part" "$1/$other"; then echo nested && exit; fi
    done
    # The owner of the data chooses where the links point, and must not get root to move other directories.
    [ "$(stat -L -c %u "$part")" = "$(stat -L -c %u "$1")" ] || { echo owner && exit; }
    is_owners_link "$1" "$2" "$part" || { echo owner && exit; }
    # A tablespace directory can also hold the files of a server of another major version.
    [ "$2" = pg_wal ] || [ "$(find "$part" -mindepth 1 -maxdepth 1 -printf . | wc -c)" -le 1 ] || echo shared
)

# DATA: fails unless the directory and all its parts can be renamed.
refuse_immovable_parts() (
    for link in '' $(data_links "$1"); do
        obstacle=$(part_obstacle "$1" "$link")
        [ -z "$obstacle" ] || layout_error "howdah-error data-part $(readlink -m "$1/$link") ($obstacle)"
    done
)

# DATA SUFFIX: fails if a server or pg_rewind that runs on the copy could write to the original through a link.
refuse_shared_parts() (
    copy=$1$2
    if resolves_into "$copy" "$1"; then layout_error "howdah-error shared-part $copy"; fi
    for link in $(data_links "$copy"); do
        case $(readlink -m "$copy/$link") in ?*"$2") ;; *) layout_error "howdah-error shared-part $copy/$link" ;; esac
        for original in '' $(data_links "$1"); do
            if resolves_into "$copy/$link" "$1/$original"; then layout_error "howdah-error shared-part $copy/$link"; fi
        done
    done
)

# COPY LINK SUFFIX: gives the part its name with SUFFIX. An empty directory takes its place, because postgres may not be allowed to create it.
suffix_part() (
    part=$(data_part "$1" "$2")
    part=${part%"$3"}
    if [ ! -d "$part$3" ]; then
        [ "$(stat -c %u "$part")" = "$(stat -L -c %u "$1")" ] || layout_error "howdah-error data-part $part (owner)"
        is_owners_link "$1" "$2" "$part" || layout_error "howdah-error data-part $part (owner)"
        rename_in_parent "$part" "$part$3"
    fi
    enter_parent "$part$3"
    name=${part##*/} parent=${PWD%/}
    owner=$(stat -c %u:%g "./$name$3")
    [ -d "./$name" ] || mkdir -m 700 "./$name"
    cd -P "./$name" || exit
    [ "$PWD" = "$parent/$name" ] || layout_error "howdah-error data-part $part (owner)"
    is_empty_directory . || layout_error "both $part and $part$3 contain files; move the one that does not belong to $1 elsewhere"
    chown "$owner" .
    sync . ..
    point_link "$1" "$2" "$part$3"
)

# DATA: reverts a move_data_in that was interrupted before its last rename. DATA.moving-in lists the suffix and the links.
revert_partial_move() (
    [ -f "$1.moving-in" ] || exit 0
    read -r suffix links <"$1.moving-in" || links=
    # postgres can write this file, so it counts only if move_data_in could have written it.
    case $suffix in */* | [!.]* | '') links= ;; esac
    for link in $links; do
        case $link in */*/*) links= ;; pg_wal | pg_tblspc/[0-9]*) ;; *) links= ;; esac
    done
    if [ ! -e "$1" ] && [ -d "$1$suffix" ]; then
        for link in $links; do suffix_part "$1$suffix" "$link" "$suffix"; done
    fi
    rm -f "$1.moving-in"
    sync "$(dirname "$1")"
)

# DATA SUFFIX: turns the stopped original into a copy. The directory is renamed first, so no server can start without some of its parts.
move_data_aside() (
    revert_partial_move "$1"
    if [ -d "$1" ] && [ ! -e "$1$2" ]; then
        refuse_immovable_parts "$1"
        rename_in_parent "$1" "$1$2"
    fi
    [ ! -e "$1" ] || exit 0 # other data has been moved in since
    sync "$(dirname "$1")"
    for link in $(data_links "$1$2"); do
        case $(data_part "$1$2" "$link") in *"$2") ;; *) suffix_part "$1$2" "$link" "$2" ;; esac
    done
)

# DATA SUFFIX: turns the copy into the data directory, which must not exist. The directory is renamed last. Does nothing if there is no such copy.
move_data_in() (
    revert_partial_move "$1"
    copy=$1$2
    [ -d "$copy" ] || exit 0
    [ ! -e "$1" ] || layout_error "cannot rename $copy, because $1 exists"
    links=
    for link in $(data_links "$copy"); do
        part=$(data_part "$copy" "$link")
        part=${part%"$2"}
        if [ -d "$part$2" ]; then
            [ ! -e "$part" ] || is_empty_directory "$part" || layout_error "cannot rename $part$2, because $part is not empty"
            [ "$(stat -L -c %u "$part$2")" = "$(stat -L -c %u "$copy")" ] || layout_error "$part$2 and $copy have different owners"
            is_owners_link "$copy" "$link" "$part$2" || layout_error "howdah-error data-part $part$2 (owner)"
            links="$links $link"
        else # an interrupted move_data_aside has not reached this part
            [ -d "$copy/$link/" ] || layout_error "cannot rename $copy, because the target of $copy/$link does not exist"
        fi
    done
    if [ -n "$links" ]; then
        rm -f "$1.moving-in"
        printf '%s%s\n' "$2" "$links" | (enter_parent "$copy" && dd of="./${1##*/}.moving-in" conv=excl status=none)
        sync "$1.moving-in" "$(dirname "$1")"
    fi
    for link in $links; do
        part=$(data_part "$copy" "$link")
        part=${part%"$2"}
        rename_in_parent "$part$2" "$part"
        sync "$(dirname "$part")"
        point_link "$copy" "$link" "$part"
    done
    rename_in_parent "$copy" "$1"
    sync "$(dirname "$1")"
    revert_partial_move "$1"
)

# DATA SUFFIX: removes the copy and its parts. Only paths that end with SUFFIX are removed, wherever the links point.
remove_data_copy() (
    case $2 in */* | *' '*) false ;; .[a-z]*) true ;; *) false ;; esac || layout_error "\"$2\" is not the suffix of a copy of $1"
    revert_partial_move "$1"
    copy=$1$2
    if resolves_into "$1" "$copy"; then layout_error "$1 is a link to $copy"; fi
    if [ -s "$copy/postmaster.pid" ] && [ "$(readlink "/proc/$(head -n 1 "$copy/postmaster.pid")/cwd")" = "$(readlink -m "$copy")" ]; then
        layout_error "cannot remove $copy, because a server is running on it"
    fi
    # The parts of the original are listed too, because an interrupted restore may not have created its links yet.
    parts=$(data_parts "$copy" && data_parts "$1")
    while IFS= read -r part; do
        for link in $(data_links "$1"); do
            if [ -n "$part" ] && resolves_into "$1/$link" "${part%"$2"}$2"; then layout_error "cannot remove $copy, because $1/$link uses its files"; fi
        done
    done <<PARTS
$parts
PARTS
    if [ -e "$copy/global/pg_control" ]; then # what is left after an interruption must not look complete
        rm -f "$copy/global/pg_control"
        sync "$copy/global"
    fi
    while IFS= read -r part; do
        part=${part%"$2"}$2
        if [ "$part" != "$2" ] && [ -d "$part" ]; then
            rm -rf --one-file-system "$part"
            sync "$(dirname "$part")"
        fi
    done <<PARTS
$parts
PARTS
    rm -rf --one-file-system "$copy"
    sync "$(dirname "$1")"
)
