# shellcheck shell=sh
# shellcheck disable=SC2034 # run_psql reads psql
# BIN-DIRECTORY: sets psql to the program in that directory, which may be empty, or else to the newest one that is installed. The psql in PATH is
# the last choice: on Debian it is a wrapper, and ten times slower. Versions must have two digits, because a leftover 9.6 would sort last.
find_psql() {
    psql=psql
    for psql_candidate in /usr/lib/postgresql/[1-9][0-9]/bin/psql /usr/pgsql-[1-9][0-9]/bin/psql "$1/psql"; do
        [ ! -x "$psql_candidate" ] || psql=$psql_candidate
    done
}
