# shellcheck shell=sh
# shellcheck disable=SC2119 # run_psql reads its standard input
. core/tools/scripts/psql.sh

# A connection limit of -2 marks a database whose DROP DATABASE was interrupted.
# shellcheck disable=SC2034 # read by the scripts that include this one
database_names_sql='SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 AND position(chr(10) IN datname) = 0'

# NAMES SCRIPT: runs a psql script in the database on each line of NAMES, and then prints "complete" or "incomplete". One process for all
# takes less than half the time, but ends at the first failure. Each database then gets a process of its own.
run_psql_in_each() {
    if psql_rows=$(printf '%s\n' "$1" | sed "/^\$/d; s/[\\\\']/\\\\&/g; s/\"/\"\"/g; s/.*/\\\\connect -reuse-previous=off \"dbname='&'\"/" |
        psql_script=$2 awk '{ print; print ENVIRON["psql_script"] }' | run_psql 2>/dev/null); then
        [ -z "$psql_rows" ] || printf '%s\n' "$psql_rows"
        echo complete
        return
    fi
    printf '%s\n' "$1" | {
        psql_result=complete
        while IFS= read -r PGDATABASE; do printf '%s\n' "$2" | run_psql || psql_result=incomplete; done
        echo "$psql_result"
    }
}
