# shellcheck shell=sh
. core/tools/scripts/patroni_python.sh
# SECONDS PID UNIT PATTERN: in the background, terminates that process when its work stops advancing; see progress.py.
watch_progress() (
    patroni_python_wrapper='exec'
    run_patroni_python -I -S -c "$(cat core/programs/howdah/progress.py)" "$@" </dev/null >/dev/null &
)
