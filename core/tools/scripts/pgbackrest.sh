# shellcheck shell=sh
# The one place where a script calls pgBackRest.

pgbackrest_wrapper=
# STANZA ARGUMENT…: STANZA is empty for a repo-* command that must not read the stanza's section of the configuration.
run_pgbackrest() {
    pgbackrest_stanza=$1
    shift
    $pgbackrest_wrapper pgbackrest ${pgbackrest_stanza:+"--stanza=$pgbackrest_stanza"} "$@"
}

# STANZA ARGUMENT…: the same, with only the result on stdout and only errors on stderr.
query_pgbackrest() {
    pgbackrest_stanza=$1
    shift
    run_pgbackrest "$pgbackrest_stanza" --log-level-console=off --log-level-stderr=error "$@"
}
