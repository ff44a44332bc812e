# shellcheck shell=sh
patroni_python_wrapper=
# ARGUMENT…: runs the interpreter that Patroni's first line names. The system's python3 may lack PyYAML and Patroni's own modules.
run_patroni_python() {
    patroni_python=$(sed -n '1s/^#! *//p' "$(command -v patroni || echo /dev/null)")
    case $patroni_python in *python*) ;; *) patroni_python=python3 ;; esac
    # shellcheck disable=SC2086 # the line may have options, or call env
    $patroni_python_wrapper $patroni_python "$@"
}
