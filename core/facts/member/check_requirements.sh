# shellcheck shell=sh
# Checks what a server needs from this host, as postgres. It is a filter for lines of tab-separated fields:
#   bin DIRECTORY                   the PostgreSQL programs; comes first
#   check KIND NAME SETTING OBJECT  becomes "requirement FOUND KIND NAME SETTING OBJECT"; FOUND is empty if it is missing
# Other lines are copied. A collation is a locale that indexes depend on, so its version is reported.
tab=$(printf "\t")
has_locale() { [ -z "$(env LC_ALL="$1" locale 2>&1 >/dev/null)" ]; }
is_writable() { [ -d "$1" ] && [ -w "$1" ]; }
look_for() {
    case $1 in
    library)
        case $2 in /*) file=$2 ;; *) file=$libraries/${2#\$libdir/} ;; esac
        { [ -f "$file" ] || [ -f "$file.so" ]; } && echo yes ;;
    edition) if [ -f "$libraries/timescaledb-tsl-$2.so" ]; then echo Community; else echo 'Apache 2'; fi ;;
    locale) has_locale "$2" && echo yes ;;
    # C.UTF-8 is stable from glibc 2.34 on; see maySortDifferently().
    collation)
        has_locale "$2" || return
        libc=$(getconf GNU_LIBC_VERSION) || libc=yes
        case $2:$libc in [Cc].*:*" 2."[12][0-9] | [Cc].*:*" 2.3"[0-3]) ;; [Cc].*) libc=yes ;; esac
        echo "$libc" ;;
    icu) ldd "$bin/postgres" | sed -n "s/.*libicui18n\.so\.\([0-9]*\) .*/ICU \1/p" ;;
    dictionary) cksum <"$shared/tsearch_data/$2" ;;
    file) [ -r "$2" ] && echo yes ;;
    directory) is_writable "$2" && echo yes ;;
    # PostgreSQL and pg_basebackup create these if they can.
    log-directory | tablespace) { is_writable "$2" || { [ ! -e "$2" ] && is_writable "${2%/*}/"; }; } && echo yes ;;
    esac
}
while IFS= read -r line; do
    fields=${line#*"$tab"}
    case ${line%%"$tab"*} in
    bin)
        bin=$fields
        libraries=$("$bin/pg_config" --pkglibdir) || libraries=${bin%/*}/lib
        shared=$("$bin/pg_config" --sharedir) || shared=${bin%/*}/share
        [ -d "$shared" ] || shared=/usr/share/postgresql/$(basename "${bin%/*}") ;;
    check)
        name=${fields#*"$tab"}
        printf "requirement\t%s\t%s\n" "$(look_for "${fields%%"$tab"*}" "${name%%"$tab"*}" </dev/null)" "$fields" ;;
    *) printf "%s\n" "$line" ;;
    esac
done 2>/dev/null
