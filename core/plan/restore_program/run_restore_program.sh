# shellcheck shell=sh
# PROGRAM ARGUMENT…: runs the text of verified_restore.py with Patroni's Python.
. core/tools/scripts/patroni_python.sh
cd /
patroni_python_wrapper='exec'
run_patroni_python -I -u -c "$@"
