# shellcheck shell=sh
. core/tools/scripts/patroni_python.sh
# MODE PORT ARGUMENT…: see foreign_patroni.py.
foreign_patroni() { run_patroni_python -I -c "$(cat core/tools/scripts/foreign_patroni.py)" "$@"; }
