# shellcheck shell=sh
# PYTHON PERL TOKEN PORT…: runs the text of listen.py or of listen.pl. Exits with 96 if the host has neither interpreter.
python=$1 perl=$2
shift 2
export LC_ALL=C
echo "process $$"
if command -v python3 >/dev/null 2>&1; then
    exec timeout -k 1 22 python3 -c "$python" "$@"
elif command -v perl >/dev/null 2>&1; then
    exec timeout -k 1 22 perl -e "$perl" "$@"
fi
exit 96
