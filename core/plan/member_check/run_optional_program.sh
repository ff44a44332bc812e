# shellcheck shell=sh
# SETTINGS [COMMAND…]: the end of a launcher, as run_member_program.sh. If its program cannot start, only the command runs.
. core/tools/scripts/patroni_python.sh
# shellcheck disable=SC2086 # several words
if run_patroni_python -B -E ${program:?} check "$1"; then
    patroni_python_wrapper='exec'
    run_patroni_python -B -E $program "$@"
fi
echo "howdah: $0 could not run its Python program, and continues without it" >&2
shift
exec "${@:-true}"
