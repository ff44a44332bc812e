# shellcheck shell=sh
# SOURCES MODULE ORDER [ARGUMENT…]: runs a program of the package howdah; see hostProgram().
. core/programs/call_program.sh
cd /
patroni_python_wrapper='exec'
call_program "$@"
