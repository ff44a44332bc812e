# shellcheck shell=sh
# ARGUMENT…: the end of a launcher, which has set `program` to Python's options, the file with the code, and the main module.
. core/tools/scripts/patroni_python.sh
patroni_python_wrapper='exec'
# shellcheck disable=SC2086 # several words
run_patroni_python -B -E ${program:?} "$@"
