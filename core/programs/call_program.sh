# shellcheck shell=sh
. core/tools/scripts/patroni_python.sh
call_program() { run_patroni_python -I -u -c "$(cat core/programs/load_package.py)" howdah.__main__ "$@"; }
